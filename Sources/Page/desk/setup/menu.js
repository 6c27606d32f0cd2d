import { words } from "../data/words.js";
import { open } from "../menu/menu.js";

/** @import { Desk, Step } from "./step.js" */

/** The menu's own view. Without dishes it offers a file, or a first dish. @param {Desk} desk @returns {Step} */
export function menu({ member, checklist }) {
  const view = open(member);
  return Object.assign(view, {
    finish: async () => {
      await checklist.read();
      return checklist.stateOf("menu") === "done" || words.setup.needsMenu;
    },
  });
}
