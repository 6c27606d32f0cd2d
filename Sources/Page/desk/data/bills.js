import { ask } from "./api.js";
import { Known } from "./known.js";

/**
 * @import { Bill } from "../../pay/bill.js"
 * @import { PlacedOrder } from "./orders.js"
 */

/** A list of bills: all with a status, or those in which staff must do something. @typedef {Bill["status"] | "attention"} Kind */

/** The restaurant's bills. They follow the stream of events. */
export class Bills {
  /** @type {Known<Bill>} */
  #known = new Known();
  /** Where the next page of a list begins; undefined if there is none. @type {Map<Kind, string | undefined>} */
  #next = new Map();
  /** @type {Set<() => void>} */
  #listeners = new Set();

  /** @param {() => void} listener @returns {() => void} Ends it. */
  listen(listener) {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  /** @param {string} id The group order's, or the sitting's. */
  get(id) {
    return this.#known.get(id);
  }

  /** The bill to which an order in the kitchen belongs. @param {PlacedOrder} order */
  of({ collaborativeOrderId, sittingId: id = collaborativeOrderId }) {
    return id ? this.get(id) : undefined;
  }

  /** The newest first. @param {Bill["status"]} status */
  in(status) {
    return this.#known.all.filter((bill) => bill.status === status).sort((a, b) => b.createdAt - a.createdAt);
  }

  /** Those that the kitchen does not have yet, the most urgent first. */
  get waiting() {
    return this.in("open").filter(({ isPlaced }) => !isPlaced)
      .sort((a, b) => (a.dueAt ?? Infinity) - (b.dueAt ?? Infinity));
  }

  /** Those in which staff must do something, the oldest first. */
  get forStaff() {
    return this.#known.all.filter(({ tasks = [] }) => tasks.length > 0)
      .sort((a, b) => a.createdAt - b.createdAt);
  }

  /** Reads the newest bills again. @throws {Error} */
  async load() {
    this.#next.clear();
    await Promise.all([this.more("attention"), this.more("open"), this.more("settled")]);
    this.#known.dropDoubted();
    this.take();
  }

  /** Call it before `load` if the store may have lost changes. */
  doubt() {
    this.#known.doubt();
  }

  /** Whether there are older ones that were not read yet. @param {Kind} kind */
  hasMore(kind) {
    return !this.#next.has(kind) || this.#next.get(kind) !== undefined;
  }

  /** Reads the next page of a list. @param {Kind} kind @throws {Error} */
  async more(kind) {
    const token = this.#next.get(kind);
    const page = await ask(
      `/bills?status=${kind}&page_size=200${token ? `&page_token=${encodeURIComponent(token)}` : ""}`,
    );
    this.#next.set(kind, page.nextPageToken);
    this.take(...page.bills);
  }

  /** @param {...Bill} bills */
  take(...bills) {
    for (const bill of bills) this.#known.take(bill.orderId, bill);
    for (const listener of this.#listeners) listener();
  }

  /** Reads a bill with the ledger's entries. @param {string} id @returns {Promise<Bill>} @throws {Error} */
  async read(id) {
    const bill = await ask(`/bills/${encodeURIComponent(id)}`);
    this.take(bill);
    return bill;
  }

  /**
   * Changes a bill.
   *
   * @param {string} path
   * @param {object} [body]
   * @returns {Promise<Bill>}
   * @throws {Error}
   */
  async change(path, body) {
    const bill = await ask(path, { method: "POST", body });
    this.take(bill);
    return bill;
  }
}
