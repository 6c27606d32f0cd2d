import { capital, reason, Refused, Unanswered } from "../../shared/http.js";
import { readStorage } from "../../shared/text.js";
import { ask, inTurns, restaurant } from "./api.js";
import { words } from "./words.js";

/** @import { Dish } from "../../shared/dishes.js" */

/**
 * @typedef {object} Menu
 * @property {number} version 0 if the restaurant has no menu yet.
 * @property {string} [currency]
 * @property {Dish[]} dishes
 */

/** @typedef {import("../../client/api.d.ts").DishChange} Change */

/**
 * A menu that a file has replaced.
 *
 * @typedef {object} Replaced
 * @property {string} file
 * @property {Dish[]} before
 * @property {Dish[]} after
 */

/** How long saving the whole menu may take, in milliseconds. */
const patience = 45_000;

const replacedKey = `stonepot:menu-before:${restaurant.tenant}`;

/** What somebody is told about an error. @param {unknown} error */
export const said = (error) => {
  if (!(error instanceof Refused)) {
    return error instanceof Unanswered && error.isLate ? words.noReply : words.nothingChanged;
  }
  if (error.code === "dish_not_found") return words.dishIsGone;
  if (error.code === "version_mismatch") return words.menuKeepsChanging;
  if (error.code === "too_large") return words.menuTooLarge;
  return sentence(reason(error));
};

/** The server names fields as programs do: `dish.price must be …`. @param {string} text */
export const sentence = (text) => {
  const plain = text.replace(/\bdish(es\[\d+\])?\.(?=\w)/g, "").replace(/\b(\w+)\[\d+\]\.(?=\w)/g, "$1: ");
  return capital(plain);
};

/**
 * Sends a change. A connection can break after the server has stored it, so only one that was never sent is known to
 * have changed nothing.
 *
 * @type {typeof ask}
 */
async function send(path, options) {
  const mayArrive = navigator.onLine;
  try {
    return await ask(path, options);
  } catch (error) {
    throw error instanceof Unanswered && mayArrive ? new Unanswered(true) : error;
  }
}

/** The restaurant's menu, with this desk's changes before the server has confirmed them. */
export class Dishes {
  /** As the server has it; undefined until it is read. @type {Menu | undefined} */
  menu;
  /** What can be put back. It outlives a reload. @type {Replaced | undefined} */
  replaced = readStorage(() => JSON.parse(sessionStorage.getItem(replacedKey) ?? "null")) ?? undefined;
  /** @type {{ id: string, change: Change }[]} */
  #sent = [];
  /** Changes are sent one after another, so that the last tap counts. */
  #inTurn = inTurns();
  /** @type {Promise<void> | undefined} */
  #reading;
  #isOld = false;

  /** @param {() => void} changed */
  constructor(changed) {
    this.changed = changed;
  }

  /** The dishes as they are shown. @returns {Dish[]} */
  get all() {
    return (this.menu?.dishes ?? []).map((dish) =>
      this.#sent.filter(({ id }) => id === dish.id).reduce((dish, { change }) => changedDish(dish, change), dish)
    );
  }

  /** Whether the server has not confirmed a change yet. @param {string} dish */
  isSending(dish) {
    return this.#sent.some(({ id }) => id === dish);
  }

  /** Reads the menu, and once more if it is asked to meanwhile. */
  read() {
    this.#isOld = true;
    return this.#reading ??= this.#read().finally(() => this.#reading = undefined);
  }

  async #read() {
    while (this.#isOld) {
      this.#isOld = false;
      try {
        const [before, found] = [this.menu, await ask("/menu")];
        // Then it is no late answer, and a lower version means that the store has lost changes.
        if (this.menu === before) this.menu = before && { ...before, version: found.version };
        this.take(found);
      } catch (error) {
        if (/** @type {Refused} */ (error).code !== "menu_not_found") throw error;
        this.take({ version: 0, dishes: [] });
      }
    }
  }

  /** Answers may arrive late. @param {Menu} menu */
  take(menu) {
    if (menu.version < (this.menu?.version ?? 0)) return;
    // A dish that has not changed stays the same object, so that its row is left alone.
    const known = new Map(
      this.menu?.currency === menu.currency ? this.menu?.dishes.map((dish) => [dish.id, dish]) : [],
    );
    const dishes = menu.dishes.map((dish) => {
      const old = known.get(dish.id);
      return old && JSON.stringify(old) === JSON.stringify(dish) ? old : dish;
    });
    this.menu = { ...menu, dishes };
    this.changed();
  }

  /**
   * Changes a dish. It is shown at once, and taken back if the server refuses.
   *
   * @param {string} id
   * @param {Change} change
   */
  async change(id, change) {
    const sent = { id, change };
    this.#sent.push(sent);
    this.changed();
    try {
      const { dish, version } = await this.#inTurn(() =>
        send(`/menu/dishes/${encodeURIComponent(id)}`, { method: "PATCH", body: change })
      );
      const menu = /** @type {Menu} */ (this.menu);
      if (version === menu.version + 1) {
        const dishes = menu.dishes.map((one) => one.id === id ? dish : one);
        this.menu = { ...menu, version, dishes };
      } else if (version > menu.version) await this.read();
    } finally {
      this.#sent.splice(this.#sent.indexOf(sent), 1);
      this.changed();
    }
  }

  /**
   * Changes the whole menu. If somebody else is faster, their menu is changed.
   *
   * @param {(dishes: Dish[]) => Dish[]} change
   */
  edit(change) {
    return this.#inTurn(() => this.#edit(change));
  }

  /** @param {(dishes: Dish[]) => Dish[]} change */
  async #edit(change) {
    for (let tries = 3;; tries--) {
      const { version, dishes } = /** @type {Menu} */ (this.menu);
      // The server keeps allergens that are left out.
      const changed = change(dishes).map((dish) => ({ ...dish, allergens: dish.allergens ?? [] }));
      try {
        return this.take(await send("/menu", { method: "PUT", body: { dishes: changed }, version, patience }));
      } catch (error) {
        if (/** @type {Refused} */ (error).code !== "version_mismatch" || tries === 0) throw error;
        await this.read();
      }
    }
  }

  /** @param {Replaced | undefined} replaced */
  keep(replaced) {
    this.replaced = replaced;
    readStorage(() => {
      sessionStorage.removeItem(replacedKey);
      if (replaced) sessionStorage.setItem(replacedKey, JSON.stringify(replaced));
    });
    this.changed();
  }
}

/** @param {Dish} dish @param {Change} change @returns {Dish} */
const changedDish = (dish, { sizes, ...change }) => ({
  ...dish,
  ...change,
  ...(sizes && { sizes: dish.sizes?.map((size) => ({ ...size, ...sizes.find(({ name }) => name === size.name) })) }),
});
