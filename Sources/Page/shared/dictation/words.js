/**
 * The page's texts with those of dictation, which are in no language's first load.
 *
 * @module
 */

import english from "../../words/en/dictation.js";
import hindi from "../../words/hi/dictation.js";
import "../all-words.js";
import { words as others } from "../text.js";

export const words = /** @type {typeof others & typeof english} */ (others);

/** Such as `hi`. */
export const language = () => document.documentElement.lang.split("-")[0];

/** Must be called when the page has its language. A restaurant's own texts stay. */
export const addWords = () => Object.assign(words, { ...english, ...language() === "hi" ? hindi : {}, ...words });
