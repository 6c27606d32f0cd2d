import { make } from "../shared/dom.js";
import { reason, Refused } from "../shared/door.js";
import { say, sheet } from "../shared/sheet.js";
import { dayAndTime } from "../shared/text.js";
import { ask, may } from "./api.js";
import { billPart } from "./billpart.js";
import { billLink, moneyBack } from "./billsheet.js";
import { dishesByPerson, place } from "./card.js";
import { pathOf } from "./customer.js";
import { addressOf } from "./customers.js";
import { nameOf, phoneOf } from "./orders.js";
import { sure } from "./sure.js";
import { words } from "./words.js";

/**
 * @import { Board } from "./board.js"
 * @import { PlacedOrder } from "./orders.js"
 */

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
  const print = async (kind) => (await import("./paper.js")).print(kind, order, board.bills.of(order));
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
      make("button", { type: "button", onclick: () => print("ticket") }, words.printTicket),
      make("button", { type: "button", onclick: () => print("labels") }, words.printLabels),
      make("button", { type: "button", onclick: () => print("bill") }, words.printBill),
      bill && billLink(bill.orderId, close),
    ),
    isOpen && make("button.danger", {
      type: "button",
      onclick: () => {
        close();
        cancel(order, board).catch((error) => say(reason(error)));
      },
    }, words.cancelOrder),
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
  if (await sure(words.cancelOrder, lines, words.cancelOrder)) board.cancel(order);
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
