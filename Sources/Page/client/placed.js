/**
 * Orders after they are placed: what guests see of them, and what staff do with them. Times are milliseconds since 1970,
 * and amounts are in major units.
 *
 * @module
 */

/**
 * @import { Contact, OrderType } from "./fulfilment.js"
 * @import { Send } from "./requests.js"
 * @import { Item } from "./stonepot.d.ts"
 */

/** @typedef {"pending" | "confirmed" | "preparing" | "ready" | "delivered" | "cancelled"} Status */

/**
 * @typedef {object} Line
 * @property {string} dishName
 * @property {"veg" | "non-veg"} [dishType]
 * @property {number} quantity
 * @property {number} price
 * @property {string} [size]
 * @property {{ group?: string, name: string }[]} [options]
 * @property {string} [customization]
 * @property {string} [addedBy] The name of who has chosen it.
 * @property {boolean} [isDone] Whether the kitchen has ticked it off.
 */

/** Without `after`, the line was removed. @typedef {{ at: number, reason?: string, before: Line, after?: Line }} LineChange */

/** @typedef {Partial<Record<"tax" | "delivery" | "tip" | "discount", { amount: number, rates?: { name: string, rate: number }[] }>>} Charges */

/**
 * `items`, `charges` and `total` are the present ones, after all changes.
 *
 * @typedef {object} Placed
 * @property {string} id
 * @property {number} [number] The short number for people.
 * @property {string} [customerName]
 * @property {string} [collaborativeOrderId]
 * @property {string} [table]
 * @property {string} [sittingId]
 * @property {number} [round]
 * @property {OrderType} orderType
 * @property {Contact} [contact] For staff, and for the guest who has entered it.
 * @property {number} [wantedAt] If it is for later.
 * @property {number} [startAt] When the kitchen should begin, if it is for later.
 * @property {number} [expectedAt] When the guests can expect it.
 * @property {string} currency
 * @property {Line[]} items
 * @property {LineChange[]} [changes] The oldest first.
 * @property {Charges} [charges]
 * @property {{ name: string, rate: number }[]} [includedTaxes]
 * @property {number} total
 * @property {Status} status
 * @property {string} [reason] Why it was cancelled.
 * @property {{ status: Status, at: number }[]} timeline
 * @property {number} createdAt
 * @property {number} updatedAt
 * @property {number} version
 */

/**
 * What has become of a room's order. Until it is final, there is only an empty `orders`.
 *
 * @typedef {object} Outcome
 * @property {Placed[]} orders One, or one for each person. None while the kitchen waits for payment.
 * @property {"waiting" | "placed" | "cancelled"} [status]
 * @property {string} [reason] Why the restaurant has cancelled it.
 * @property {{ participantId: string, participantName: string, amount: number }[]} [shares] After all changes.
 * @property {{ items: Item[], charges: Charges, total: number }} [cart] After all changes.
 */

/**
 * Fields that are missing stay as they are. A replacement has the size and options that are given here.
 *
 * @typedef {object} WantedChange
 * @property {string} reason The guests see it.
 * @property {number} [quantity] 0 removes the line.
 * @property {string} [dishName] The dish that replaces it.
 * @property {string} [size]
 * @property {(string | { group?: string, name: string })[]} [options]
 * @property {string} [customization] Empty removes the note.
 * @property {boolean} [chargesExtra] Whether the line may cost more than before.
 */

/**
 * What a step would do to an order's bill.
 *
 * @typedef {object} Preview
 * @property {string} currency
 * @property {number} difference Of the total; negative if it falls.
 * @property {boolean} isCancelled Whether the order would be cancelled.
 * @property {{ participantId: string, participantName?: string, difference: number, refund: number }[]} shares Those
 * that change. `refund` is what they have paid and get back.
 */

/**
 * @typedef {object} CounterOrder
 * @property {OrderType} orderType
 * @property {Pick<WantedChange, "dishName" | "quantity" | "size" | "options" | "customization">[]} items
 * @property {string} [phone] The customer's, who is added if the number is new.
 * @property {string} [name]
 * @property {Contact} [contact] A delivery without an address goes to the customer's stored one.
 * @property {number} [wantedAt]
 * @property {string} [table]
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
