/**
 * The page's texts with those of conversations, which are in no language's first load.
 *
 * @module
 */

import { words as others } from "../shared/text.js";
import english from "../words/en/conversation.js";
import hindi from "../words/hi/conversation.js";

const isHindi = document.documentElement.lang.split("-")[0] === "hi";

/** A restaurant's own texts stay. */
export const words = /** @type {typeof others & typeof english} */ (
  Object.assign(others, { ...english, ...isHindi ? hindi : {}, ...others })
);
