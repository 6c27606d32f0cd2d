import { addressText } from "../../shared/address.js";
import { button, make, pending, write } from "../../shared/dom.js";
import { reason } from "../../shared/http.js";
import { loaded, say, sheet } from "../../shared/sheet.js";
import { dayAndTime, dialled } from "../../shared/text.js";
import { ask, may } from "../data/api.js";
import { when } from "../data/bill-facts.js";
import { addressOf, pathOf } from "../data/customers.js";
import { nameOf, phoneOf, placeOf } from "../data/orders.js";
import { estimateOf, hasEnded, isUnfinished } from "../data/schedule.js";
import { words } from "../data/words.js";
import { billPart } from "../parts/bill-shares.js";
import { billLink } from "../parts/bill-sheet.js";
import { askReason } from "../parts/cancel-order.js";
import { dishLine } from "../parts/dish-line.js";
import { step } from "./card.js";

/**
 * @import { Line } from "../../client/placed.js"
 * @import { Member } from "../data/api.js"
 * @import { Bills } from "../data/bills.js"
 * @import { Orders, PlacedOrder } from "../data/orders.js"
 * @import { Pace } from "../data/schedule.js"
 */

/**
 * @typedef {object} Board
 * @property {Member} member
 * @property {Orders} orders
 * @property {Bills} bills
 * @property {Pace} pace
 * @property {(order: PlacedOrder, minutes: number) => Promise<void>} delay
 * @property {(order: PlacedOrder) => void} acknowledge
 * @property {(order: PlacedOrder) => void} moveBack
 * @property {(order: PlacedOrder, reason: string) => void} cancel
 */

/**
 * Shows an order with everything that can be done with it.
 *
 * @param {PlacedOrder} order
 * @param {Board} board
 */
export async function show(order, board) {
  const bill = board.bills.of(order);
  let payments = bill && billPart(bill.orderId, board.bills);
  // The bill may arrive after the sheet has opened.
  const [partPlace, linkPlace] = [new Text(), new Text()];
  let endWaiting = () => {};
  /** @param {"ticket" | "labels" | "bill" | "invoice"} kind */
  const print = async (kind) =>
    (await pending(import("../parts/paper.js"))).print(
      kind,
      board.orders.present(order),
      board.bills.of(order),
      order.sittingId ? board.orders.of(order.sittingId) : [],
    );
  const isBillable = may(board.member, "till") && order.status !== "cancelled";
  const discount = async () =>
    (await loaded(import("../parts/till/discount.js")))?.giveDiscount(order.id, order.currency);
  const facts = [
    placeOf(order),
    order.discountReason && `${words.discount}: ${order.discountReason}`,
    order.round && words.roundNumber(order.round),
    dayAndTime(order.createdAt),
    order.wantedAt && words.wantedFor(when(order.wantedAt)),
  ];
  await sheet(`${nameOf(order)} ${order.contact?.name ?? order.customerName ?? ""}`, (close) => {
    /** @param {() => unknown} deed */
    const closing = (deed) => () => {
      close();
      deed();
    };
    /** @param {Line} line */
    const change = (line) => closing(() => changeLine(order, order.items.indexOf(line), board));
    endWaiting = board.bills.listen(() => {
      const late = board.bills.of(order);
      if (payments || !late) return;
      payments = billPart(late.orderId, board.bills);
      partPlace.replaceWith(payments.element);
      linkPlace.replaceWith(billLink(late.orderId, close));
    });
    const lines = dishes(order, order.status === "cancelled" ? undefined : change);
    const cancelling = isUnfinished(order) && button(words.cancelOrder, closing(() => cancel(order, board)), "danger");
    if (!may(board.member, "till") && order.status !== "cancelled") leaveToTill(order, lines, cancelling);
    return [
      make("p.hint", null, facts.filter(Boolean).join(" · ")),
      order.status === "cancelled" &&
      make(
        "p.warning",
        null,
        [words.status_cancelled, words.commonReason(order.reason ?? "")].filter(Boolean).join(": "),
      ),
      payments?.element ?? partPlace,
      lines,
      !hasEnded(order) && estimate(order, board),
      reach(order, board.member),
      make(
        "div.ways",
        null,
        button(words.printTicket, () => print("ticket")),
        button(words.printLabels, () => print("labels")),
        isBillable && button(words.printBill, () => print("bill")),
        may(board.member, "till") && button(words.invoice.plain, () => print("invoice")),
        isBillable &&
          button(words.till.buyer, async () => (await loaded(import("../parts/till/buyer.js")))?.editBuyer(order.id)),
        isBillable && may(board.member, "manager") && button(words.discount, closing(discount)),
        bill ? billLink(bill.orderId, close) : linkPlace,
      ),
      make(
        "div.ways",
        null,
        order.status !== "pending" && button(words.back, closing(() => board.moveBack(order))),
        cancelling,
      ),
    ];
  });
  endWaiting();
  payments?.end();
}

