import { readStorage } from "../../shared/text.js";
import { restaurant } from "./api.js";

/** @import { Placed } from "../../client/placed.js" */

/**
 * An order as this device showed it before the store lost it, or its last steps.
 *
 * @typedef {object} Loss
 * @property {Placed} shown
 * @property {Pick<Placed, "id" | "number" | "status">} [found] What the store has made of it, if it has it.
 */

const storageKey = `stonepot:desk-lost:${restaurant.tenant}`;

/** More than a desk shows. */
const most = 500;

/** Whether they are the same placing of an order. One that is placed again has the same id. @param {Placed} a @param {Placed} b */
export const isSamePlacing = (a, b) => a.number === b.number && a.createdAt === b.createdAt;

/** What staff have yet to acknowledge on this device. It outlives a reload, and all tabs share it. */
export class Losses extends EventTarget {
  /** @type {Loss[]} */
  all = [];

  constructor() {
    super();
    this.#recall();
    addEventListener("storage", ({ key }) => key === storageKey && this.#recall());
  }

  /** @param {Placed} shown @param {Placed} [found] */
  add(shown, found) {
    if (!this.all.some((loss) => loss.shown.id === shown.id && isSamePlacing(loss.shown, shown))) {
      this.#keep([...this.all, { shown }].sort((a, b) => a.shown.createdAt - b.shown.createdAt).slice(-most));
    }
    if (found) this.notice(found);
  }

  /** An order that was lost may come back, and must not be cooked twice. @param {Placed} order */
  notice({ id, number, status }) {
    if (!this.all.some(({ shown, found }) => shown.id === id && !found)) return;
    this.#keep(this.all.map((loss) => loss.shown.id === id ? { found: { id, number, status }, ...loss } : loss));
  }

  dismiss() {
    this.#keep([]);
  }

  /** @param {Loss[]} all */
  #keep(all) {
    this.all = all;
    readStorage(() => all.length > 0 ? localStorage.setItem(storageKey, JSON.stringify(all)) : forgetLosses());
    this.dispatchEvent(new Event("change"));
  }

  #recall() {
    this.all = JSON.parse(readStorage(() => localStorage.getItem(storageKey)) ?? "[]");
    this.dispatchEvent(new Event("change"));
  }
}

export const forgetLosses = () => localStorage.removeItem(storageKey);
