/**
 * The page's texts in English are in `en/`. A file that replaces this one, or that of another language, has the texts that
 * differ, by the same names.
 *
 * @module
 */

/**
 * @import after from "./en/after.js"
 * @import menu from "./en/menu.js"
 * @import order from "./en/order.js"
 */

/** @typedef {typeof menu & typeof order & typeof after} Words */

export { default } from "./en/menu.js";
