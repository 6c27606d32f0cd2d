/**
 * Where and when an order is wanted, and pausing a restaurant's orders. Times are milliseconds since 1970, and amounts
 * are in major units.
 *
 * @module
 */

/** @import { Send } from "./requests.js" */

/** @typedef {"dine-in" | "takeaway" | "delivery"} OrderType */

/**
 * @typedef {object} Address
 * @property {string} [street]
 * @property {string} [apartment]
 * @property {string} [city]
 * @property {string} [state]
 * @property {string} [pincode]
 * @property {string} [landmark]
 */

/**
 * Who gets an order. `note` is for the rider.
 *
 * @typedef {{ name?: string, phone?: string, deliveryAddress?: Address, note?: string }} Contact
 */

/** @typedef {{ pincodes: string[], fee: number, minimum: number }} DeliveryArea */

/**
 * `service` in a restaurant's settings. It is missing while it has only defaults.
 *
 * @typedef {object} Service
 * @property {OrderType[]} orderTypes
 * @property {DeliveryArea[]} deliveryAreas None: everywhere, at the menu's delivery charge.
 * @property {number} [ordersPerQuarter] Missing: no limit.
 * @property {number} preparationMinutes
 * @property {number} deliveryMinutes
 * @property {number} daysAhead
 * @property {boolean} refusesWhileClosed
 * @property {boolean} staffOpenTables
 * @property {"atEnd" | "eachRound"} [tablesPay]
 */

/**
 * @typedef {object} Times
 * @property {boolean} now Whether an order for now is taken.
 * @property {number} [expectedAt] When an order for now would arrive, if it is taken.
 * @property {{ reason: "closed" | "paused" | "full", until: number }} [closure] Why it is not, and until when.
 * @property {{ at: number, isFull: boolean }[]} times When the guests can get their food instead.
 */

/**
 * @typedef {object} Fulfilment
 * @property {OrderType} orderType
 * @property {number} [wantedAt] Missing: as soon as possible.
 * @property {number} fee
 * @property {number} minimum What the dishes must cost at least.
 * @property {boolean} isComplete Whether the contact has all that this type needs.
 * @property {Contact} [contact] Only for the participant who has entered it.
 */

/** What a restaurant has without `service`. @type {Readonly<Service>} */
export const defaultService = {
  orderTypes: ["dine-in"],
  deliveryAreas: [],
  preparationMinutes: 20,
  deliveryMinutes: 20,
  daysAhead: 2,
  refusesWhileClosed: false,
  staffOpenTables: false,
};

/**
 * When a restaurant takes orders. It needs no token.
 *
 * @param {Send} send Below `/v1/restaurants/{tenant}`.
 * @param {OrderType} orderType
 * @returns {Promise<Times>}
 */
export const times = (send, orderType) => send(`/times?orderType=${orderType}`);

/** @param {Send} send Below the room. @returns {Promise<Fulfilment>} */
export const fulfilment = (send) => send("/fulfilment");

/**
 * The host says where and when. The contact may be incomplete at first. It replaces the present one, unless
 * `keepsContact` is true.
 *
 * Refusals: `type_not_offered`, `outside_area`, `time_unavailable`, `orders_paused`.
 *
 * @param {Send} send Below the room.
 * @param {{ orderType: OrderType, wantedAt?: number, contact?: Contact, keepsContact?: boolean }} wanted
 * @returns {Promise<Fulfilment>}
 */
export const setFulfilment = (send, wanted) => send("/fulfilment", { method: "PUT", body: wanted });

/**
 * The host keeps the order's quarter of an hour for three minutes. Call it just before `finalize`.
 *
 * Refusals: `time_full`, `time_unavailable`, `restaurant_closed`, `orders_paused`; `times` then has other times.
 *
 * @param {Send} send Below the room.
 * @returns {Promise<{ expectedAt: number }>}
 */
export const holdTime = (send) => send("/fulfilment/hold", { method: "POST", body: {} });

/**
 * Stops taking orders, except at tables and by staff.
 *
 * @param {Send} send Below the tenant.
 * @param {number} minutes From 1 to 1440.
 * @returns {Promise<{ pausedUntil?: number, version: number }>} The restaurant's settings.
 */
export const pauseOrders = (send, minutes) => send("/pause", { method: "PUT", body: { minutes } });

/** @param {Send} send Below the tenant. @returns {Promise<{ pausedUntil?: number, version: number }>} The settings. */
export const resumeOrders = (send) => send("/pause", { method: "DELETE" });
