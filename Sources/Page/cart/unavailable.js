import { folded } from "../shared/dishes.js";

/**
 * @import { Item } from "../client/stonepot.d.ts"
 * @import { Dish } from "../shared/dishes.js"
 * @import { Session } from "../shared/session.js"
 */

/**
 * An item that cannot be ordered any more.
 *
 * @typedef {object} Unavailable
 * @property {Item} item
 * @property {string} name The dish, and the size or option that is the reason.
 * @property {{ dish: Dish, part: string }} [rest] Set if the dish is still available with another choice.
 */

/** @type {WeakMap<Dish[], Map<string, Dish>>} */
const indexes = new WeakMap();

/**
 * The items whose dish, size or option is sold out or gone. The room refuses to place them.
 *
 * @param {Session} session
 * @returns {Unavailable[]}
 */
export function unavailable({ restaurant, room }) {
  if (restaurant.isSample) return [];
  const { dishes } = restaurant.menu;
  const byName = indexes.get(dishes) ?? new Map(dishes.map((dish) => [dish.name, dish]));
  indexes.set(dishes, byName);
  return (room.order?.items ?? []).flatMap((item) => {
    const dish = byName.get(item.dishName) ?? dishes.find(({ name }) => isSame(name, item.dishName));
    if (!dish?.available) return [{ item, name: item.dishName }];
    const part = missingPart(dish, item);
    return part ? [{ item, name: `${item.dishName} (${part})`, rest: { dish, part } }] : [];
  });
}

/** @param {string} one @param {string} other */
const isSame = (one, other) => one === other || folded(one) === folded(other);

/**
 * @param {Dish} dish
 * @param {Item} item
 */
function missingPart({ sizes = [], options = [], optionGroups = [] }, item) {
  const { size, notedOptions = [] } = item;
  if (size && !sizes.some(({ name }) => isSame(name, size))) return size;
  const groups = [{ name: "", options }, ...optionGroups];
  /** @type {NonNullable<Item["options"]>} */
  const wanted = [...item.options ?? [], ...notedOptions.map((name) => ({ name }))];
  return wanted.find(({ group, name }) =>
    !groups.some((one) =>
      (!group || isSame(one.name, group)) &&
      one.options.some((option) => isSame(option.name, name) && option.available !== false)
    )
  )?.name;
}
