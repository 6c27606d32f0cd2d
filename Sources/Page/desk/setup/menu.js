import { words } from "../data/words.js";
import { MenuView } from "../menu/menu.js";

/** @import { Desk, Step } from "./step.js" */

/** The menu's own view. Without dishes it offers a file, or a first dish. @param {Desk} desk @returns {Step} */
export function menu({ checklist }) {
  // Whoever types a menu adds dishes again and again.
  return Object.assign(new MenuView(true, { showsAdd: true }), {
    finish: async () => {
      await checklist.read();
      return checklist.stateOf("menu") === "done" || words.setup.needsMenu;
    },
  });
}
