/**
 * Adds the English texts that the menu does not need. Whatever is loaded later and shows such texts imports this.
 *
 * @module
 */

import after from "../words/en/after.js";
import menu from "../words/en/menu.js";
import order from "../words/en/order.js";
import { words } from "./text.js";

// The reader's language and a restaurant's own texts stay.
Object.assign(words, { ...menu, ...order, ...after, ...words });
