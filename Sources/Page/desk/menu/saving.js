/**
 * Puts what a form has into the menu.
 *
 * @module
 */

import { Refused } from "../../shared/http.js";
import { names } from "../../shared/text.js";
import { words } from "../data/words.js";
import { withCopies } from "./copies.js";
import { limits } from "./inputs.js";
import { isEqual, lastSaved, mergeDish, nameKey, plainGroup } from "./merge.js";
import { withDishesIn } from "./sections/moves.js";

/**
 * @import { Dish } from "../../shared/dishes.js"
 * @import { Copy } from "./copies.js"
 * @import { Part, Typed } from "./merge.js"
 */

/** Why a form was not saved. The message is for people. */
export class Unsaved extends Error {
  /** @param {string} message @param {{ field?: string, theirs?: Dish }} [cause] `theirs`: the dish that clashes. */
  constructor(message, { field, theirs } = {}) {
    super(message);
    this.field = field;
    this.theirs = theirs;
  }
}

/** @param {Part} part */
const labelOf = (part) =>
  ({
    ...words,
    image: words.dishPicture,
    aliases: words.alsoCalled,
    prices: words.price,
    options: words.dishExtras,
  })[part];

/**
 * @param {Dish[]} all
 * @param {object} form
 * @param {string} form.id
 * @param {Dish} [form.opened] As the form was opened. None for a new dish.
 * @param {Typed} form.typed
 * @param {Typed[]} form.unanswered What it had at saves that may have been stored.
 * @param {Copy[]} form.copies
 * @param {Dish} [form.overruled] Somebody else's version that people have been told of.
 * @returns {{ dishes: Dish[], place: number, copied: { before: Dish, after: Dish }[] }}
 * @throws {Unsaved | Refused}
 */
export function withForm(all, { id, opened, typed, unanswered, copies, overruled }) {
  const stored = all.find((dish) => dish.id === id);
  const before = lastSaved(opened, unanswered, stored);
  if (before && !stored) throw new Refused({ code: "dish_not_found" });
  if (!before && all.length >= limits.dishes) throw new Unsaved(words.menuIsFull(limits.dishes));
  const { dish, clashes } = before && stored
    ? mergeDish(before, typed, stored)
    : { dish: { id, available: true, ...typed }, clashes: [] };
  if (clashes.length > 0 && !isEqual(stored, overruled)) {
    throw new Unsaved(words.dishClash(names(clashes.map(labelOf))), { theirs: stored });
  }
  const key = nameKey(dish.name);
  if (dish.name !== stored?.name && all.some((other) => other !== stored && nameKey(other.name) === key)) {
    throw new Unsaved(words.nameIsTaken, { field: "name" });
  }
  /** @type {{ before: Dish, after: Dish }[]} */
  const copied = [];
  let dishes = all.map((other) => {
    if (other === stored) return dish;
    const after = withCopies(other, dish, copies);
    if ((after.optionGroups?.length ?? 0) > limits.groups || (after.options?.length ?? 0) > limits.options) {
      throw new Unsaved(words.noRoomForCopy(other.name, limits.groups, limits.options));
    }
    if (after !== other) copied.push({ before: other, after });
    return after;
  });
  if (!stored || stored.section !== dish.section) dishes = withDishesIn(dishes, [dish], dish.section ?? "");
  return { dishes, place: dishes.findIndex((one) => one.id === id), copied };
}

/**
 * Takes copies back, except where somebody has changed a dish's options since.
 *
 * @param {Dish[]} all
 * @param {{ before: Dish, after: Dish }[]} copied
 */
export function withoutCopies(all, copied) {
  const byId = new Map(copied.map((change) => [change.before.id, change]));
  const choices = (/** @type {Dish} */ { options = [], optionGroups = [] }) =>
    [{ name: "", options }, ...optionGroups].map(plainGroup);
  return all.map((dish) => {
    const change = byId.get(dish.id);
    if (!change || !isEqual(choices(dish), choices(change.after))) return dish;
    return { ...dish, options: change.before.options, optionGroups: change.before.optionGroups };
  });
}