/**
 * Takes away the buttons that a cook would be refused. Cooks cannot read bills, but only an order with a bill has a balance.
 *
 * @param {PlacedOrder} order
 * @param {HTMLElement} lines
 * @param {HTMLElement | false} cancelling
 */
async function leaveToTill({ id }, lines, cancelling) {
  const { owed } = await ask(`/orders/${encodeURIComponent(id)}/balance`).catch(() => ({}));
  if (owed === undefined) return;
  for (const one of lines.querySelectorAll("button")) one.remove();
  if (cancelling) cancelling.remove();
  lines.after(make("p.hint", null, words.tillChanges));
}

/** Who gets what. @param {PlacedOrder} order @param {(line: Line) => () => void} [change] */
function dishes(order, change) {
  /** @param {Line} line */
  const row = (line) => {
    const row = dishLine(line);
    if (change) row.append(button([words.changeDish, make("span.unseen", null, line.dishName)], change(line), "quiet"));
    return row;
  };
  const bags = [...Map.groupBy(order.items, ({ addedBy }) => addedBy)].map(([name, items], _, { length }) =>
    make("section", null, length > 1 && make("h3", null, name ?? words.forAll), make("ul", null, ...items.map(row)))
  );
  return make("div.bag.changeable", null, ...bags);
}

/** The time that guests see. @param {PlacedOrder} order @param {Board} board */
function estimate(order, board) {
  const time = make("b");
  const update = () => write(time, when(estimateOf(board.orders.present(order), board.pace)));
  /** @param {number} minutes */
  const move = (minutes) => button(words.moreMinutes(minutes), () => board.delay(order, minutes).then(update));
  update();
  return make(
    "div.expected",
    null,
    make("p", null, `${words.expected} `, time),
    make("div.ways", null, move(-step), move(step), move(3 * step)),
  );
}

/** @param {PlacedOrder} order @param {number} index @param {Board} board */
async function changeLine(order, index, board) {
  const changed = await (await loaded(import("../parts/change-line.js")))?.changeLine(
    order,
    index,
    board.orders,
    may(board.member, "manager"),
  );
  if (!changed) return;
  board.acknowledge(changed);
  board.orders.take(changed);
}

/** @param {PlacedOrder} order @param {Board} board */
async function cancel(order, board) {
  const reason = await askReason(order);
  if (reason !== undefined) board.cancel(order, reason);
}

/** How to reach the guests. An order without a contact has its customer's address. @param {PlacedOrder} order @param {Member} member */
function reach(order, member) {
  const { contact } = order;
  const phone = phoneOf(order);
  const rows = make("dl.customer");
  /** @param {string} name @param {Node | string | undefined} value */
  const add = (name, value) => value && rows.append(make("dt", null, name), make("dd", null, value));
  add(words.phone, phone && make("a", { href: `tel:${dialled(phone)}` }, phone));
  add(words.address, addressText(contact?.deliveryAddress));
  add(words.noteOfContact, contact?.note);
  if (phone && !contact && may(member, "till")) {
    ask(pathOf({ phone })).then((customer) => add(words.address, addressOf(customer)), (error) => say(reason(error)));
  }
  return rows.childElementCount > 0 && rows;
}
