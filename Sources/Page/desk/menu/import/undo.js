/**
 * The way back to the menu that a file has replaced.
 *
 * @module
 */

import { button, icon, make } from "../../../shared/dom.js";
import { say } from "../../../shared/sheet.js";
import { names } from "../../../shared/text.js";
import { said } from "../../data/dishes.js";
import { words } from "../../data/words.js";
import { confirm } from "../../parts/confirm.js";

/**
 * @import { Dish } from "../../../shared/dishes.js"
 * @import { Dishes } from "../../data/dishes.js"
 */

/** Offers the previous menu until somebody decides. @param {HTMLElement} place @param {Dishes} dishes */
export function showReplaced(place, dishes) {
  const file = dishes.replaced?.file;
  place.hidden = file === undefined;
  if (place.dataset.file === file) return;
  if (file === undefined) {
    delete place.dataset.file;
    return place.replaceChildren();
  }
  place.dataset.file = file;
  place.replaceChildren(
    make("span", null, words.menuIsFrom(file)),
    button(words.putBack, () => putBack(dishes)),
    make(
      "button.round",
      { type: "button", "aria-label": words.keepNewMenu, onclick: () => dishes.keep(undefined) },
      icon("cross"),
    ),
  );
}

/** Everything but what was sold out since. @param {Dish | undefined} dish */
const lasting = (dish) => JSON.stringify({ ...dish, available: true });

/**
 * Puts the menu back that a file has replaced. What was sold out since then stays so.
 *
 * @param {Dishes} dishes
 */
async function putBack(dishes) {
  const { replaced } = dishes;
  if (!replaced) return;
  const then = new Map(replaced.after.map((dish) => [dish.id, dish]));
  try {
    await dishes.read();
    const now = dishes.menu?.dishes ?? [];
    const lost = now.filter((dish) => lasting(dish) !== lasting(then.get(dish.id))).map(({ name }) => name);
    if (lost.length > 0 && !await confirm(words.putBack, [words.losesChanges(names(lost))], words.putBack)) return;
    await dishes.edit((dishes) => {
      const now = new Map(dishes.map((dish) => [dish.id, dish.available]));
      return replaced.before.map((dish) => {
        const available = now.get(dish.id);
        return available === undefined || available === then.get(dish.id)?.available ? dish : { ...dish, available };
      });
    });
    dishes.keep(undefined);
    say(words.isBack);
  } catch (error) {
    say(said(error));
  }
}
