/**
 * Orders after they are placed: what guests see of them, and what staff do with them. Times are milliseconds since 1970,
 * and amounts are in major units.
 *
 * @module
 */

/** @import { Send } from "./requests.js" */

/**
 * @import * as API from "./api.d.ts"
 * @typedef {API.OrderStatus} Status
 * @typedef {API.Item} Line
 * @typedef {API.LineChange} LineChange
 * @typedef {NonNullable<API.Order["charges"]>} Charges
 * @typedef {API.Order} Placed
 * @typedef {API.Outcome} Outcome
 * @typedef {API.LineChangeRequest} WantedChange
 * @typedef {API.ChangePreview} Preview
 * @typedef {API.CounterOrderRequest} CounterOrder
 */

/** @typedef {Pick<Placed, "id" | "version" | "status" | "changes">} Seen */

/** @param {Pick<Placed, "id">} order */
const pathOf = ({ id }) => `/orders/${encodeURIComponent(id)}`;

/** @param {Pick<Placed, "changes">} order */
const changesOf = ({ changes = [] }) => changes.length;

/** For guests. @param {Send} send Below the room. @returns {Promise<Outcome>} */
export const outcome = (send) => send("/orders");

/**
 * Changes an order as somebody has seen it. Ticks and estimates of others raise its version, but are no reason to stop.
 *
 * @param {Send} send
 * @param {Seen} order
 * @param {(version: number) => Promise<Placed>} change
 */
async function asSeen(send, order, change) {
  for (let { version } = order, tries = 1;; tries++) {
    try {
      return await change(version);
    } catch (error) {
      if (/** @type {{ code?: string }} */ (error).code !== "version_mismatch" || tries === 5) throw error;
      /** @type {Placed} */
      const now = await send(pathOf(order));
      if (now.status !== order.status || changesOf(now) !== changesOf(order)) throw error;
      version = now.version;
    }
  }
}

/**
 * Moves an order on, cancels it, or takes the last step back.
 *
 * Refusals: `version_mismatch` if somebody has changed its status or a line, `invalid_transition`, `forbidden`.
 *
 * @param {Send} send Below the tenant.
 * @param {Seen} order
 * @param {Status} status
 * @param {{ takeBack?: boolean, reason?: string }} [more] `reason`: why it is cancelled.
 */
export const setStatus = (send, order, status, more = {}) =>
  asSeen(
    send,
    order,
    (version) => send(`${pathOf(order)}/status`, { method: "PUT", body: { status, ...more }, version }),
  );

/** What cancelling would give back to whom. @param {Send} send Below the tenant. @param {Pick<Placed, "id">} order @returns {Promise<Preview>} */
export const previewCancellation = (send, order) => send(`${pathOf(order)}/cancellation`);

/**
 * Tells the guests when to expect an order.
 *
 * @param {Send} send Below the tenant.
 * @param {Pick<Placed, "id">} order
 * @param {number} expectedAt
 * @returns {Promise<Placed>}
 */
export const setEstimate = (send, order, expectedAt) =>
  send(`${pathOf(order)}/estimate`, { method: "PUT", body: { expectedAt } });

/**
 * Ticks a line off, or takes that back. Refusal: `version_mismatch` if a line was changed meanwhile.
 *
 * @param {Send} send Below the tenant.
 * @param {Pick<Placed, "id" | "changes">} order
 * @param {number} index
 * @param {boolean} isDone
 * @returns {Promise<Placed>}
 */
export const tickLine = (send, order, index, isDone) =>
  send(`${pathOf(order)}/lines/${index}/done`, { method: "PUT", body: { isDone, changes: changesOf(order) } });

/**
 * Removes, reduces or replaces a line. Removing the last one cancels the order.
 *
 * Refusals: `version_mismatch`, `dish_unavailable`, `invalid_transition` for a cancelled order, `forbidden`.
 *
 * @param {Send} send Below the tenant.
 * @param {Seen} order
 * @param {number} index
 * @param {WantedChange} wanted
 */
export const changeLine = (send, order, index, wanted) =>
  asSeen(
    send,
    order,
    (version) => send(`${pathOf(order)}/lines/${index}/change`, { method: "POST", body: wanted, version }),
  );

/**
 * What `changeLine` would do to the bill. Nothing changes.
 *
 * @param {Send} send Below the tenant.
 * @param {Pick<Placed, "id">} order
 * @param {number} index
 * @param {WantedChange} wanted
 * @returns {Promise<Preview>}
 */
export const previewChange = (send, order, index, wanted) =>
  send(`${pathOf(order)}/lines/${index}/change/preview`, { method: "POST", body: wanted });

/**
 * Places an order for a caller or a walk-in, at the menu's prices.
 *
 * @param {Send} send Below the tenant.
 * @param {CounterOrder} wanted
 * @param {string} [key] The same for each retry, so that the order is placed once.
 * @returns {Promise<Placed & { billId?: string }>} `billId` if the restaurant takes payments.
 */
export const placeAtCounter = (send, wanted, key) => send("/counter-orders", { method: "POST", body: wanted, key });
