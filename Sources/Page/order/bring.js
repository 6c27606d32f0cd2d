/**
 * Dishes that somebody has chosen alone come along into an order with others.
 *
 * @module
 */

import { orderAgain } from "../shared/choose-dish.js";
import { dishNames } from "../shared/dishes.js";
import { button, make, pending } from "../shared/dom.js";
import { entryTo, keep, tableOf } from "../shared/entry.js";
import { runningOrders } from "../shared/remembered.js";
import { openRoom } from "../shared/session.js";
import { attempt, say } from "../shared/sheet.js";
import { words } from "../shared/text.js";
import { withSameId } from "./moved.js";

/**
 * @import { Item, Order } from "../client/stonepot.d.ts"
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
  // What is left is only offered from now on. Until now, a reload had to go on with the move.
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
    const moved = await orderAgain(items.map(withSameId), session);
    const hasMoved = (/** @type {Item} */ item) => moved.some(({ id }) => id === item.id);
    // Meanwhile another tab may have changed the cart, or finished the same move.
    await isCurrent(room);
    const present = room.order?.items ?? [];
    if (moved.length < items.length || !present.every(hasMoved)) {
      return void await Promise.all(present.filter(hasMoved).map(({ id }) => room.removeItem(id)));
    }
    say(words.cameAlong(dishNames(moved)));
    keep({ ...entryTo(entry.sessionId, entry.tenantId), movedTo: session.entry.sessionId });
    await room.do("cancel").catch((error) => {
      if (error.code !== "order_cancelled") throw error;
    });
  } finally {
    room.close();
  }
}

/**
 * Waits for the server's state, by an operation that changes nothing for a host.
 *
 * @param {Room} room
 * @returns {Promise<boolean>} False if the order has ended, or the reader is not in it.
 */
const isCurrent = (room) => room.do("ready", { ready: false }).then(() => true, () => false);
