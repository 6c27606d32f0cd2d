/**
 * Joins what a form has changed about a dish with what others have changed since the form was opened.
 *
 * Each side keeps what only it has changed, down to one option's price. What both have changed differently is a clash.
 *
 * @module
 */

/** @import { Dish, Option, OptionGroup } from "../../shared/dishes.js" */

/** What the form has. @typedef {Omit<Dish, "id" | "available">} Typed */

/** Equal for names that the server takes as one. Accents and vowel signs count. @param {string} name */
export const nameKey = (name) =>
  name.normalize("NFKC").toLowerCase().replace(/[‘’`]/g, "'").replace(/\p{Pd}/gu, "-").replace(/\s+/g, " ").trim();

/** @param {unknown} one @param {unknown} other */
export const isEqual = (one, other) => JSON.stringify(one) === JSON.stringify(other);

/** @param {Option & { aliases?: string[] }} option */
const plainOption = ({ name, price, available, aliases }) => ({
  name,
  price,
  available: available === false ? false : undefined,
  aliases,
});

/**
 * Without a `max` if guests may take any, so that this still holds with another option. The server stores a missing
 * `max` as the number of options.
 *
 * @param {OptionGroup} group
 */
export const plainGroup = ({ name, options, min = 0, max = options.length }) => ({
  name,
  min,
  max: min === 0 && max === options.length && max > 1 ? undefined : max,
  options: options.map(plainOption),
});

/** One spelling for each meaning. Fields that depend on each other are one. @param {Typed & { aliases?: string[] }} dish */
const plain = (dish) => ({
  name: dish.name,
  section: dish.section,
  description: dish.description,
  image: dish.image,
  kind: [dish.type, dish.diet, dish.unmarked],
  spicy: dish.spicy || undefined,
  allergens: dish.allergens,
  aliases: dish.aliases,
  prices: (dish.sizes?.length ? dish.sizes : [{ name: "", price: dish.price }]).map(plainOption),
  options: (dish.options ?? []).map(plainOption),
  optionGroups: (dish.optionGroups ?? []).map(plainGroup),
});

/** @typedef {keyof ReturnType<typeof plain>} Part */

/** @param {any} value */
const isNamedList = (value) => Array.isArray(value) && value.every((entry) => typeof entry?.name === "string");

/** @param {{ name: string }[]} list */
const namesOf = (list) => list.map(({ name }) => name);

/**
 * @param {any} before
 * @param {any} mine
 * @param {any} theirs
 * @param {() => void} clash
 * @returns {any} With my side of each clash.
 */
function merged(before, mine, theirs, clash) {
  if (isEqual(mine, before)) return theirs;
  if (isEqual(theirs, before) || isEqual(theirs, mine)) return mine;
  const sides = [before, mine, theirs];
  if (sides.every((side) => side?.constructor === Object)) {
    return Object.fromEntries(
      Object.keys(mine).map((key) => [key, merged(before[key], mine[key], theirs[key], clash)]),
    );
  }
  // Entries can be joined one by one, unless both have added, removed or moved some.
  const isUnmoved = (/** @type {any[]} */ side) => isEqual(namesOf(side), namesOf(before));
  if (!sides.every(isNamedList) || !isUnmoved(mine) && !isUnmoved(theirs)) {
    clash();
    return mine;
  }
  const byName = sides.map((side) => new Map(side.map((/** @type {Option} */ entry) => [entry.name, entry])));
  const names = new Set([...namesOf(isUnmoved(mine) ? theirs : mine), ...namesOf(before)]);
  return [...names].map((name) => merged(byName[0].get(name), byName[1].get(name), byName[2].get(name), clash))
    .filter(Boolean);
}

/**
 * @param {Dish} before As the form was opened.
 * @param {Typed} typed
 * @param {Dish} stored As it is now.
 * @returns {{ dish: Dish, clashes: Part[] }} The dish has the form's side of each clash.
 */
export function mergeDish(before, typed, stored) {
  const [old, mine, theirs] = [before, typed, stored].map(plain);
  /** @type {Set<Part>} */
  const clashes = new Set();
  const { kind: [type, diet, unmarked], prices, ...others } = Object.fromEntries(
    /** @type {Part[]} */ (Object.keys(mine)).map((part) => [
      part,
      merged(old[part], mine[part], theirs[part], () => clashes.add(part)),
    ]),
  );
  // One side may have a single price, and the other sizes.
  const single = prices.find((/** @type {Option} */ { name }) => !name);
  const price = single ? { price: single.price, sizes: undefined } : { price: prices[0].price, sizes: prices };
  return { dish: { ...stored, ...others, type, diet, unmarked, ...price }, clashes: [...clashes] };
}

/**
 * What a form's changes count from. A save without an answer may have been stored, and then they count from that.
 *
 * @param {Dish | undefined} opened None for a new dish.
 * @param {Typed[]} unanswered What the form had at each such save, the oldest first.
 * @param {Dish | undefined} stored
 * @returns {Dish | undefined}
 */
export function lastSaved(opened, unanswered, stored) {
  if (!stored) return opened;
  return unanswered.reduce((before, typed) => {
    const isStored = !before || isEqual(plain(mergeDish(before, typed, stored).dish), plain(stored));
    // Not the stored dish: the form does not show what others have changed, and would take it back.
    return isStored ? { id: stored.id, available: stored.available, ...typed } : before;
  }, opened);
}
