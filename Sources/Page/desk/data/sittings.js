import { openSittings, readSitting } from "../../client/sitting.js";
import { ask } from "./api.js";

/** @import { Sitting } from "../../client/sitting.js" */

/** The open sittings, and those that have ended since they were read. They follow the stream of events. */
export class Sittings {
  /** @type {Map<string, Sitting>} */
  #all = new Map();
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
    return this.#all.get(id);
  }

  get open() {
    return [...this.#all.values()].filter(({ status }) => status !== "ended");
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
    const ended = await Promise.all(gone.map(({ id }) => readSitting(ask, id)));
    this.isLoaded = true;
    this.take(...found, ...ended);
  }

  /** @param {...Sitting} sittings */
  take(...sittings) {
    for (const sitting of sittings) {
      const known = this.#all.get(sitting.id);
      if (!known || sitting.version >= known.version) this.#all.set(sitting.id, sitting);
    }
    for (const listener of this.#listeners) listener();
  }
}
