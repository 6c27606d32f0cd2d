/**
 * Adds the texts that the menu does not need. Whatever the menu loads later, and shows such texts, awaits `addWords`.
 *
 * @module
 */

import after from "../words/en/after.js";
import menu from "../words/en/menu.js";
import order from "../words/en/order.js";
import { pending } from "./dom.js";
import { locale, words as known } from "./text.js";

/**
 * @import circles from "../words/en/circles.js"
 * @import conversation from "../words/en/conversation.js"
 * @import dictation from "../words/en/dictation.js"
 */

export const words = /** @type {typeof known & typeof circles & typeof conversation & typeof dictation} */ (known);

/** The languages that have a folder with the parts of `words/en/`. Another has all its texts in its one file. */
const inParts = ["hi"];

/** Such as `hi`. */
export const language = () => locale.split("-")[0];

/**
 * The English texts are there at once, and those of the reader's language when it has resolved.
 *
 * @param {{ circles?: typeof circles, conversation?: typeof conversation, dictation?: typeof dictation }} [more] Parts that few readers need.
 */
export async function addWords(more = {}) {
  const parts = { order, after, ...more };
  // The reader's language and a restaurant's own texts stay.
  Object.assign(words, Object.assign({ ...menu }, ...Object.values(parts), words));
  if (!inParts.includes(language())) return;
  // The language's own file is last, because a restaurant's copy of it may have texts of every part.
  const names = [...Object.keys(parts).map((part) => `${language()}/${part}`), language()];
  const files = await Promise.allSettled(names.map((name) => pending(import(`../words/${name}.js`))));
  // What cannot be loaded stays English, like any missing text.
  for (const file of files) if (file.status === "fulfilled") Object.assign(words, file.value.default);
}

// This file is loaded ahead of the tap that needs it. If the language is known by then, so are its parts.
addWords();
