/**
 * A dish with everything that can be typed about it.
 *
 * @module
 */

import { randomName } from "../../client/stonepot.js";
import { dietMark, folded, kindOf } from "../../shared/dishes.js";
import { button, make } from "../../shared/dom.js";
import { say, sheet } from "../../shared/sheet.js";
import { said } from "../data/dishes.js";
import { words } from "../data/words.js";
import { confirm } from "../parts/confirm.js";
import { sendForm } from "../parts/form.js";
import { aliasesField, optionAliases } from "./aliases.js";
import { sizesField } from "./sizes.js";

/**
 * @import { Dish } from "../../shared/dishes.js"
 * @import { Dishes } from "../data/dishes.js"
 */

/** @typedef {Exclude<keyof Dish, "id" | "available" | "image" | "spicy">} Typed */

/** @type {Record<"veg" | "vegan" | "egg" | "nonVeg" | "unmarked", Pick<Dish, "type" | "diet" | "unmarked">>} */
const kinds = {
  veg: { type: "veg", diet: undefined, unmarked: undefined },
  vegan: { type: "veg", diet: "vegan", unmarked: undefined },
  egg: { type: "non-veg", diet: "egg", unmarked: undefined },
  nonVeg: { type: "non-veg", diet: undefined, unmarked: undefined },
  unmarked: { type: "non-veg", diet: undefined, unmarked: true },
};
const kindNames = /** @type {(keyof typeof kinds)[]} */ (Object.keys(kinds));

/**
 * @param {Dishes} dishes
 * @param {Dish | undefined} dish None for a new one.
 * @param {() => void} close
 * @returns {HTMLFormElement}
 */
export function dishForm(dishes, dish, close) {
  const known = dishes.menu?.dishes ?? [];
  const sections = [...new Set(known.map(({ section }) => section).filter((section) => section !== undefined))];
  const options = make(
    "datalist",
    { id: `sections-${randomName()}` },
    ...sections.map((value) => make("option", { value })),
  );
  const name = make("input", { required: true, autocomplete: "off", maxLength: 120, value: dish?.name ?? "" });
  const section = make("input", { autocomplete: "off", maxLength: 120, value: dish?.section ?? "", list: options.id });
  const description = make("textarea", { rows: 2, value: dish?.description ?? "" });
  const present = dish && kindOf(dish);
  const radios = kindNames.map((value) =>
    make("input", { type: "radio", name: "kind", value, required: true, checked: value === present })
  );
  const prices = sizesField(dish, dishes.menu?.currency);
  const aliases = aliasesField(dish);
  const ofOptions = optionAliases(dish);
  const aliasesHint = make("p.hint", { id: `aliases-${randomName()}` }, words.aliasesHint);
  aliases.input.setAttribute("aria-describedby", aliasesHint.id);

  /** Names must differ, however they are written. */
  const checkName = () => {
    const isTaken = dishes.menu?.dishes.some((other) => other.id !== dish?.id && isSame(other.name, name.value));
    name.setCustomValidity(isTaken ? words.nameIsTaken : "");
  };
  name.addEventListener("input", checkName);

  const send = async () => {
    const typed = {
      name: name.value.trim(),
      section: sections.find((one) => isSame(one, section.value)) ?? (section.value.trim() || undefined),
      description: description.value.trim() || undefined,
      ...kinds[/** @type {keyof typeof kinds} */ (radios.find(({ checked }) => checked).value)],
      ...prices.read(),
      aliases: aliases.read(),
      ...ofOptions.read(),
    };
    await dishes.edit((all) => dish ? withChanges(all, dish, typed) : withNew(all, typed));
    close();
    say(dish ? words.saved : words.dishAdded(typed.name));
  };

  const content = [
    make("label", null, make("span", null, words.name), name),
    make("label", null, make("span", null, words.section), section),
    options,
    make(
      "fieldset.kinds",
      null,
      make("legend", null, words.kind),
      ...radios.map((radio, index) =>
        make("label.option", null, radio, kindMark(kindNames[index]), make("span", null, words[kindNames[index]]))
      ),
    ),
    prices.element,
    make("label", null, make("span", null, words.description), description),
    make("div", null, aliases.element, aliasesHint),
    ofOptions.element,
  ];
  return sendForm(
    "form.dish-form",
    content,
    dish ? words.save : words.addDish,
    send,
    (error) => error instanceof Gone ? words.dishIsGone : said(error),
  );
}

/** The text beside it says the same. @param {keyof typeof kinds} kind */
function kindMark(kind) {
  const mark = dietMark(kinds[kind]);
  mark.removeAttribute("role");
  mark.removeAttribute("aria-label");
  return mark;
}

/** @param {string} one @param {string} other */
const isSame = (one, other) => folded(one).trim() === folded(other).trim();

/** Somebody else has removed the dish. */
class Gone extends Error {}

/**
 * Only what was changed here, so that somebody else's change of the same dish stays.
 *
 * @param {Dish[]} all
 * @param {Dish} before
 * @param {Pick<Dish, Typed>} typed
 */
function withChanges(all, before, typed) {
  if (!all.some(({ id }) => id === before.id)) throw new Gone();
  const changes = Object.fromEntries(
    Object.entries(typed).filter(([name, value]) =>
      JSON.stringify(value) !== JSON.stringify(before[/** @type {Typed} */ (name)])
    ),
  );
  return all.map((dish) => dish.id === before.id ? { ...dish, ...changes } : dish);
}

/** At the end of its section. @param {Dish[]} all @param {Pick<Dish, Typed>} typed */
function withNew(all, typed) {
  const last = all.findLastIndex(({ section }) => section === typed.section);
  return all.toSpliced(last < 0 ? all.length : last + 1, 0, { id: randomName(), available: true, ...typed });
}

/** @param {Dishes} dishes @param {Dish} [dish] None for a new one. */
export const editDish = (dishes, dish) =>
  sheet(dish?.name ?? words.addDish, (close) => [
    dishForm(dishes, dish, close),
    dish && button(words.removeDish, async () => await remove(dishes, dish) && close(), "danger"),
  ]);

/** @param {Dishes} dishes @param {Dish} dish */
async function remove(dishes, dish) {
  if (!await confirm(`${words.removeDish}: ${dish.name}`, [words.sureToRemoveDish], words.remove)) return false;
  let place = 0;
  /** @type {Dish | undefined} */
  let removed;
  try {
    await dishes.edit((all) => {
      place = all.findIndex(({ id }) => id === dish.id);
      removed = all[place];
      return all.filter(({ id }) => id !== dish.id);
    });
  } catch (error) {
    say(said(error));
    return false;
  }
  const back = removed;
  say(
    words.dishRemoved(dish.name),
    back && {
      label: words.undo,
      act: () => dishes.edit((all) => all.toSpliced(place, 0, back)).catch((error) => say(said(error))),
    },
  );
  return true;
}
