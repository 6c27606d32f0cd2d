/**
 * Changes of a menu's order. A section is the dishes that name it, and stands where its first dish does.
 *
 * Each change names dishes and sections, not places, so it also fits a menu that somebody else has changed meanwhile.
 *
 * @module
 */

/** @import { Dish } from "../../../shared/dishes.js" */

/** @typedef {"top" | "up" | "down" | "bottom"} Way */

/** The empty name is for dishes without a section. @param {Dish[]} dishes */
export const sectionsOf = (dishes) => Map.groupBy(dishes, ({ section }) => section ?? "");

/**
 * @template Entry
 * @param {Entry[]} entries
 * @param {(entry: Entry) => boolean} isChosen
 * @param {Way} way
 * @returns {Entry[]}
 */
function moved(entries, isChosen, way) {
  if (way === "down" || way === "bottom") {
    return moved(entries.toReversed(), isChosen, way === "down" ? "up" : "top").reverse();
  }
  if (way === "top") return [...entries.filter(isChosen), ...entries.filter((entry) => !isChosen(entry))];
  const result = [...entries];
  for (let place = 1; place < result.length; place++) {
    const [above, entry] = [result[place - 1], result[place]];
    if (isChosen(entry) && !isChosen(above)) [result[place - 1], result[place]] = [entry, above];
  }
  return result;
}

/** @param {Dish[]} dishes @param {Set<string>} names @param {Way} way */
export const withSectionsMoved = (dishes, names, way) =>
  moved([...sectionsOf(dishes)], ([name]) => names.has(name), way).flatMap(([, some]) => some);

/** Within their sections. @param {Dish[]} dishes @param {Set<string>} ids @param {Way} way */
export const withDishesMoved = (dishes, ids, way) =>
  [...sectionsOf(dishes).values()].flatMap((some) => moved(some, ({ id }) => ids.has(id), way));

/**
 * Puts dishes at the end of a section. A new section is the last one.
 *
 * @param {Dish[]} dishes
 * @param {Dish[]} some They replace those with their ids.
 * @param {string} name
 */
export function withDishesIn(dishes, some, name) {
  const ids = new Set(some.map(({ id }) => id));
  const sections = new Map(
    [...sectionsOf(dishes)].map(([name, all]) => [name, all.filter(({ id }) => !ids.has(id))]),
  );
  sections.set(name, [...sections.get(name) ?? [], ...some.map((dish) => ({ ...dish, section: name || undefined }))]);
  return [...sections.values()].flat();
}

/** @param {Dish[]} dishes @param {string} before @param {string} after */
export const withSectionRenamed = (dishes, before, after) =>
  dishes.map((dish) => (dish.section ?? "") === before ? { ...dish, section: after } : dish);

/**
 * Puts removed dishes back, unless they are there.
 *
 * @param {Dish[]} dishes
 * @param {Dish[]} some
 * @param {number} place Where the first one was.
 */
export function withDishesBack(dishes, some, place) {
  const ids = new Set(dishes.map(({ id }) => id));
  return dishes.toSpliced(place, 0, ...some.filter(({ id }) => !ids.has(id)));
}
