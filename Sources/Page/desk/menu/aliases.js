/**
 * What else people call a dish, a size or an option. Orders that are said or typed, and the search, understand it.
 *
 * @module
 */

import { make } from "../../shared/dom.js";
import { words } from "../data/words.js";

/** @import { Dish, Option } from "../../shared/dishes.js" */

/** Only the desk gets aliases with the menu. @typedef {{ name: string, aliases?: string[] }} Aliased */

/** The server's limits. */
const [most, longest] = [50, 120];

/**
 * @param {Aliased | undefined} thing
 * @param {string} [label]
 */
export function aliasesField(thing, label = words.alsoCalled) {
  const before = thing?.aliases?.join(", ") ?? "";
  const list = () => input.value.split(",").map((alias) => alias.trim()).filter(Boolean);
  const check = () => {
    const isTooMuch = list().length > most || list().some((alias) => [...alias].length > longest);
    input.setCustomValidity(isTooMuch ? words.tooManyAliases(most, longest) : "");
  };
  /** @type {HTMLInputElement} */
  const input = make("input", { value: before, autocomplete: "off", autocapitalize: "off", oninput: check });
  return {
    input,
    element: make("label.aliases", null, make("span", null, label), input),
    /** Undefined for none, as the server leaves them out. */
    read: () => input.value === before ? thing?.aliases : list().length > 0 ? list() : undefined,
  };
}

/** A field for each option of a dish, folded away. @param {Dish | undefined} dish */
export function optionAliases(dish) {
  const { options, optionGroups } = dish ?? {};
  const fields = new Map([
    ...(options ?? []).map((option) => /** @type {const} */ ([option, aliasesField(option, option.name)])),
    ...(optionGroups ?? []).flatMap(({ name, options }) =>
      options.map((option) => /** @type {const} */ ([option, aliasesField(option, `${name}: ${option.name}`)]))
    ),
  ]);
  const element = make(
    "details.option-aliases",
    { hidden: fields.size === 0 },
    make("summary", null, words.optionAliases),
    ...[...fields.values()].map((field) => field.element),
  );
  // A browser cannot point at a wrong field that is folded away.
  element.addEventListener("invalid", () => element.setAttribute("open", ""), true);
  /** @param {Option} option */
  const typed = (option) => ({ ...option, aliases: fields.get(option)?.read() });
  return {
    element,
    /** @returns {Pick<Dish, "options" | "optionGroups">} */
    read: () => ({
      options: options?.map(typed),
      optionGroups: optionGroups?.map((group) => ({ ...group, options: group.options.map(typed) })),
    }),
  };
}
