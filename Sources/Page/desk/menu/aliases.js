/**
 * What else people call a dish, a size or an option. Orders that are said or typed, and the search, understand it.
 *
 * @module
 */

import { make } from "../../shared/dom.js";
import { words } from "../data/words.js";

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
