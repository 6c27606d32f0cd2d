import { openSittings, readSitting } from "../../client/sitting.js";
import { Refused } from "../../shared/http.js";
import { ask } from "./api.js";
import { Known } from "./known.js";

/** @import { Sitting } from "../../client/sitting.js" */

/** The open sittings, and those that have ended since they were read. They follow the stream of events. */
export class Sittings {
  /** @type {Known<Sitting>} */
  #known = new Known();
  /** @type {Set<() => void>} */
  #listeners = new Set();

  /** Whether all open ones were read. */
  isLoaded = false;

  /** @param {() => void} listener @returns {() => void} Ends it. */
  listen(listener) {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  /** @param {string} id */
  get(id) {
    return this.#known.get(id);
  }

  get open() {
    return this.#known.all.filter(({ status }) => status !== "ended");
  }

  /** @param {string} table */
  at(table) {
    return this.open.find((sitting) => sitting.table === table);
  }

  /** Those that have asked for the bill, the longest wait first. */
  get calling() {
    return this.open.filter(({ status }) => status === "bill_requested")
      .sort((a, b) => Number(a.billRequestedAt) - Number(b.billRequestedAt));
  }

  /** Reads the open ones again. @throws {Error} */
  async load() {
    const before = this.open;
    const found = await openSittings(ask);
    const gone = before.filter(({ id }) => !found.some((sitting) => sitting.id === id));
    const ended = await Promise.all(gone.map(({ id }) => this.#read(id)));
    this.isLoaded = true;
    this.take(...found, ...ended.flat());
  }

  /** @param {string} id @returns {Promise<Sitting[]>} None if the store has lost it. */
  async #read(id) {
    try {
      return [await readSitting(ask, id)];
    } catch (error) {
      if (!(error instanceof Refused) || error.code !== "sitting_not_found") throw error;
      this.#known.drop(id);
      return [];
    }
  }

  /** Call it before `load` if the store may have lost changes. */
  doubt() {
    this.#known.doubt();
  }

  /** @param {...Sitting} sittings */
  take(...sittings) {
    for (const sitting of sittings) this.#known.take(sitting.id, sitting);
    for (const listener of this.#listeners) listener();
  }
}
