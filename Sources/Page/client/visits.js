/**
 * What a browser has ordered before, and with whom.
 *
 *     const send = requests("https://orders.example.com/v1/restaurants/spice-garden", secret);
 *     const [last] = await visits(send, rooms);
 *
 * `secret` is the `guest` with which the browser has joined its orders. The browser must remember their rooms.
 *
 * @module
 */

/**
 * @import { Send } from "./requests.js"
 * @import { Order } from "./stonepot.d.ts"
 */

/** @typedef {Omit<import("./api.d.ts").Visit, "order"> & { order: Order }} Visit */

/**
 * @param {Send} send
 * @param {string[]} sessionIds At most 60.
 * @returns {Promise<Visit[]>} Newest first.
 */
export const visits = async (send, sessionIds) => (await send("/visits", { body: { sessionIds } })).visits;

/**
 * Saves the people of an order as a circle, or renames it.
 *
 * @param {Send} send
 * @param {string} sessionId
 * @param {string} name
 * @returns {Promise<Visit>}
 */
export const saveCircle = (send, sessionId, name) =>
  send(`/visits/${sessionId}/circle`, { method: "PUT", body: { name } });

/**
 * @param {Send} send
 * @param {string} sessionId
 * @returns {Promise<void>}
 */
export const leaveCircle = (send, sessionId) => send(`/visits/${sessionId}/circle`, { method: "DELETE" });

/**
 * Joins the running order of an earlier order's people, or starts one and notifies the others. `POST /v1/guests` gives a
 * place for the `code`.
 *
 * @param {Send} send
 * @param {string} sessionId
 * @returns {Promise<{ sessionId: string, code: string, isNew: boolean }>}
 */
export const nextOrder = (send, sessionId) => send(`/visits/${sessionId}/next-order`, { method: "POST" });
