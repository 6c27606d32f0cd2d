/**
 * The page's texts in English are in `en/`. A file that replaces this one, or that of another language, has the texts that
 * differ, by the same names.
 *
 * @typedef {typeof import("./en/menu.js").default & typeof import("./en/order.js").default
 *   & typeof import("./en/after.js").default} Words
 */

export { default } from "./en/menu.js";
