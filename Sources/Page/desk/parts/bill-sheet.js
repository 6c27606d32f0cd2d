import { sum } from "../../client/money.js";
import { button, make } from "../../shared/dom.js";
import { attempt, say, sheet } from "../../shared/sheet.js";
import { money } from "../../shared/text.js";
import { groupOf, paid } from "../data/bill-facts.js";
import { words } from "../data/words.js";
import { billPart } from "./bill-shares.js";
import { confirm } from "./confirm.js";

/**
 * @import { Bill } from "../../pay/bill.js"
 * @import { Bills } from "../data/bills.js"
 * @import { PlacedOrder } from "../data/orders.js"
 */

/**
 * What guests get back if an order is cancelled.
 *
 * @param {Bill | undefined} bill
 * @param {PlacedOrder} [order] Left out: all orders of the bill.
 */
export function moneyBack(bill, order) {
  if (!bill) return false;
  const amount = order && order.total < bill.total ? backFor(bill, order) : paid(bill);
  return amount > 0 && words.goesBack(money(amount, bill.currency));
}

/** What goes back for one person's order. It is taken off their share, and else off the host's. @param {Bill} bill @param {PlacedOrder} order */
function backFor({ shares, hostId, currency }, { customerName, total }) {
  const named = shares.filter(({ participantName }) => participantName === customerName);
  const own = named.find(({ share }) => share === total) ?? named[0];
  const host = shares.find(({ participantId }) => participantId === hostId);
  let [rest, back] = [total, 0];
  for (const payer of new Set([own, host])) {
    if (!payer) continue;
    const part = Math.min(rest, payer.share);
    // What they have not paid yet is taken off first.
    back = sum([back, Math.max(0, sum([part, -payer.owed], currency))], currency);
    rest = sum([rest, -part], currency);
  }
  return back;
}

/** A link to the page with everything about a bill. @param {string} id @param {() => void} [close] */
export const billLink = (id, close) =>
  make("a.button", { href: `#payments/${id}`, onclick: () => close?.() }, words.wholeBill);

/** Cancels an order, and pays everybody back. @param {Bill} bill @param {Bills} bills */
export async function cancelBill(bill, bills) {
  const lines = [words.sureToCancel, moneyBack(bill)];
  if (!await confirm(words.cancelOrder, lines, words.cancelOrder)) return;
  await attempt(async () => {
    await bills.change(`/bills/${encodeURIComponent(bill.orderId)}/cancel`);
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
