/**
 * The desk's texts in the reader's language.
 *
 * @module
 */

import { addWords, language } from "../../shared/all-words.js";
import { speak, words as pageWords } from "../../shared/text.js";
import dictation from "../../words/en/dictation.js";
import own from "../words/en.js";
import builtIn from "../words/en/all.js";

/**
 * A file of an earlier release lacks newer texts, also within a group of texts.
 *
 * @param {typeof builtIn} texts
 * @param {Record<string, any>} others Those that replace some of them.
 */
function replaced(texts, others) {
  /** @type {Record<string, any>} */
  const all = { ...texts };
  for (const [name, text] of Object.entries(others)) {
    all[name] = text?.constructor === Object ? { ...all[name], ...text } : text;
  }
  return /** @type {typeof builtIn} */ (all);
}

const en = replaced(builtIn, own);

/** Also the order page's texts, unless the desk has its own. */
export const words = { ...pageWords, ...en };

/** Uses the requested language, or the browser's. @param {string} [country] The restaurant's. */
export async function speakDesk(country) {
  await speak(new URLSearchParams(location.search).get("lang"), { country, isDesk: true });
  const translating = language() === "en" ? undefined : import(`../words/${language()}.js`);
  const [translated] = await Promise.all([translating, addWords({ dictation })]);
  if (translated) Object.assign(words, pageWords, replaced(en, translated.default));
}
