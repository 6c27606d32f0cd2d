/**
 * What was understood of a menu's file, beside the present menu.
 *
 * @module
 */

import { kindOf } from "../../../shared/dishes.js";
import { make } from "../../../shared/dom.js";
import { money } from "../../../shared/text.js";
import { sentence } from "../../data/dishes.js";
import { words } from "../../data/words.js";

/** @import { Dish } from "../../../shared/dishes.js" */

/**
 * @import * as API from "../../../client/api.d.ts"
 * @typedef {API.MenuImport["table"]["columns"][number]} Column
 * @typedef {API.MenuImport["warnings"][number]} Warning
 * @typedef {API.MenuImport} Understood
 */

/** @param {Dish} dish @param {string} currency */
export const pricesOf = ({ price, sizes = [] }, currency) =>
  sizes.length > 0
    ? sizes.map(({ name, price }) => `${name} ${money(price, currency)}`).join(", ")
    : money(price, currency);

/**
 * What is different about a dish, the price first.
 *
 * @param {Dish} before
 * @param {Dish} after
 * @param {string} currency
 */
function differences(before, after, currency) {
  const pairs = [
    [pricesOf(before, currency), pricesOf(after, currency)],
    [before.name, after.name],
    [before, after].map(({ allergens }) => `${words.allergens}: ${allergens?.join(", ") ?? "–"}`),
    [words[kindOf(before)], words[kindOf(after)]],
    [before.section ?? words.noSection, after.section ?? words.noSection],
    [before.available ? words.available : words.soldOut, after.available ? words.available : words.soldOut],
  ];
  const changes = pairs.filter(([old, now]) => old !== now).map(([old, now]) => `${old} → ${now}`);
  if (before.description !== after.description) changes.push(after.description ?? words.losesDescription);
  return changes.length > 0 ? changes : [words.otherDetails];
}

/** Where in the file something stands. @param {{ sheet?: string, row?: number }} place */
export const placeOf = ({ sheet, row }) => [sheet, words.rowNumber(row ?? 0)].filter(Boolean).join(", ");

/**
 * A part of the preview, which can be closed.
 *
 * @param {string} key
 * @param {string} title
 * @param {number | undefined} count
 * @param {boolean} isOpen
 * @param {...(Node | false)} content
 */
export const fold = (key, title, count, isOpen, ...content) =>
  make(
    "details",
    { open: isOpen, "data-key": key },
    make("summary", null, title, count && make("span.count", null, count)),
    ...content,
  );

/**
 * A part of the comparison.
 *
 * @param {string} title
 * @param {[name: string, ...about: string[]][]} rows
 * @param {boolean} isOpen
 */
const part = (title, rows, isOpen) =>
  rows.length > 0 && fold(
    title,
    title,
    rows.length,
    isOpen,
    make(
      "ul",
      null,
      ...rows.map(([name, ...about]) =>
        make("li", null, make("b", null, name), ...about.map((text) => make("small", null, text)))
      ),
    ),
  );

/** More rows than this are shown on demand. */
export const few = 12;

/**
 * @param {Understood} understood
 * @param {Dish[]} before
 */
export function comparison({ dishes, added, changed, removed, leftOut, currency }, before) {
  const old = new Map(before.map((dish) => [dish.id, dish]));
  const isNew = new Set(added);
  const isChanged = new Set(changed);
  const isSame = added.length + changed.length + removed.length === 0;
  return [
    dishes.length > 0 && isSame && make("p", null, words.sameMenu),
    part(
      words.goneDishes,
      dishes.length > 0 ? removed.map((name) => [name]) : [],
      removed.length <= few,
    ),
    part(
      words.changedDishes,
      dishes.filter(({ name }) => isChanged.has(name)).map((dish) => [
        dish.name,
        ...differences(/** @type {Dish} */ (old.get(dish.id)), dish, currency),
      ]),
      changed.length <= few,
    ),
    part(
      words.newDishes,
      // Of a first menu, all are.
      dishes.filter(({ name }) => before.length > 0 && isNew.has(name)).map((
        dish,
      ) => [dish.name, pricesOf(dish, currency)]),
      added.length <= few,
    ),
    part(
      words.leftOutRows,
      leftOut.map((row) => [row.name, `${placeOf(row)}: ${sentence(row.reason)}`]),
      true,
    ),
  ];
}
