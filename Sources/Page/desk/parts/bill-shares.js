import { button, list, make, write } from "../../shared/dom.js";
import { clock, money } from "../../shared/text.js";
import { claims, hasTestMoney, hostIn, nameIn } from "../data/bill-facts.js";
import { words } from "../data/words.js";
import { acting, tasks } from "./bill-tasks.js";
import { refill } from "./refill.js";

/**
 * @import { Bill, Method, Share } from "../../pay/bill.js"
 * @import { Bills } from "../data/bills.js"
 * @import { Act } from "./bill-tasks.js"
 */

/** Such as `₹580 of ₹870 to pay`. @param {Bill} bill */
export function stateOf(bill) {
  if (bill.status === "cancelled") return words.status_cancelled;
  const { owed, total, currency } = bill;
  if (owed === 0) return hasTestMoney(bill) ? words.testMode : words.isPaid;
  return owed < total
    ? words.missingOf(money(owed, currency), money(total, currency))
    : words.missing(money(owed, currency));
}

/** When the kitchen begins, and what happens to unpaid shares by itself. @param {Bill} bill */
function nextOf(bill) {
  const { status, isPlaced, kitchenBegins, unpaid, dueAt, shares, hostId } = bill;
  if (status !== "open") return "";
  const host = hostIn(bill);
  const othersOwe = shares.some(({ owed, participantId }) => owed > 0 && participantId !== hostId);
  const isCancelled = !isPlaced && (unpaid === "cancel" || !othersOwe);
  return [
    !isPlaced && (kitchenBegins === "vouched" ? words.kitchenWaitsForHost(host) : words.kitchenWaits),
    dueAt && isCancelled && words.cancelledAt(clock(dueAt)),
    dueAt && !isCancelled && othersOwe && words.hostOwesAt(clock(dueAt), host),
  ].filter(Boolean).join(" ");
}

/** Whether somebody says that they have paid. @param {Bill} bill @param {string} id */
const hasClaimed = (bill, id) => claims(bill).some(({ participantId }) => participantId === id);

/** Whether somebody has paid, and how. @param {Bill} bill @param {Share} share */
function shareText(bill, { participantId, share, owed, paid, coveredBy }) {
  const isDisputed = bill.disputes?.some(({ paymentId, status }) =>
    status === "open" && bill.payments.some((one) => one.id === paymentId && one.participantId === participantId)
  );
  if (isDisputed) return words.dispute_open;
  if (paid > share) return words.getsBack(money(paid - share, bill.currency));
  if (coveredBy && bill.status !== "cancelled") return words.paidBy(nameIn(bill, coveredBy));
  if (owed === 0 && paid === 0) return words.nothingToPay;
  if (owed > 0 && hasClaimed(bill, participantId)) return words.payment_claimed;
  const methods = bill.payments.filter((one) => one.participantId === participantId && one.status === "paid")
    .flatMap(({ way, isTest }) => [words[`method_${way}`], isTest && words.testMode]);
  return [
    owed > 0 && words.missing(money(owed, bill.currency)),
    paid > 0 && (owed > 0 ? words.paidPart(money(paid, bill.currency)) : words.isPaid),
    ...new Set(methods),
  ].filter(Boolean).join(" · ");
}

/** A person with their share. Who owes something can pay at the till. @param {Bill} bill @param {Share} share @param {Act} act */
function person(bill, share, act) {
  const { participantId, participantName: name, owed } = share;
  const text = money(owed, bill.currency);
  /** @param {"cash" | "card"} method */
  const take = (method) =>
    button([words[`method_${method}`], make("span.unseen", null, words.moneyFrom(text, name))], () =>
      act(
        `/bills/${encodeURIComponent(bill.orderId)}/payments`,
        `${words.hasPaid(name, text)} · ${words[`method_${method}`]}`,
        { body: { participantId, method, amount: owed }, payer: participantId },
      ));
  return [
    make("b", null, name),
    make("span", null, money(share.share, bill.currency)),
    make(owed > 0 ? "strong" : "small", null, shareText(bill, share)),
    owed > 0 && !hasClaimed(bill, participantId) && bill.status !== "cancelled" &&
    make("div.ways", null, take("cash"), take("card")),
  ];
}

/**
 * What each person owes and has paid, and what staff can do. It follows the bill.
 *
 * @param {string} id
 * @param {Bills} bills
 * @returns {{ element: HTMLElement, end: () => void }}
 */
export function billPart(id, bills) {
  const act = acting(id, bills);
  const state = make("p");
  const next = make("p.hint");
  const toDo = make("ul.tasks");
  const people = make("ul.shares");
  const row = () => make("li");
  const update = () => {
    const bill = bills.get(id);
    if (!bill) return;
    write(state, stateOf(bill));
    write(next, nextOf(bill));
    list(toDo, tasks(bill, act), ({ id }) => id, row, (row, { content }) => refill(row, content));
    list(
      people,
      bill.shares,
      ({ participantId }) => participantId,
      row,
      (row, share) => refill(row, person(bill, share, act)),
    );
  };
  update();
  return { element: make("div.bill-part", null, state, next, toDo, people), end: bills.listen(update) };
}
