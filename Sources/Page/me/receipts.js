/**
 * The reader's ended orders, from this browser and from their circles, and the ways back to those that are not over.
 *
 * @module
 */

import { sum } from "../client/money.js";
import { mustPay } from "../pay/standing.js";
import { words } from "../shared/all-words.js";
import { dishNames } from "../shared/dishes.js";
import { make } from "../shared/dom.js";
import { entryTo, tableOf } from "../shared/entry.js";
import { money } from "../shared/text.js";

/**
 * @import { Circle } from "../circles/own.js"
 * @import { Order } from "../client/stonepot.d.ts"
 * @import { Visit } from "../client/visits.js"
 * @import { Restaurant } from "../shared/restaurant.js"
 * @typedef {Omit<import("../client/api.d.ts").CircleOrder, "order"> & { order: Order, circleId?: string }} Receipt
 */

const hour = 3600_000;
/** Rooms are deleted after this time by default, and a receipt needs its room. */
const roomMillis = 30 * 24 * hour;

/** A share can be paid without the room, except at a table. @param {Receipt} receipt */
const hasPage = ({ sessionId, order, owed }) =>
  owed && !tableOf(sessionId) || Date.now() < order.updatedAt + roomMillis;

/** @param {Circle["orders"]} orders @param {Circle} circle @returns {Receipt[]} */
export const receiptsOf = (orders, circle) =>
  orders.map((receipt) => ({ .../** @type {Receipt} */ (/** @type {unknown} */ (receipt)), circleId: circle.id }));

/**
 * @param {Visit[]} visits
 * @param {Circle[]} circles
 * @returns {Receipt[]} Those in which the reader has taken part, and that were not cancelled before the kitchen. Newest first.
 */
export function ownReceipts(visits, circles) {
  /** @type {Receipt[]} */
  const all = [...visits, ...circles.flatMap((circle) => receiptsOf(circle.orders, circle))];
  const own = all.filter(({ participantId, placed, isWaiting }) => participantId && (placed.length > 0 || isWaiting));
  return [...new Map(own.map((receipt) => [receipt.sessionId, receipt])).values()]
    .sort((one, other) => other.order.createdAt - one.order.createdAt);
}

/** @param {Receipt} receipt */
export const ownItems = ({ order, participantId }) => order.items.filter(({ addedBy }) => addedBy === participantId);

/** @param {Receipt} receipt */
export const ownOrAllItems = (receipt) => ownItems(receipt).length > 0 ? ownItems(receipt) : receipt.order.items;

/**
 * Whether an order's guests still wait for their food. The kitchen may not have it yet, because it waits for payment.
 *
 * @param {Receipt} receipt
 */
export const isUnderWay = ({ order, placed, isWaiting }) =>
  (isWaiting || placed.some(({ status }) => status !== "delivered" && status !== "cancelled")) &&
  // Not every kitchen says that it has served an order.
  Date.now() < (order.fulfilment?.wantedAt ?? order.updatedAt) + 3 * hour;

/** Until a table has paid, there are more rounds and a bill. @param {Receipt} receipt */
export function currentTable({ sessionId, order }) {
  if (Date.now() > order.updatedAt + 3 * hour) return undefined;
  const entry = entryTo(sessionId, order.tenantId);
  return entry.table ?? entry.invitation?.table ?? tableOf(sessionId);
}

/**
 * The link to an order's page, named after what the reader wants there.
 *
 * @param {Restaurant} restaurant
 * @param {Receipt} receipt
 * @returns {HTMLElement | false} False if there is no such page for the reader.
 */
export function linkTo({ path }, receipt) {
  const { sessionId, circleId, order, owed = 0, claimed = 0, participantId } = receipt;
  if (!participantId || !hasPage(receipt)) return false;
  // Another device of a member asks the circle for its place.
  const href = circleId ? `${path}me?circle=${circleId}&order=${sessionId}` : `${path}order/${sessionId}`;
  const table = currentTable(receipt);
  if (table) return make("a.button.main", { href }, words.backToTable(table));
  const due = money(sum([owed, -claimed], order.currency), order.currency);
  if (mustPay(receipt)) return make("a.button.main", { href }, words.payOwed(due));
  return make("a.button", { href }, isUnderWay(receipt) ? words.trackOrder : words.viewReceipt);
}

/**
 * The last order, and those that are under way or unpaid. A table's rounds count as one.
 *
 * @param {Receipt[]} receipts
 */
export function openReceipts(receipts) {
  const served = receipts.filter(({ placed, isWaiting }) =>
    isWaiting || placed.some(({ status }) => status !== "cancelled")
  );
  const open = served.filter((receipt, index) =>
    index === 0 || isUnderWay(receipt) || receipt.owed && hasPage(receipt)
  );
  const sitting = (/** @type {Receipt} */ { sessionId }) => sessionId.replace(/^(table-.*):\d+$/, "$1");
  return open.filter((receipt) => open.find((one) => sitting(one) === sitting(receipt)) === receipt);
}

/**
 * An order's dishes, with the way to it.
 *
 * @param {Restaurant} restaurant
 * @param {Receipt} receipt
 * @param {boolean} isLast
 */
export function receiptRow(restaurant, receipt, isLast) {
  const dishes = dishNames(ownOrAllItems(receipt));
  const ways = make("div.ways", null, linkTo(restaurant, receipt));
  return make("li", null, make("p.hint", null, isLast ? words.lastOrder(dishes) : dishes), ways);
}
