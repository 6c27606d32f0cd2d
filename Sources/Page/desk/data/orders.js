/**
 * The restaurant's orders: those that are open, and the last ones that ended. They follow the stream of events.
 *
 * @module
 */

import { setEstimate, setStatus, tickLine } from "../../client/placed.js";
import { Refused } from "../../shared/http.js";
import { readStorage } from "../../shared/text.js";
import { ask, askAll, restaurant } from "./api.js";
import { forgetLosses, isSamePlacing, Losses } from "./losses.js";
import { words } from "./words.js";

/**
 * @import { Line, Placed, Status as PlacedStatus } from "../../client/placed.js"
 * @import { Send } from "../../client/requests.js"
 */

/** @typedef {Line} OrderItem */

/** `customerId` is `{tenant}_{phone}`; the kitchen does not see it. @typedef {Placed} PlacedOrder */

/** In the order of the kitchen's work. */
export const open = /** @type {const} */ (["pending", "confirmed", "preparing", "ready"]);
const ended = /** @type {const} */ (["delivered", "cancelled"]);

/** How many orders are kept that have ended. */
const mostEnded = 50;

/** How long a step may take before staff are told that it has not arrived, in milliseconds. */
const patience = 6000;

/** @type {Send} */
const send = (path, options) => ask(path, { ...options, patience });

/** The status before another one. @type {Partial<Record<PlacedStatus, PlacedStatus>>} */
const before = { confirmed: "pending", preparing: "confirmed", ready: "preparing", delivered: "ready" };
/** @type {Partial<Record<PlacedStatus, PlacedStatus>>} */
export const after = { pending: "confirmed", confirmed: "preparing", preparing: "ready", ready: "delivered" };

/** @param {PlacedOrder} order */
export const previous = ({ status, timeline }) =>
  before[status] ?? timeline.findLast((moment) => moment.status !== "cancelled")?.status ?? "pending";

/** The number to call out. @param {Pick<Placed, "number" | "id">} order */
export const nameOf = ({ number, id }) => number === undefined ? id.slice(-4) : `#${number}`;

/** Where an order goes. @param {Pick<Placed, "table" | "orderType">} order */
export const placeOf = ({ table, orderType }) => table ? words.atTable(table) : words[`type_${orderType}`];

/** The number to call. @param {PlacedOrder} order */
export const phoneOf = ({ contact, customerId }) => contact?.phone ?? customerId?.match(/_(\+?\d+)$/)?.[1];

const storageKey = `stonepot:desk:${restaurant.tenant}`;

export class Orders {
  /** @type {Map<string, PlacedOrder>} */
  all = new Map();
  losses = new Losses();
  #changed;
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  #saving;

  /** @param {() => void} changed Called after each change. */
  constructor(changed) {
    this.#changed = changed;
    const saved = readStorage(() => localStorage.getItem(storageKey));
    for (const order of JSON.parse(saved ?? "[]")) this.all.set(order.id, order);
  }

  /** Orders that have changed while all are read. @type {PlacedOrder[] | undefined} */
  #news;
  /** Orders that were shown and are in no list any more: they have ended, or are lost. @type {Map<string, PlacedOrder>} */
  #missing = new Map();
  #isDoubted = false;

  /** Makes the next `load` also look for the orders that had ended, because the store may have lost changes. */
  doubt() {
    this.#isDoubted = true;
  }

