import { say } from "../../../shared/sheet.js";
import { said } from "../../data/dishes.js";
import { sectionsOf } from "./moves.js";

/**
 * @import { Dish } from "../../../shared/dishes.js"
 * @import { Dishes } from "../../data/dishes.js"
 */

/** The menu while it is put in order. A change is shown at once; those made during one request share the next. */
export class Draft {
  /** @type {((dishes: Dish[]) => Dish[])[]} */
  #waiting = [];
  /** @type {Promise<boolean> | undefined} */
  #saving;
  /** The server knows no section without dishes, so these last only as long as the draft. @type {Set<string>} */
  added = new Set();
  /** @type {Set<() => void>} */
  watchers = new Set();

  /** @param {Dishes} dishes */
  constructor(dishes) {
    this.dishes = dishes;
    this.all = dishes.all;
  }

  /** Empty sections are last. */
  get sections() {
    const sections = sectionsOf(this.all);
    for (const name of this.added) if (!sections.has(name)) sections.set(name, []);
    return sections;
  }

  /** Takes the menu as it is now, unless changes are under way. */
  refresh() {
    if (!this.#saving) this.all = this.dishes.all;
    for (const watcher of this.watchers) watcher();
  }

  /**
   * @param {(dishes: Dish[]) => Dish[]} change Called again with the stored menu.
   * @returns {Promise<boolean>} Whether it was saved. If not, people have been told why.
   */
  change(change) {
    this.all = change(this.all);
    this.#waiting.push(change);
    this.#saving ??= this.#save();
    this.refresh();
    return this.#saving;
  }

  async #save() {
    try {
      while (this.#waiting.length > 0) {
        const changes = this.#waiting.splice(0);
        await this.dishes.edit((all) => changes.reduce((all, change) => change(all), all));
      }
      return true;
    } catch (error) {
      this.#waiting = [];
      say(said(error));
      return false;
    } finally {
      this.#saving = undefined;
      this.refresh();
    }
  }
}
