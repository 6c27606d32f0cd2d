import { button, icon } from "../../shared/dom.js";
import { attempt } from "../../shared/sheet.js";
import { Dishes } from "../data/dishes.js";
import { words } from "../data/words.js";
import { editDish } from "../menu/dish-form.js";
import { open } from "../menu/menu.js";

/** @import { Desk, Step } from "./step.js" */

/** The menu's own view. Without dishes it offers a file, or a first dish. @param {Desk} desk @returns {Step} */
export function menu({ member, checklist }) {
  const view = open(member);
  const dishes = new Dishes(() => view.gap?.());
  // The view keeps this behind its dots, but whoever types a menu needs it again and again.
  const add = button([icon("plus"), words.addDish], () =>
    attempt(async () => {
      await dishes.read();
      await editDish(dishes);
    }), "another");
  view.element.querySelector(".sections")?.before(add);
  return Object.assign(view, {
    finish: async () => {
      await checklist.read();
      return checklist.stateOf("menu") === "done" || words.setup.needsMenu;
    },
  });
}
