/**
 * Dishes that somebody has chosen alone come along into an order with others.
 *
 * @module
 */

import { orderAgain } from "../shared/choose-dish.js";
import { copiedId, dishNames } from "../shared/dishes.js";
import { button, make, pending } from "../shared/dom.js";
import { entryTo, keep } from "../shared/entry.js";
import { runningOrders } from "../shared/remembered.js";
import { openRoom, whyNot } from "../shared/session.js";
import { attempt, say } from "../shared/sheet.js";
import { words } from "../shared/text.js";
import { ownDishes, synchronize } from "./moved.js";

/**
 * @import { Item, Order, RoomError } from "../client/stonepot.d.ts"
 * @import { Entry } from "../shared/entry.js"
 * @import { Session } from "../shared/session.js"
 */

/**
 * Moves the dishes of the reader's own cart into this order. If the cart is meant to be apart or for later, or its dishes
 * were copied into another order, it only offers to.
 *
 * @param {Order} cart
 * @param {Session} session
 */
export async function bringAlong(cart, session) {
  const { tenant } = session.restaurant;
  await session.whenKnown();
  if (session.room.order?.status !== "active" || session.isOwnCart) return;
  const entry = entryTo(cart.sessionId, tenant);
  const act = () => attempt(() => pending(move(entry, session)));
  const isElsewhere = entry.movingTo && entry.movingTo !== session.entry.sessionId;
  if (entry.isSeparate || isElsewhere || cart.deadline || cart.fulfilment?.wantedAt) return offerInBar(cart, act);
  await act();
  // Until here a reload goes on with the move; from here on, what is left is only offered.
  // The entry of an ended cart is not written again, because that could overwrite another tab's `movedTo`.
  const isLeft = runningOrders(tenant).some(({ sessionId }) => sessionId === cart.sessionId);
  if (isLeft) updateEntry(entry, { isSeparate: true });
}

/** Reads it again, because another tab may have written it. @param {Entry} entry @param {Partial<Entry>} changes */
const updateEntry = ({ sessionId, tenantId }, changes) => keep({ ...entryTo(sessionId, tenantId), ...changes });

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
  const room = openRoom(entry);
  try {
    // What the browser remembers may have been placed or joined since.
    const items = await synchronize(room) ? ownDishes(room.order) : [];
    if (items.length === 0 || !await session.enter()) return;
    updateEntry(entry, { movingTo: session.entry.sessionId });
    const moved = await copy(items, room.name, session);
    const isJoined = room.order?.status === "active" && room.order.participants.length > 1;
    if (isJoined || moved.length < items.length) {
      return void await Promise.all(moved.map(({ id }) => room.removeItem(id)));
    }
    updateEntry(entry, { movedTo: session.entry.sessionId });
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

/** What a voice agent can change in a line, apart from its quantity. @param {Item} item */
const choiceOf = ({ size, options = [], customization = "" }) => ({ size, options, customization });

/** @param {Item} one @param {Item} other */
const hasSameChoice = (one, other) => JSON.stringify(choiceOf(one)) === JSON.stringify(choiceOf(other));

/** The lines that are new, changed or gone. @param {readonly Item[]} before @param {readonly Item[]} after */
const changes = (before, after) => [
  ...after.filter((item) =>
    !before.some((old) => old.id === item.id && old.quantity === item.quantity && hasSameChoice(old, item))
  ),
  ...before.filter((item) => !after.some(({ id }) => id === item.id)).map(asRemoved),
];

/**
 * Adds lines of another room to this order. A line that it has from an earlier attempt is updated.
 *
 * @param {readonly Item[]} items
 * @param {string} from The other room.
 * @param {Session} session
 * @returns {Promise<Item[]>} Those that were added, or are there already.
 */
async function copy(items, from, session) {
  const [updates, missing] = /** @type {[Promise<Item[]>[], Item[]]} */ ([[], []]);
  for (const item of items) {
    const known = session.mine.find(({ id }) => id === copiedId(from, item.id));
    // An update that changes nothing is sent, too: the line may be pending, or known only from the browser's storage.
    if (known) updates.push(update(known, item, session).then(() => [item], () => []));
    else if (item.quantity > 0) missing.push(item);
  }
  const lines = missing.map((item) => ({ ...item, restored: { id: copiedId(from, item.id) } }));
  return (await Promise.all([...updates, orderAgain(lines, session)])).flat();
}

/** Makes a copy equal to its original. The session shows a refusal. @param {Item} line @param {Item} original @param {Session} session */
function update(line, original, { room }) {
  const { quantity, price } = original;
  if (quantity === 0 || hasSameChoice(line, original)) return room.setQuantity(line.id, quantity);
  return room.do("update_item", { itemId: line.id, quantity, price, ...choiceOf(original) });
}
