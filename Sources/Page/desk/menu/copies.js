/**
 * The same options on many dishes. Each dish has its own copy, so a form hands them on when it is saved.
 *
 * Here a dish's extras are a group without a name.
 *
 * @module
 */

import { folded } from "../../shared/dishes.js";
import { button, make, searchField } from "../../shared/dom.js";
import { sheet } from "../../shared/sheet.js";
import { money } from "../../shared/text.js";
import { words } from "../data/words.js";
import { labelled } from "./inputs.js";
import { nameKey, plainGroup } from "./merge.js";
import { sectionsOf } from "./sections/moves.js";

/** @import { Dish, OptionGroup } from "../../shared/dishes.js" */

/**
 * @typedef {object} Copy
 * @property {string} name The group's.
 * @property {string} before Its name when the form was opened, or when it was taken from another dish.
 * @property {(dish: Dish) => boolean} isFor
 * @property {boolean} [addsNothing] It only replaces what a dish has: these extras, or the group called `before`.
 */

/** How many groups are listed. The search finds the others. */
const mostListed = 30;

/** As guests read it. @param {{ min?: number, max?: number }} group @param {number} count Of its options. */
export function ruleOf({ min = 0, max = Infinity }, count) {
  const most = Math.min(max || Infinity, count);
  return !min && most === count ? words.optional : words.pick(min || 0, most);
}

/**
 * Asks which other dishes get a group.
 *
 * @param {Dish[]} others
 * @param {string} label
 * @param {OptionGroup} group As the form was opened.
 */
export function copyField(others, label, { name: before, options }) {
  const keys = new Set((before ? [before] : options.map(({ name }) => name)).map(nameKey));
  /** @param {Dish} dish */
  const hasIt = (dish) =>
    (before ? dish.optionGroups : dish.options)?.some(({ name }) => keys.has(nameKey(name))) ?? false;
  const count = others.filter(hasIt).length;
  const same = before ? words.dishesWithGroup(before, count) : words.dishesWithExtras(count);
  /** @type {({ text: string } & Partial<Copy>)[]} */
  const targets = [
    { text: words.noOtherDish },
    ...(count > 0 ? [{ text: same, isFor: hasIt, addsNothing: true }] : []),
    ...[...sectionsOf(others)].map(([name, { length }]) => ({
      text: words.dishesOfSection(name || words.noSection, length),
      isFor: (/** @type {Dish} */ { section = "" }) => section === name,
    })),
  ];
  const select = make("select", null, ...targets.map(({ text }) => make("option", null, text)));
  return {
    element: Object.assign(labelled(label, select), { hidden: others.length === 0 }),
    /** @param {string} name @returns {Copy | undefined} */
    read: (name) => {
      const { isFor, addsNothing } = targets[select.selectedIndex];
      return isFor && { name, before, isFor, addsNothing };
    },
  };
}

/**
 * Puts an entry in the place of those with one of these names, or else at the end.
 *
 * @template {{ name: string }} Entry
 * @param {Entry[]} entries
 * @param {Entry} entry
 * @param {string[]} names
 */
function withEntry(entries, entry, names) {
  const keys = names.map(nameKey);
  const isReplaced = (/** @type {Entry} */ { name }) => keys.includes(nameKey(name));
  const place = entries.findIndex(isReplaced);
  return entries.filter((one) => !isReplaced(one)).toSpliced(place < 0 ? entries.length : place, 0, entry);
}

/**
 * A group replaces the one of its name. Extras join those that the dish has.
 *
 * @param {Dish} dish
 * @param {Dish} source
 * @param {Copy[]} copies
 * @returns {Dish} The same object if no copy is for it.
 */
export const withCopies = (dish, source, copies) =>
  copies.filter(({ isFor }) => isFor(dish)).reduce((dish, { name, before, addsNothing }) => {
    const { options = [], optionGroups = [] } = dish;
    if (!name) {
      const known = new Set(options.map(({ name }) => nameKey(name)));
      const extras = (source.options ?? []).filter(({ name }) => !addsNothing || known.has(nameKey(name)));
      return {
        ...dish,
        options: extras.reduce((all, one) => withEntry(all, one, [one.name]), options),
      };
    }
    const group = source.optionGroups?.find((group) => group.name === name);
    const replaced = addsNothing ? [name, before] : [name];
    return group ? { ...dish, optionGroups: withEntry(optionGroups, group, replaced) } : dish;
  }, dish);

/**
 * Asks for a group of other dishes. Equal ones are listed once.
 *
 * @param {Dish[]} dishes
 * @param {string} [currency]
 * @returns {Promise<OptionGroup | undefined>}
 */
export function askGroup(dishes, currency = "INR") {
  const uses = dishes.flatMap(({ name, options = [], optionGroups = [] }) =>
    [...optionGroups, ...(options.length > 0 ? [{ name: "", options }] : [])].map((group) => ({ group, dish: name }))
  );
  const found = [...Map.groupBy(uses, ({ group }) => JSON.stringify(plainGroup(group))).values()].map((same) => {
    const [{ group }] = same;
    const [title, dishes] = [group.name || words.dishExtras, same.map(({ dish }) => dish)];
    const text = folded([title, ...group.options.map(({ name }) => name), ...dishes].join("\n"));
    return { group, title, dishes, text };
  }).sort((one, other) => other.dishes.length - one.dishes.length);

  return sheet(words.takeGroup, (close) => {
    const place = make("div.pick-list");
    const more = make("p.hint", { role: "status" });
    const show = () => {
      const wanted = folded(search.value.trim());
      const some = found.filter(({ text }) => text.includes(wanted));
      more.textContent = some.length > mostListed ? words.searchForMore : some.length > 0 ? "" : words.noSuchDish;
      place.replaceChildren(
        ...some.slice(0, mostListed).map(({ group, title, dishes }) => {
          const options = group.options.map(({ name, price }) => price ? `${name} +${money(price, currency)}` : name);
          const lines = [make("b", null, title), make("span", null, options.join(", "))];
          return button(
            [...lines, make("small", null, words.onDishes(dishes[0], dishes.length - 1))],
            () => close(group),
          );
        }),
      );
    };
    const search = searchField(words.searchMenu, show);
    show();
    return [search, place, more];
  });
}
