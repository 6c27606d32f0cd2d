import { chooseDish } from "../../shared/choose-dish.js";
import { dietMark, folded, itemOf } from "../../shared/dishes.js";
import { list, make, searchField } from "../../shared/dom.js";
import { reason } from "../../shared/http.js";
import { say, sheet } from "../../shared/sheet.js";
import { money } from "../../shared/text.js";
import { ask } from "../data/api.js";
import { words } from "../data/words.js";

/**
 * @import { Dish } from "../../shared/dishes.js"
 * @import { Shop } from "../../shared/restaurant.js"
 */

/**
 * Adds dishes of the menu for somebody, as many as they like.
 *
 * @param {string} name
 * @param {(item: ReturnType<typeof itemOf>) => Promise<boolean>} add Returns whether it was accepted.
 */
export async function pick(name, add) {
  /** @type {{ currency: string, dishes: Dish[] }} */
  let menu;
  try {
    menu = await ask("/menu");
  } catch (error) {
    return say(reason(error));
  }
  const { currency, dishes } = menu;
  const shop = /** @type {Shop} */ ({
    currency,
    add: async (dish, choice) => {
      if (await add(itemOf(dish, choice))) say(words.addedFor(dish.name, name));
    },
  });
  const found = make("ul");
  const nothing = make("p.hint", { role: "status" });
  const search = searchField(words.searchMenu, () => look());
  const look = () => {
    const text = folded(search.value.trim());
    const some = dishes.filter((dish) => folded(`${dish.name} ${dish.section ?? ""}`).includes(text));
    nothing.textContent = some.length > 0 ? "" : words.noSuchDish;
    list(found, some, (dish) => dish.id, (dish) => row(dish, shop), () => {});
  };
  look();
  await sheet(words.addDishFor(name), () => [make("div.pick", null, search, nothing, found)]);
}

/** @param {Dish} dish @param {Shop} shop */
const row = (dish, shop) => {
  const least = Math.min(dish.price, ...(dish.sizes ?? []).map(({ price }) => price));
  return make(
    "li",
    null,
    make(
      "button",
      { type: "button", disabled: !dish.available, onclick: () => chooseDish(shop, dish) },
      dietMark(dish),
      make("span", null, dish.name),
      make("span", null, dish.available ? money(least, shop.currency) : words.soldOut),
    ),
  );
};
