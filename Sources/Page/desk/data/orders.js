/**
 * The restaurant's orders: those that are open, and the last ones that ended. They follow the stream of events.
 *
 * @module
 */

import { Refused } from "../../shared/http.js";
import { readStorage } from "../../shared/text.js";
import { ask, askAll, restaurant } from "./api.js";

/** @import { PlacedStatus } from "../../shared/entry.js" */

/**
 * @typedef {object} OrderItem
 * @property {string} dishName
 * @property {number} quantity
 * @property {number} price
 * @property {string} [size]
 * @property {{ group?: string, name: string }[]} [options]
 * @property {string} [customization]
 * @property {string} [addedBy] The name of who has chosen it, in a group order.
 */

/**
 * @typedef {object} PlacedOrder
 * @property {string} id
 * @property {number} [number] The short number for people.
 * @property {string} [customerId] `{tenant}_{phone}`; the kitchen does not see it.
 * @property {string} [customerName]
 * @property {string} [collaborativeOrderId] The group order from which it comes.
 * @property {string} [table]
 * @property {"dine-in" | "takeaway" | "delivery"} orderType
 * @property {string} currency
 * @property {OrderItem[]} items
 * @property {Partial<Record<"tax" | "delivery" | "tip" | "discount", { amount: number, rates?: { name: string, rate: number }[] }>>} [charges]
 * @property {number} total
 * @property {PlacedStatus} status
 * @property {{ status: PlacedStatus, at: number }[]} timeline
 * @property {number} createdAt
 * @property {number} updatedAt
 * @property {number} version
 */

/** In the order of the kitchen's work. */
export const open = /** @type {const} */ (["pending", "confirmed", "preparing", "ready"]);
const ended = /** @type {const} */ (["delivered", "cancelled"]);

/** How many orders are kept that have ended. */
const mostEnded = 50;

/** How long a step may take before staff are told that it has not arrived, in milliseconds. */
const patience = 6000;

/** The status before another one. @type {Partial<Record<PlacedStatus, PlacedStatus>>} */
const before = { confirmed: "pending", preparing: "confirmed", ready: "preparing", delivered: "ready" };
/** @type {Partial<Record<PlacedStatus, PlacedStatus>>} */
export const after = { pending: "confirmed", confirmed: "preparing", preparing: "ready", ready: "delivered" };

/** @param {PlacedOrder} order */
export const previous = ({ status, timeline }) =>
  before[status] ?? timeline.findLast((moment) => moment.status !== "cancelled")?.status ?? "pending";

/** The number to call out. @param {PlacedOrder} order */
export const nameOf = ({ number, id }) => number === undefined ? id.slice(-4) : `#${number}`;

/** The customer's phone number. @param {PlacedOrder} order */
export const phoneOf = ({ customerId }) => customerId?.split("_").at(-1);

const storageKey = `stonepot:desk:${restaurant.tenant}`;

export class Orders {
  /** @type {Map<string, PlacedOrder>} */
  all = new Map();
  #changed;
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  #saving;

  /** @param {() => void} changed Called after each change. */
  constructor(changed) {
    this.#changed = changed;
    const saved = readStorage(() => localStorage.getItem(storageKey));
    for (const order of JSON.parse(saved ?? "[]")) this.all.set(order.id, order);
  }

  /** Orders that have changed while all are read. @type {PlacedOrder[]} */
  #news = [];

  /** Reads all orders again. */
  async load() {
    this.#news = [];
    const lists = await Promise.all([
      ...open.map((status) => askAll(`/orders?status=${status}`, "orders")),
      ...ended.map((status) => askAll(`/orders?status=${status}`, "orders", mostEnded)),
    ]);
    this.all = new Map();
    // An order may be in two lists, and an event may be newer than both.
    for (const order of [...lists.flat(), ...this.#news]) {
      if (!(Number(this.all.get(order.id)?.version) >= order.version)) this.all.set(order.id, order);
    }
    this.#note();
  }

  /** @param {PlacedOrder} order */
  take(order) {
    const known = this.all.get(order.id);
    if (known && known.version >= order.version) return;
    this.#news.push(order);
    this.all.set(order.id, order);
    this.#note();
  }

  #note() {
    this.#forgetOld();
    this.#changed();
    this.#saving ??= setTimeout(() => (globalThis.requestIdleCallback ?? setTimeout)(() => this.#save()), 5000);
  }

  /** Keeps the newest orders for a desk that is opened without a network. All of them would take too long. */
  #save() {
    this.#saving = undefined;
    const some = [...this.all.values()].sort((a, b) => b.updatedAt - a.updatedAt).slice(0, 200);
    readStorage(() => localStorage.setItem(storageKey, JSON.stringify(some)));
  }

  #forgetOld() {
    for (const status of ended) {
      const some = this.in(status).sort((a, b) => b.updatedAt - a.updatedAt);
      for (const { id } of some.slice(mostEnded)) this.all.delete(id);
    }
  }

  /** @param {PlacedStatus} status */
  in(status) {
    return [...this.all.values()].filter((order) => order.status === status);
  }

  /** The orders of a group. @param {string} id */
  of(id) {
    return [...this.all.values()].filter(({ collaborativeOrderId }) => collaborativeOrderId === id);
  }

  /**
   * Moves an order to another status, unless somebody has changed it meanwhile.
   *
   * @param {PlacedOrder} order As the reader sees it.
   * @param {PlacedStatus} status
   * @param {boolean} [takeBack] Whether the last step was a mistake.
   * @returns {Promise<boolean>} Whether it was moved.
   */
  async move(order, status, takeBack = false) {
    const path = `/orders/${encodeURIComponent(order.id)}`;
    try {
      const body = { status, takeBack };
      this.take(await ask(`${path}/status`, { method: "PUT", body, version: order.version, patience }));
      return true;
    } catch (error) {
      if (!(error instanceof Refused) || !["version_mismatch", "invalid_transition"].includes(error.code)) throw error;
      this.take(await ask(path));
      return false;
    }
  }
}

/** Removes what this browser knows of orders. */
export const forgetOrders = () => localStorage.removeItem(storageKey);
