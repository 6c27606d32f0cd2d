/**
 * What the owner says about a menu's file, where it does not say it itself or was misunderstood.
 *
 * @module
 */

/** @import { Dish } from "../../../shared/dishes.js" */

/** @typedef {"veg" | "vegan" | "egg" | "non-veg" | "unmarked"} Mark */

/**
 * @typedef {object} Choices
 * @property {string[]} sheets None for those that have the menu.
 * @property {number} [headings] Their row; 0 if there is none.
 * @property {{ letter: string, role: string, size?: string }[]} columns
 * @property {Map<string, Mark>} sections
 * @property {Map<string, Mark>} dishes
 * @property {boolean} isRestVeg Whether dishes without a mark are vegetarian.
 * @property {Map<number, string[]>} sizes Names for sizes that have none, by their number.
 * @property {boolean} ignoresCurrency
 */

/** Changes the choices, and reads the file again. @typedef {(change: (choices: Choices) => void) => void} Choose */

/** @returns {Choices} */
export const noChoices = () => ({
  sheets: [],
  columns: [],
  sections: new Map(),
  dishes: new Map(),
  isRestVeg: false,
  sizes: new Map(),
  ignoresCurrency: false,
});

/** @param {Dish} dish @returns {Mark} */
export const markOf = ({ type, diet, unmarked }) => unmarked ? "unmarked" : diet ?? type;

/** Common proxies refuse an address of more than 8 KiB. */
export const longestQuery = 8000;

/** The parameters of the import. @param {Choices} choices */
export function queryOf({ sheets, headings, columns, sections, dishes, isRestVeg, sizes, ignoresCurrency }) {
  const values = {
    sheet: sheets,
    headings: headings === undefined ? [] : [headings],
    column: columns.map(({ letter, role, size }) => [letter, role, role === "price" && size].filter(Boolean).join(":")),
    section: [...sections].map((pair) => pair.join(":")),
    dish: [...dishes].map((pair) => pair.join(":")),
    unmarked: isRestVeg ? ["veg"] : [],
    sizes: [...sizes.values()].map((names) => names.join(",")),
    ignore_currency: ignoresCurrency ? [true] : [],
  };
  // `URLSearchParams` writes a blank as a plus sign, which the server takes for one.
  return Object.entries(values).flatMap(([name, list]) => list.map((value) => `&${name}=${encodeURIComponent(value)}`))
    .join("");
}
