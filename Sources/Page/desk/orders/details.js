import { button, make } from "../../shared/dom.js";
import { reason, Refused } from "../../shared/http.js";
import { say, sheet } from "../../shared/sheet.js";
import { dayAndTime } from "../../shared/text.js";
import { ask, may } from "../data/api.js";
import { addressOf, pathOf } from "../data/customers.js";
import { nameOf, phoneOf } from "../data/orders.js";
import { words } from "../data/words.js";
import { billPart } from "../parts/bill-shares.js";
import { billLink, moneyBack } from "../parts/bill-sheet.js";
import { dishesByPerson, place } from "../parts/card.js";
import { confirm } from "../parts/confirm.js";

/**
 * @import { Member } from "../data/api.js"
 * @import { Bills } from "../data/bills.js"
 * @import { PlacedOrder } from "../data/orders.js"
 */

/** @typedef {{ member: Member, bills: Bills, cancel: (order: PlacedOrder) => void }} Board */

/**
 * Shows an order with everything that can be done with it.
 *
 * @param {PlacedOrder} order
 * @param {Board} board
 */
export async function show(order, board) {
  const isOpen = !["ready", "delivered", "cancelled"].includes(order.status);
  const phone = may(board.member, "till") ? phoneOf(order) : undefined;
  /** @param {"ticket" | "labels" | "bill"} kind */
  const print = async (kind) => (await import("../parts/paper.js")).print(kind, order, board.bills.of(order));
  const bill = board.bills.of(order);
  const payments = bill && billPart(bill.orderId, board.bills);
  await sheet(`${nameOf(order)} ${order.customerName ?? ""}`, (close) => [
    make("p.hint", null, `${place(order)} · ${dayAndTime(order.createdAt)}`),
    payments?.element,
    make("div.bag", null, ...dishesByPerson(order, "h3")),
    phone && reach(phone),
    make(
      "div.ways",
      null,
      button(words.printTicket, () => print("ticket")),
      button(words.printLabels, () => print("labels")),
      button(words.printBill, () => print("bill")),
      bill && billLink(bill.orderId, close),
    ),
    isOpen && button(words.cancelOrder, () => {
      close();
      cancel(order, board).catch((error) => say(reason(error)));
    }, "danger"),
  ]);
  payments?.end();
}

/** Asks, with what goes back to the guests, and cancels. @param {PlacedOrder} order @param {Board} board */
async function cancel(order, board) {
  const { bills, member } = board;
  const id = order.collaborativeOrderId;
  // The desk has only the newest bills.
  if (id && may(member, "till") && !bills.get(id) && (bills.hasMore("open") || bills.hasMore("settled"))) {
    await bills.read(id).catch((error) => {
      if (!(error instanceof Refused) || error.code !== "bill_not_found") throw error;
    });
  }
  const lines = [words.sureToCancel, moneyBack(bills.of(order), order)];
  if (await confirm(words.cancelOrder, lines, words.cancelOrder)) board.cancel(order);
}

/** How to reach a customer. The address is read when it is needed. @param {string} phone */
function reach(phone) {
  const place = make(
    "dl.customer",
    null,
    make("dt", null, words.phone),
    make("dd", null, make("a", { href: `tel:${phone}` }, phone)),
  );
  ask(pathOf({ phone })).then((customer) => {
    const address = addressOf(customer);
    if (address) place.append(make("dt", null, words.address), make("dd", null, address));
  }).catch((error) => say(reason(error)));
  return place;
}
