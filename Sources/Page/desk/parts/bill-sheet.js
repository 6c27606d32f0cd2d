import { writeOff } from "../../client/sitting.js";
import { owedWithoutTips } from "../../pay/standing.js";
import { button, make } from "../../shared/dom.js";
import { attempt, say, sheet } from "../../shared/sheet.js";
import { money } from "../../shared/text.js";
import { ask, may } from "../data/api.js";
import { claims, groupOf } from "../data/bill-facts.js";
import { words } from "../data/words.js";
import { billPart } from "./bill-shares.js";
import { confirmCancelling } from "./cancel-order.js";
import { confirm } from "./confirm.js";

/**
 * @import { Bill } from "../../pay/bill.js"
 * @import { Member } from "../data/api.js"
 * @import { Bills } from "../data/bills.js"
 */

/** A link to the page with everything about a bill. @param {string} id @param {() => void} [close] */
export const billLink = (id, close) =>
  make("a.button", { href: `#payments/${id}`, onclick: () => close?.() }, words.wholeBill);

/** Whether what a bill lacks can be given up. @param {Member} member @param {Bill} [bill] */
export const canWriteOff = (member, bill) =>
  may(member, "manager") && bill?.status === "open" && bill.isPlaced && claims(bill).length === 0;

/** Gives up what guests have not paid. @param {string} id @param {Bills} bills */
export const writeOffButton = (id, bills) =>
  button(words.writeOff, async () => {
    const bill = /** @type {Bill} */ (bills.get(id));
    const amount = money(owedWithoutTips(bill.shares, bill.currency), bill.currency);
    const lines = [words.sureToWriteOff(amount), words.cannotBeUndone];
    if (!await confirm(`${groupOf(bill)}: ${words.writeOff}`, lines, words.writeOff)) return;
    await attempt(async () => {
      bills.take(/** @type {Bill} */ (await writeOff(ask, id, bill.owed)));
      say(words.writtenOff(amount));
    });
  }, "danger");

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
