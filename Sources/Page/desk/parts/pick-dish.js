import { askChoice } from "../../shared/choose-dish.js";
import { allergenLine, dietMark, folded, hasChoices } from "../../shared/dishes.js";
import { list, make, searchField } from "../../shared/dom.js";
import { reason } from "../../shared/http.js";
import { ofRestaurant, WiderSearch } from "../../shared/search.js";
import { say, sheet } from "../../shared/sheet.js";
import { money } from "../../shared/text.js";
import { ask, restaurant } from "../data/api.js";
import { words } from "../data/words.js";

/** @import { Choice, Dish } from "../../shared/dishes.js" */

/** @typedef {{ currency: string, dishes: Dish[] }} Menu */

/** Says why if it cannot be read. @returns {Promise<Menu | undefined>} */
export const readMenu = () => ask("/menu").catch((error) => void say(reason(error)));

/**
 * The menu's dishes, with a search.
 *
 * @param {Menu} menu
 * @param {(dish: Dish) => unknown} pick
 */
export function dishList({ currency, dishes }, pick) {
  const found = make("ul");
  const nothing = make("p.hint", { role: "status" });
  const search = searchField(words.searchMenu, () => {
    wider.look(search.value);
    look();
  });
  const wider = new WiderSearch(ofRestaurant(restaurant.tenant), () => look());
  /** @param {Dish} dish */
  const row = (dish) => {
    const least = Math.min(dish.price, ...(dish.sizes ?? []).map(({ price }) => price));
    return make(
      "li",
      null,
      make(
        "button",
        { type: "button", disabled: !dish.available, onclick: () => pick(dish) },
        dietMark(dish),
        make("span", null, dish.name),
        make("span", null, dish.available ? money(least, currency) : words.soldOut),
        allergenLine(dish),
      ),
    );
  };
  const look = () => {
    const text = folded(search.value.trim());
    const some = dishes.filter((dish) =>
      wider.ids.has(dish.id) || folded(`${dish.name} ${dish.section ?? ""}`).includes(text)
    );
    nothing.textContent = some.length > 0 ? "" : words.noSuchDish;
    list(found, some, (dish) => dish.id, row, () => {});
  };
  look();
  return make("div.pick", null, search, nothing, found);
}

/**
 * Asks only if the dish has sizes or options.
 *
 * @param {Menu} menu
 * @param {Dish} dish
 * @param {Choice} choice What it is otherwise.
 */
export const quickChoice = async (menu, dish, choice) =>
  hasChoices(dish) ? await askChoice(menu, dish, choice) : choice;

/**
 * Lets staff add dishes of the menu, as many as they like.
 *
 * @param {string} title
 * @param {(dish: Dish, choice: Choice) => unknown} add
 */
export async function pick(title, add) {
  const menu = await readMenu();
  if (!menu) return;
  await sheet(title, () => [
    dishList(menu, async (dish) => {
      const choice = await askChoice(menu, dish);
      if (choice) await add(dish, choice);
    }),
  ]);
}
