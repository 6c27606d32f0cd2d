import { button, make, write } from "../../shared/dom.js";
import { reason } from "../../shared/http.js";
import { dayAndTime } from "../../shared/text.js";
import { restaurant } from "../data/api.js";
import { nameIn, titleOf } from "../data/bill-facts.js";
import { isUnfinished } from "../data/schedule.js";
import { words } from "../data/words.js";
import { billPart } from "../parts/bill-shares.js";
import { cancelBill, canWriteOff, writeOffButton } from "../parts/bill-sheet.js";
import { refill } from "../parts/refill.js";
import { movement, movements, received } from "./ledger.js";

/**
 * @import { Bill } from "../../pay/bill.js"
 * @import { Member } from "../data/api.js"
 * @import { Bills } from "../data/bills.js"
 * @import { Orders } from "../data/orders.js"
 */

/** @param {string} title @param {HTMLElement[]} rows @param {string | false} [sum] */
const table = (title, rows, sum) =>
  rows.length > 0 && make(
    "section",
    null,
    make("h3", null, title),
    make("table", null, make("tbody", null, ...rows)),
    sum && make("p.hint", null, sum),
  );

/** @param {Bill} bill */
const payments = (bill) =>
  bill.payments.map(({ participantId, way, status, reference, amount, updatedAt, id, isTest }) =>
    movement(bill, {
      at: updatedAt,
      amount,
      text: `${nameIn(bill, participantId)} · ${words[`method_${way}`]}`,
      details: [
        words[`payment_${status}`],
        isTest && words.testMode,
        ...(bill.disputes ?? []).filter(({ paymentId }) => paymentId === id)
          .map(({ status }) => words[`dispute_${status}`]),
        reference && `${words.reference} ${reference}`,
      ],
    })
  );

/** @param {Bill} bill */
const refunds = (bill) =>
  bill.refunds.map(({ participantId, way, status, byHand, isPaidByHand, reason, amount, updatedAt }) =>
    movement(bill, {
      at: updatedAt,
      amount,
      text: `${nameIn(bill, participantId)} · ${words[`method_${way}`]}`,
      details: [
        isPaidByHand && (way === "stripe" || way === "razorpay")
          ? words.paidInCash
          : words[`refund_${byHand ? "byHand" : status}`],
        reason,
      ],
    })
  );

/**
 * Everything about one bill, for the screen and for paper.
 *
 * @param {string} id
 * @param {Member} member
 * @param {Bills} bills
 * @param {Orders} orders
 */
export function billPage(id, member, bills, orders) {
  const part = billPart(id, bills);
  const title = make("h2");
  const facts = make("p.hint");
  const trouble = make("p.warning", { role: "status" });
  const details = make("div.details");
  const cancel = button(words.cancelOrder, () => {
    const bill = bills.get(id);
    if (bill) cancelBill(bill, bills);
  }, "danger");
  const writeOff = writeOffButton(id, bills);
  writeOff.hidden = true;

  /** The last version that was read with its ledger. */
  let version = 0;
  const read = async () => {
    try {
      ({ version } = await bills.read(id));
      write(trouble, "");
      update();
    } catch (error) {
      write(trouble, reason(error));
    }
  };
  const update = () => {
    const bill = bills.get(id);
    if (!bill) return;
    write(title, titleOf(bill, orders));
    write(
      facts,
      [
        restaurant.name,
        dayAndTime(bill.createdAt),
        bill.status !== "cancelled" && (bill.isPlaced ? words.kitchenHasIt : words.waitForPayment),
      ].filter(Boolean).join(" · "),
    );
    writeOff.hidden = !canWriteOff(member, bill);
    // The desk only forgets orders that have ended.
    const placed = orders.of(id).filter(({ status }) => status !== "cancelled");
    cancel.hidden = bill.status === "cancelled" || bill.isPlaced && !(placed.length > 0 && placed.every(isUnfinished));
    // Events come without the ledger.
    if (!bill.entries) return version < bill.version ? read() : undefined;
    refill(details, [
      table(words.payments, payments(bill)),
      table(words.refunds, refunds(bill)),
      table(words.ledger, movements(bill), received(bill)),
    ]);
  };
  const end = bills.listen(update);
  read();
  return {
    element: make(
      "article.whole-bill",
      null,
      make(
        "header",
        null,
        make("a.button", { href: "#payments" }, words.allBills),
        button(words.print, () => print()),
        writeOff,
        cancel,
      ),
      title,
      facts,
      trouble,
      part.element,
      details,
    ),
    update,
    end: () => {
      part.end();
      end();
    },
  };
}