  /** Reads all orders again, and notes what the store has lost of those that were shown. */
  async load() {
    const [shown, isDoubted] = [[...this.all.values()], this.#isDoubted];
    const found = await this.#readAll();
    this.#isDoubted = false;
    this.all = found;
    for (const order of shown) {
      const present = found.get(order.id);
      if (present) this.#compare(order, present);
      else if (isDoubted || !ended.some((status) => status === order.status)) this.#missing.set(order.id, order);
    }
    for (const order of found.values()) this.losses.notice(order);
    this.#note();
    for (const order of this.#missing.values()) await this.#lookFor(order);
  }

  async #readAll() {
    /** @type {PlacedOrder[]} */
    const news = this.#news = [];
    const lists = await Promise.all([
      ...open.map((status) => askAll(`/orders?status=${status}`, "orders")),
      ...ended.map((status) => askAll(`/orders?status=${status}`, "orders", mostEnded)),
    ]).finally(() => this.#news = undefined);
    /** @type {Map<string, PlacedOrder>} */
    const found = new Map();
    // An order may be in two lists, and an event may be newer than both.
    for (const order of [...lists.flat(), ...news]) {
      if (!(Number(found.get(order.id)?.version) >= order.version)) found.set(order.id, order);
    }
    return found;
  }

  /** @param {PlacedOrder} shown */
  async #lookFor(shown) {
    try {
      const present = await ask(`/orders/${encodeURIComponent(shown.id)}`);
      this.#compare(shown, present);
      this.take(present);
    } catch (error) {
      if (!(error instanceof Refused) || error.code !== "order_not_found") throw error;
      this.#lose(shown, this.all.get(shown.id));
    }
    this.#missing.delete(shown.id);
  }

  /** @param {PlacedOrder} shown @param {PlacedOrder} present Read after that was shown. */
  #compare(shown, present) {
    const hasGoneBack = present.version <= shown.version && present.status !== shown.status;
    if (hasGoneBack || !isSamePlacing(shown, present)) this.#lose(shown, present);
  }

  /** @param {PlacedOrder} shown @param {PlacedOrder} [present] */
  #lose(shown, present) {
    this.losses.add(shown, present);
    // Else a reload would find it lost once more.
    this.#save();
  }

  /** @param {PlacedOrder} order */
  take(order) {
    this.#news?.push(order);
    const known = this.all.get(order.id);
    if (known && known.version >= order.version && isSamePlacing(known, order)) return;
    this.all.set(order.id, order);
    if (known) this.#compare(known, order);
    this.losses.notice(order);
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

  /** The orders of a group, or of a sitting. @param {string} id */
  of(id) {
    return [...this.all.values()].filter((order) => order.collaborativeOrderId === id || order.sittingId === id);
  }

  /** The newest that is known of an order. @param {PlacedOrder} order */
  present(order) {
    return this.all.get(order.id) ?? order;
  }

  /**
   * Moves an order to another status, unless somebody has moved it or changed a line meanwhile.
   *
   * @param {PlacedOrder} order As the reader sees it.
   * @param {PlacedStatus} status
   * @param {{ takeBack?: boolean, reason?: string }} [more] `takeBack`: whether the last step was a mistake.
   */
  move(order, status, more) {
    return this.#unlessChanged(order, (present) => {
      const isSame = present.status === order.status && present.changes?.length === order.changes?.length;
      return setStatus(send, isSame ? present : order, status, more);
    });
  }

  /** @param {PlacedOrder} order As the reader sees it. @param {number} index @param {boolean} isDone */
  tick(order, index, isDone) {
    return this.#unlessChanged(order, () => tickLine(send, order, index, isDone));
  }

  /** @param {PlacedOrder} order @param {(present: PlacedOrder) => number} time When the guests can expect it. */
  estimate(order, time) {
    return this.#change(order, (present) => setEstimate(send, order, time(present)));
  }

  /**
   * @param {PlacedOrder} order
   * @param {(present: PlacedOrder) => Promise<PlacedOrder>} request
   * @returns {Promise<PlacedOrder | undefined>} Undefined if somebody else was quicker.
   */
  async #unlessChanged(order, request) {
    try {
      return await this.#change(order, request);
    } catch (error) {
      if (!(error instanceof Refused) || !["version_mismatch", "invalid_transition"].includes(error.code)) throw error;
      this.take(await ask(`/orders/${encodeURIComponent(order.id)}`));
      return undefined;
    }
  }

  /** The last request that is under way, by order. @type {Map<string, Promise<PlacedOrder>>} */
  #requests = new Map();

  /**
   * Quick taps on one card arrive in their order. Those behind one that fails are not sent.
   *
   * @param {PlacedOrder} order
   * @param {(present: PlacedOrder) => Promise<PlacedOrder>} request
   */
  async #change(order, request) {
    const turn = Promise.resolve(this.#requests.get(order.id)).then(async () => {
      const changed = await request(this.present(order));
      this.take(changed);
      return changed;
    });
    this.#requests.set(order.id, turn);
    try {
      return await turn;
    } finally {
      if (this.#requests.get(order.id) === turn) this.#requests.delete(order.id);
    }
  }
}

/** Removes what this browser knows of orders. */
export function forgetOrders() {
  localStorage.removeItem(storageKey);
  forgetLosses();
}
