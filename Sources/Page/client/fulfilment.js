/**
 * Where and when an order is wanted, and pausing a restaurant's orders. Times are milliseconds since 1970, and amounts
 * are in major units.
 *
 * @module
 */

/** @import { Send } from "./requests.js" */

/**
 * @import * as API from "./api.d.ts"
 * @typedef {API.OrderType} OrderType
 * @typedef {API.Address} Address
 * @typedef {API.Contact} Contact
 * @typedef {Required<Settings["deliveryAreas"][number]>} DeliveryArea
 * @typedef {API.ServiceSettings & Required<Omit<API.ServiceSettings, "ordersPerQuarter" | "tablesPay">>} Settings
 * @typedef {Omit<Settings, "deliveryAreas"> & { deliveryAreas: DeliveryArea[] }} Service With its defaults.
 * @typedef {API.Times} Times
 * @typedef {API.Fulfilment} Fulfilment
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
