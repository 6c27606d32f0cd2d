/**
 * Dishes that somebody has chosen alone come along into an order with others.
 *
 * @module
 */

import { orderAgain } from "../shared/choose-dish.js";
import { copiedId, dishNames } from "../shared/dishes.js";
import { button, make, pending } from "../shared/dom.js";
import { entryTo, keep, tableOf } from "../shared/entry.js";
import { runningOrders } from "../shared/remembered.js";
import { openRoom, whyNot } from "../shared/session.js";
import { attempt, say } from "../shared/sheet.js";
import { words } from "../shared/text.js";

/**
 * @import { Item, Order, RoomError } from "../client/stonepot.d.ts"
 * @import { Room } from "../client/stonepot.js"
 * @import { Entry } from "../shared/entry.js"
 * @import { Session } from "../shared/session.js"
 */

/** @param {Order | null} order @returns {readonly Item[]} None unless it is an open cart of one person. */
const ownDishes = (order) => order?.status === "active" && order.participants.length === 1 ? order.items : [];

/**
 * Moves the dishes of the reader's own cart into this order. If that is meant to be apart, or for later, it only offers to.
 *
 * @param {Session} session
 */
export async function bringAlong(session) {
  const { tenant } = session.restaurant;
  const cart = runningOrders(tenant).find((order) =>
    order.sessionId !== session.entry.sessionId && ownDishes(order).length > 0 && !tableOf(order.sessionId) &&
    !entryTo(order.sessionId, tenant).circle
  );
  if (!cart) return;
  await session.whenKnown();
  if (session.room.order?.status !== "active" || session.isOwnCart) return;
  const entry = entryTo(cart.sessionId, tenant);
  const act = () => attempt(() => pending(move(entry, session)));
  if (entry.isSeparate || cart.deadline || cart.fulfilment?.wantedAt) return offerInBar(cart, act);
  await act();
  // Until here a reload goes on with the move; from here on, what is left is only offered.
  // The entry of an ended cart is not written again, because that could overwrite another tab's `movedTo`.
  const isLeft = runningOrders(tenant).some(({ sessionId }) => sessionId === cart.sessionId);
  if (isLeft) keep({ ...entryTo(cart.sessionId, tenant), isSeparate: true });
}

/** It stays there, so that the dishes are not forgotten. @param {Order} cart @param {() => unknown} act */
function offerInBar(cart, act) {
  const bar = /** @type {HTMLElement} */ (document.querySelector(".now"));
  const move = () => {
    bar.classList.remove("urgent");
    act();
  };
  const text = make("p", null, make("strong", null, words.inOwnCart(dishNames(cart.items))));
  bar.replaceChildren(text, button(words.moveHere, move));
  bar.classList.add("urgent");
}

/** A dish leaves its cart only after this order has it. @param {Entry} entry @param {Session} session */
async function move(entry, session) {
  const room = openRoom(entry, { id: entry.participantId, name: session.me.name });
  try {
    // What the browser remembers may have been placed or joined since.
    const items = await isCurrent(room) ? ownDishes(room.order) : [];
    if (items.length === 0 || !await session.enter()) return;
    const moved = await copy(items, room.name, session);
    if (moved.length < items.length) return void await Promise.all(moved.map(({ id }) => room.removeItem(id)));
    keep({ ...entryTo(entry.sessionId, entry.tenantId), movedTo: session.entry.sessionId });
    // Meanwhile another tab may have finished the same move, placed the cart, or changed it.
    const refusal = await room.do("cancel").then(() => undefined, (/** @type {RoomError} */ error) => error);
    if (refusal?.code === "order_finalized") return void await copy(moved.map(asRemoved), room.name, session);
    if (refusal && refusal.code !== "order_cancelled") return say(whyNot(refusal));
    say(words.cameAlong(dishNames(moved)));
    await copy(changes(moved, room.order?.items ?? moved), room.name, session);
  } finally {
    room.close();
  }
}

/** @param {Item} item */
const asRemoved = (item) => ({ ...item, quantity: 0 });

/** The lines that are new, gone, or have another quantity. @param {readonly Item[]} before @param {readonly Item[]} after */
const changes = (before, after) => [
  ...after.filter((item) => !before.some(({ id, quantity }) => id === item.id && quantity === item.quantity)),
  ...before.filter((item) => !after.some(({ id }) => id === item.id)).map(asRemoved),
];

/**
 * Adds lines of another room to this order. A line that it has from an earlier attempt only gets the quantity.
 *
 * @param {readonly Item[]} items
 * @param {string} from The other room.
 * @param {Session} session
 * @returns {Promise<Item[]>} Those that were added, or are there already.
 */
function copy(items, from, session) {
  const lines = items.map((item) => ({ ...item, restored: { id: copiedId(from, item.id) } }));
  for (const { restored, quantity } of lines) {
    const known = session.mine.find(({ id }) => id === restored.id);
    if (known && known.quantity !== quantity) session.room.setQuantity(known.id, quantity);
  }
  return orderAgain(lines.filter(({ quantity }) => quantity > 0), session);
}

/**
 * Waits for the server's state, by an operation that changes nothing for a host.
 *
 * @param {Room} room
 * @returns {Promise<boolean>} False if the order has ended, or the reader is not in it.
 */
const isCurrent = (room) => room.do("ready", { ready: false }).then(() => true, () => false);
