/**
 * A cart whose dishes have moved leads to them. Going back, or another tab, must not offer to restore them.
 *
 * @module
 */

import { copiedId } from "../shared/dishes.js";
import { entryTo, tableOf } from "../shared/entry.js";
import { roomsWithOperations, runningOrders } from "../shared/remembered.js";
import { openRoom } from "../shared/session.js";
import { go } from "./begin.js";

/**
 * @import { Item, Order } from "../client/stonepot.d.ts"
 * @import { Room } from "../client/stonepot.js"
 * @import { Session } from "../shared/session.js"
 */

/** The operations on a line, each with the field that has the line's id. @type {Record<string, string>} */
const idFields = { add_item: "id", update_item: "itemId", update_quantity: "itemId", remove_item: "itemId" };

/** @param {Order | null} order @returns {readonly Item[]} None unless it is an open cart of one person. */
export const ownDishes = (order) => order?.status === "active" && order.participants.length === 1 ? order.items : [];

/**
 * The reader's own cart whose dishes belong in this order. An interrupted move comes first.
 *
 * @param {Session} session
 * @param {boolean} mayBegin Whether they have just been invited, or it is their circle's order.
 */
export function cartToMove({ entry, table, restaurant: { tenant } }, mayBegin) {
  if (table) return;
  const carts = runningOrders(tenant).filter((order) =>
    order.sessionId !== entry.sessionId && ownDishes(order).length > 0 && !tableOf(order.sessionId) &&
    !entryTo(order.sessionId, tenant).circle
  );
  const interrupted = carts.find(({ sessionId }) => entryTo(sessionId, tenant).movingTo === entry.sessionId);
  return interrupted ?? (mayBegin ? carts[0] : undefined);
}

/** The room that has the dishes, if this cart has ended with a move. @param {Session} session */
export const movedTo = ({ room, entry }) =>
  room.order?.status === "cancelled" ? entryTo(entry.sessionId, entry.tenantId).movedTo : undefined;

/** Changes that have not reached this cart in time, such as those made offline, come along. @param {Session} session */
export function redirectWhenMoved(session) {
  const { restaurant, room, entry: { tenantId } } = session;
  const takeLateChanges = watchLateChanges(room);
  const check = async () => {
    const sessionId = movedTo(session);
    if (!sessionId) return;
    stop();
    removeEventListener("storage", check);
    const late = await takeLateChanges();
    if (late.length > 0) {
      // They stay in its outbox, and the next page sends them.
      const target = openRoom(entryTo(sessionId, tenantId));
      for (const { type, data } of late) target.do(type, data);
      target.close();
    }
    go(restaurant, { sessionId, tenantId }, {}, true);
  };
  // The `change` of a refusal would come before its `refused`.
  const stop = room.on("change", ({ message }) => message && check());
  // The room's message can overtake what another tab has stored before it cancelled.
  addEventListener("storage", check);
  check();
}

/** Applies to this order what a closed tab has left in the outbox of a cart that has moved here. @param {Session} session */
export async function recoverLateChanges({ room, entry: { sessionId, tenantId } }) {
  for (const entry of roomsWithOperations().map((name) => entryTo(name, tenantId))) {
    if (entry.movedTo !== sessionId) continue;
    const cart = openRoom(entry);
    for (const { type, data } of await watchLateChanges(cart)()) room.do(type, data);
    cart.close();
  }
}

/**
 * Collects the changes to lines that a cart refuses because it is cancelled.
 *
 * @param {Room} room
 * @returns A function that waits for all responses, and returns the changes for the copies of those lines.
 */
function watchLateChanges(room) {
  /** @type {{ type: string, data: object }[]} */
  const late = [];
  room.on("refused", ({ operation: { type, data }, error }) => {
    const [field, values] = [idFields[type], /** @type {Record<string, string>} */ (data)];
    if (!field || error.code !== "order_cancelled") return;
    late.push({ type, data: { ...values, [field]: copiedId(room.name, values[field]) } });
  });
  return async () => {
    if (room.pending.length > 0) await synchronize(room);
    return late;
  };
}

/**
 * Waits for a cart's state and for the responses to all earlier operations, by one that changes nothing for a host.
 *
 * @param {Room} room
 * @returns {Promise<boolean>} False if the order has ended, or the reader is not in it.
 */
export const synchronize = (room) => room.do("ready", { ready: false }).then(() => true, () => false);
