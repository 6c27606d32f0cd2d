/**
 * What else people call a dish, a size or an option. Orders that are said or typed, and the search, understand it.
 *
 * @module
 */

import { make } from "../../shared/dom.js";
import { words } from "../data/words.js";

/** Only the desk gets aliases with the menu. @typedef {{ name: string, aliases?: string[] }} Aliased */

/** The server's limit for an entry. */
const longest = 120;

/**
 * @param {Aliased | undefined} thing
 * @param {string} [label]
 */
export const aliasesField = (thing, label = words.alsoCalled) => listField(thing?.aliases, label, 50);

/**
 * Entries that commas separate.
 *
 * @param {string[] | undefined} entries
 * @param {string} label
 * @param {number} most
 */
export function listField(entries, label, most) {
  const before = entries?.join(", ") ?? "";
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
    read: () => input.value === before ? entries : list().length > 0 ? list() : undefined,
  };
}
