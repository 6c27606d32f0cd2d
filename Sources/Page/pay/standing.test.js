import { same } from "../shared/tests/testing.js";
import { latePayment, mayBeCovered, mustPay, standing } from "./standing.js";

/** @import { Bill, Payment, Share } from "./bill.js" */

/** A bill in which Asha has to pay 10.20. @param {Partial<Share>} share @param {Partial<Payment>[]} payments */
const bill = (share = {}, payments = [], status = "open") => /** @type {Bill} */ (/** @type {unknown} */ ({
  status,
  currency: "INR",
  shares: [{ participantId: "asha", participantName: "Asha", share: 10.2, paid: 0, owed: 10.2, ...share }],
  payments: payments.map((payment, index) => ({
    id: `${index}`,
    createdAt: index,
    updatedAt: index,
    participantId: "asha",
    amount: 10.2,
    ...payment,
  })),
}));

/** @param {Bill} bill @param {string} kind @param {number} amount @param {string} [chosen] @param {boolean} [isBack] */
function stands(bill, kind, amount, chosen, isBack) {
  const is = standing(bill, "asha", chosen, isBack);
  if (is.kind !== kind || is.amount !== amount) throw new Error(`${is.kind} ${is.amount} is not ${kind} ${amount}`);
}

Deno.test("a share is free, covered, paid or owed", () => {
  stands(bill({ share: 0, owed: 0 }), "free", 0);
  stands(bill({ share: 0, owed: 0, coveredBy: "ravi" }), "covered", 0);
  stands(bill({ share: 5, paid: 5, owed: 0, coveredBy: "ravi" }), "paid", 0);
  stands(bill({ paid: 10.2, owed: 0 }), "paid", 0);
  stands(bill(), "owes", 10.2);
  stands(bill({}, [], "cancelled"), "cancelled", 0);
});

Deno.test("a payment that has begun is not begun again", () => {
  stands(bill({}, [{ way: "upi", status: "open" }]), "upi", 10.2);
  stands(bill({}, [{ way: "upi", status: "ended" }, { way: "cash", status: "open" }]), "till", 10.2);
  stands(bill({}, [{ way: "stripe", status: "open" }]), "unfinished", 10.2);
  stands(bill({}, [{ way: "stripe", status: "open" }]), "awaited", 10.2, "0", true);
  // They have chosen UPI, and then the till again.
  const both = bill({}, [{ way: "cash", status: "open" }, { way: "upi", status: "open" }]);
  stands(both, "upi", 10.2);
  stands(both, "till", 10.2, "0");
});

Deno.test("what staff are looking for is not asked for again", () => {
  stands(bill({}, [{ way: "upi", status: "claimed" }]), "claimed", 0);
  // Since then, the host has covered another share.
  stands(bill({ share: 30.5, owed: 30.5 }, [{ way: "upi", status: "claimed" }]), "owes", 20.3);
});

Deno.test("a payment that has failed says why", () => {
  stands(bill({}, [{ way: "cash", status: "open" }, { way: "upi", status: "ended" }]), "notFound", 10.2, "1");
  stands(bill({}, [{ way: "razorpay", status: "ended" }]), "failed", 10.2);
  stands(bill({}, [{ way: "cash", status: "ended" }]), "owes", 10.2);
});

Deno.test("a UPI payment can get its reference after the share has changed, unless it was paid in another way", () => {
  const covered = { share: 0, owed: 0, coveredBy: "ravi" };
  /** @type {Partial<Payment>} */
  const upi = { way: "upi", status: "open" };
  /** @type {[Bill, string | undefined][]} */
  const cases = [
    [bill(covered, [upi]), "0"],
    [bill({}, [upi, upi], "cancelled"), "1"],
    [bill({}, [upi]), undefined],
    [bill({ share: 30.5, owed: 30.5 }, [upi]), "0"],
    [bill({ share: 30.5, owed: 30.5 }, [{ ...upi, status: "claimed" }]), undefined],
    [bill({ share: 30.5, owed: 30.5 }, [upi, { ...upi, amount: 30.5 }]), undefined],
    [bill({}, [upi, { way: "stripe", status: "paid" }], "cancelled"), undefined],
  ];
  for (const [one, id] of cases) {
    if (latePayment(one, "asha")?.id !== id) throw new Error(`it is not ${id} in ${JSON.stringify(one)}`);
  }
});

Deno.test("a debt of which a part is being checked is still due, but nobody else is offered it", () => {
  const shares = [{}, { claimed: 5 }, { claimed: 10.2 }, { owed: 0 }].map((share) => bill(share).shares[0]);
  same(shares.map(mustPay), [true, true, false, false]);
  same(shares.map(mayBeCovered), [true, false, false, false]);
});
