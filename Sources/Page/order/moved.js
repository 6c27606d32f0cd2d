/**
 * A cart whose dishes have moved leads to them. Going back, or another tab, must not offer to restore them.
 *
 * @module
 */

import { copiedId } from "../shared/dishes.js";
import { entryTo } from "../shared/entry.js";
import { openRoom } from "../shared/session.js";
import { go } from "./begin.js";

/**
 * @import { Operation } from "../client/stonepot.d.ts"
 * @import { Entry } from "../shared/entry.js"
 * @import { Session } from "../shared/session.js"
 */

/** The operations on a line, each with the field that has the line's id. @type {Record<string, string>} */
const idFields = { add_item: "id", update_item: "itemId", update_quantity: "itemId", remove_item: "itemId" };

/** The room that has the dishes, if this cart has ended with a move. @param {Session} session */
export const movedTo = ({ room, entry }) =>
  room.order?.status === "cancelled" ? entryTo(entry.sessionId, entry.tenantId).movedTo : undefined;

/** Changes that have not reached this cart in time, such as those made offline, come along. @param {Session} session */
export function redirectWhenMoved(session) {
  const { restaurant, room, entry: { tenantId } } = session;
  /** @type {Operation[]} */
  const late = [];
  room.on("refused", ({ operation, error }) => {
    if (error.code === "order_cancelled" && operation.type in idFields) late.push(operation);
  });
  const check = async () => {
    const sessionId = movedTo(session);
    if (!sessionId) return;
    stop();
    removeEventListener("storage", check);
    // This changes nothing, but is answered after all earlier operations.
    if (room.pending.length > 0) await Promise.allSettled([room.do("join")]);
    if (late.length > 0) forward(late, entryTo(sessionId, tenantId), session);
    go(restaurant, { sessionId, tenantId }, {}, true);
  };
  // The `change` of a refusal would come before its `refused`.
  const stop = room.on("change", ({ message }) => message && check());
  // The room's message can overtake what another tab has stored before it cancelled.
  addEventListener("storage", check);
  check();
}

/**
 * Leaves operations in the outbox of another room, whose page sends them.
 *
 * @param {Operation[]} operations
 * @param {Entry} entry
 * @param {Session} session Of the room that has refused them.
 */
function forward(operations, entry, { room, me }) {
  const target = openRoom(entry, { id: entry.participantId, name: me.name });
  for (const { type, data } of operations) {
    const [field, values] = [idFields[type], /** @type {Record<string, string>} */ (data)];
    target.do(type, { ...values, [field]: copiedId(room.name, values[field]) });
  }
  target.close();
}
