/**
 * A cart whose dishes have moved leads to them. Going back, or another tab, must not offer to restore them.
 *
 * @module
 */

import { entryTo } from "../shared/entry.js";
import { go } from "./begin.js";

/**
 * @import { Item } from "../client/stonepot.d.ts"
 * @import { Session } from "../shared/session.js"
 */

/** An order takes each id once, so a move can be repeated. @param {Item} item */
export const withSameId = (item) => ({ ...item, restored: { id: item.id } });

/** The room that has the dishes, if this cart has ended with a move. @param {Session} session */
export const movedTo = ({ room, entry }) =>
  room.order?.status === "cancelled" ? entryTo(entry.sessionId, entry.tenantId).movedTo : undefined;

/** Dishes that have not reached this cart in time, such as those chosen offline, come along. @param {Session} session */
export function redirectWhenMoved(session) {
  const { restaurant, room, entry: { tenantId } } = session;
  /** As they were before the room refused them. @type {Item[] | undefined} */
  let late;
  const check = async () => {
    if (room.order?.status !== "cancelled") return;
    late ??= room.order.items.filter(({ isPending }) => isPending);
    const sessionId = movedTo(session);
    if (!sessionId) return;
    stop();
    removeEventListener("storage", check);
    // This changes nothing, but is answered after the dishes. They have then left the outbox, and do not come along again.
    if (late.length > 0) await Promise.allSettled([room.do("join")]);
    go(restaurant, { sessionId, tenantId }, { again: late.map(withSameId) }, true);
  };
  const stop = room.on("change", check);
  // The room's message can overtake what another tab has stored before it cancelled.
  addEventListener("storage", check);
  check();
}
