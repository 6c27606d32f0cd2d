import { button, make } from "../../shared/dom.js";
import { attempt, say, sheet } from "../../shared/sheet.js";
import { money } from "../../shared/text.js";
import { groupOf } from "../data/bill-facts.js";
import { words } from "../data/words.js";
import { billPart } from "./bill-shares.js";
import { confirmCancelling } from "./cancel-order.js";

/**
 * @import { Bill } from "../../pay/bill.js"
 * @import { Bills } from "../data/bills.js"
 */

/** A link to the page with everything about a bill. @param {string} id @param {() => void} [close] */
export const billLink = (id, close) =>
  make("a.button", { href: `#payments/${id}`, onclick: () => close?.() }, words.wholeBill);

/** Cancels an order, and pays everybody back. @param {Bill} bill @param {Bills} bills */
export async function cancelBill(bill, bills) {
  const reason = await confirmCancelling(
    bill.shares.filter(({ paid }) => paid > 0)
      .map(({ participantName, paid }) => words.getsRefund(participantName, money(paid, bill.currency))),
  );
  if (reason === undefined) return;
  await attempt(async () => {
    await bills.change(`/bills/${encodeURIComponent(bill.orderId)}/cancel`, { reason });
    say(words.moved(groupOf(bill), words.status_cancelled));
  });
}

/**
 * Shows who has paid for an order that the kitchen does not have yet.
 *
 * @param {Bill} bill
 * @param {Bills} bills
 */
export async function showBill(bill, bills) {
  const part = billPart(bill.orderId, bills);
  await sheet(groupOf(bill), (close) => [
    part.element,
    billLink(bill.orderId, close),
    button(words.cancelOrder, () => {
      close();
      cancelBill(bills.get(bill.orderId) ?? bill, bills);
    }, "danger"),
  ]);
  part.end();
}
