/**
 * What the fields of a dish are made of. They know the server's limits, so that messages stand at the field, in the
 * reader's language.
 *
 * @module
 */

import { minorDigits } from "../../client/money.js";
import { icon, make } from "../../shared/dom.js";
import { fieldText, typedNumber } from "../../shared/number.js";
import { numberFormat } from "../../shared/region.js";
import { words } from "../data/words.js";
import { changed } from "../parts/fields.js";
import { isUnclear, symbol, typed } from "../parts/price-field.js";
import { nameKey } from "./merge.js";

export const limits = { dishes: 2000, sizes: 20, groups: 20, options: 50, name: 120, description: 500, price: 1e7 };

/** @param {string} text @param {HTMLElement} input @returns {HTMLElement} */
export const labelled = (text, input) => make("label", null, make("span", null, text), input);

/** @param {string} [value] @returns {HTMLInputElement} */
export const nameInput = (value = "") =>
  make("input", { value, required: true, autocomplete: "off", maxLength: limits.name, pattern: ".*\\S.*" });

/** @param {string} text @param {string} [currency] */
export const withSymbol = (text, currency) => currency ? `${text} (${symbol(currency)})` : text;

/** @param {number | undefined} amount @param {string} [currency] @returns {HTMLInputElement} */
export function priceInput(amount, currency) {
  const trouble = () => {
    const number = input.value.trim() ? typedNumber(input.value) : 0;
    if (!(number >= 0)) return words.noNumber;
    if (isUnclear(input.value, currency)) return words.unclearPrice(input.value.trim());
    if (number > limits.price) return words.priceTooHigh(numberFormat().format(limits.price));
    const digits = currency ? minorDigits(currency) : 3;
    return Number(number.toFixed(digits)) === number ? "" : words.tooManyDecimals(digits);
  };
  /** @type {HTMLInputElement} */
  const input = make("input", {
    inputMode: "decimal",
    autocomplete: "off",
    value: amount === undefined ? "" : currency ? typed(amount, currency) : fieldText(amount),
    oninput: () => input.setCustomValidity(trouble()),
  });
  return input;
}

/** Marks each name that an earlier input has, and unmarks the others. @param {HTMLInputElement[]} inputs @param {string} text */
export function requireDifferent(inputs, text) {
  const seen = new Set();
  for (const input of inputs) {
    const key = nameKey(input.value);
    input.setCustomValidity(key && seen.has(key) ? text : "");
    seen.add(key);
  }
}

/**
 * Rows of a form that can be added, moved and removed. Each such change is an `input` event.
 *
 * @template {{ element: HTMLElement }} Row
 */
export class Rows {
  /** @type {Row[]} */
  all = [];

  /**
   * @param {string} kind The element, with classes.
   * @param {number} most
   * @param {string} label Of the button that adds one.
   * @param {() => void} add
   */
  constructor(kind, most, label, add) {
    this.most = most;
    /** @type {HTMLElement} */
    this.element = make(kind);
    const note = make("small.hint", { role: "status" });
    const onclick = () => this.isFull ? note.textContent = words.atMostEntries(most) : add();
    this.element.addEventListener("input", () => note.textContent = "");
    this.button = make("button.quiet", { type: "button", onclick }, icon("plus"), label);
    this.adder = make("div.adder", null, this.button, note);
  }

  get isFull() {
    return this.all.length >= this.most;
  }

  /** @param {Row} row */
  add(row) {
    this.all.push(row);
    this.element.append(row.element);
    changed(this.element);
    return row;
  }

  /** @param {Row} row */
  remove(row) {
    this.all = this.all.filter((other) => other !== row);
    row.element.remove();
    changed(this.element);
    this.button.focus({ preventScroll: true });
  }

  /** A button that moves a row. @param {() => Row} find @param {"up" | "down"} way */
  mover(find, way) {
    const onclick = () => {
      const row = find();
      const place = this.all.indexOf(row);
      const next = way === "up" ? place - 1 : place + 1;
      const other = this.all[next];
      if (!other) return;
      [this.all[place], this.all[next]] = [other, row];
      // The other one moves, so that this one keeps the focus.
      row.element[way === "up" ? "after" : "before"](other.element);
      changed(this.element);
    };
    return make(`button.round.${way}`, { type: "button", "aria-label": words.moves[way], onclick }, icon("more"));
  }
}
