/**
 * The desk's texts in the reader's language.
 *
 * @module
 */

import "../../shared/all-words.js";
import { speak, words as pageWords } from "../../shared/text.js";
import en from "../words/en.js";

/** Also the order page's texts, unless the desk has its own. */
export const words = { ...pageWords, ...en };

/** Uses the requested language, or the browser's. */
export async function speakDesk() {
  await speak(new URLSearchParams(location.search).get("lang"));
  const language = document.documentElement.lang.split("-")[0];
  if (language !== "en") Object.assign(words, pageWords, en, (await import(`../words/${language}.js`)).default);
}
