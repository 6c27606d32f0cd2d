/**
 * Fields of the settings.
 *
 * @module
 */

import { button, icon, make } from "../../shared/dom.js";
import { fieldText, groupsByPoints, typedNumber } from "../../shared/number.js";
import { locale } from "../../shared/text.js";
import { words } from "../data/words.js";
import { isUnclear } from "./price-field.js";

/** @import { Field } from "../data/shared-record.js" */

/** Tells the form that a button has changed something. @param {Element} element */
export const changed = (element) => element.dispatchEvent(new Event("input", { bubbles: true }));

/** @param {string} name @param {HTMLElement} input @param {string} [hint] */
export const labelled = (name, input, hint) =>
  make("div", null, make("label", null, make("span", null, name), input), hint && make("small.hint", null, hint));

/**
 * @param {string} name
 * @param {string} label
 * @param {Record<string, any>} [properties]
 * @param {"input" | "textarea"} [tag]
 * @returns {Field}
 */
export function textField(name, label, properties = {}, tag = "input") {
  const input = make(tag, { name, ...properties });
  return {
    name,
    label,
    element: make("label", null, make("span", null, label), input),
    get: () => input.value.trim(),
    set: (value) => input.value = value,
    clean: (value) => value ?? "",
  };
}

/** @param {HTMLInputElement} input @param {string} title @param {string} hint */
const option = (input, title, hint) =>
  make("label.option", null, input, make("span", null, make("b", null, title), make("small", null, hint)));

/**
 * One of a few, each with a sentence about what it means.
 *
 * @param {string} name
 * @param {string} label
 * @param {Record<string, { title: string, hint: string }>} options
 * @param {string} first What applies if nothing was chosen.
 * @returns {Field}
 */
export function radioField(name, label, options, first) {
  const inputs = Object.keys(options).map((value) => make("input", { type: "radio", name, value }));
  const set = (/** @type {string} */ value) => {
    for (const input of inputs) input.checked = input.value === value;
  };
  set(first);
  const rows = Object.values(options).map(({ title, hint }, index) => option(inputs[index], title, hint));
  return {
    name,
    label,
    element: make("fieldset", null, make("legend", null, label), ...rows),
    get: () => inputs.find((input) => input.checked)?.value,
    set,
    clean: (value) => value ?? first,
  };
}

/** Something that is on or off, with a sentence about what it means. @param {string} title @param {string} hint */
export function checkOption(title, hint) {
  const input = make("input", { type: "checkbox" });
  return { input, element: option(input, title, hint) };
}

/**
 * Rows that can be added and removed.
 *
 * @template Value
 * @param {(value: Value, remove: () => void) => { element: HTMLElement, read: () => Value }} create
 * @param {string} label Of the button that adds one.
 * @param {(values: Value[]) => Value} next What a new row begins with.
 */
export function rowList(create, label, next) {
  /** @type {ReturnType<typeof create>[]} */
  let rows = [];
  const list = make("div.rows");
  const read = () => rows.map(({ read }) => read());
  /** @param {Value} value */
  const append = (value) => {
    const row = create(value, () => {
      rows = rows.filter((other) => other !== row);
      row.element.remove();
      changed(list);
      add.focus();
    });
    rows.push(row);
    list.append(row.element);
    return row.element;
  };
  const onclick = () => {
    append(next(read())).querySelector(/** @type {"input"} */ ("input, textarea"))?.focus();
    changed(list);
  };
  const add = button([icon("plus"), label], onclick);
  return {
    list,
    add,
    read,
    /** @param {Value[]} values */
    write: (values) => {
      rows = [];
      list.replaceChildren();
      for (const value of values) append(value);
    },
  };
}

/**
 * A number as people type it; empty for zero.
 *
 * @param {string} label
 * @param {number} value
 * @param {string | Text} [unit] After the number, or a currency before it.
 */
export function numberInput(label, value, unit = "") {
  const input = make("input.amount", { inputMode: "decimal", autocomplete: "off", value: fieldText(value || "") });
  const read = () => input.value.trim() ? typedNumber(input.value, unit !== "%" && groupsByPoints()) : 0;
  const trouble = () => {
    if (!(read() >= 0)) return words.noNumber;
    // The sign of a currency with three decimals is its code.
    return unit instanceof Text && isUnclear(input.value, unit.data) ? words.unclearPrice(input.value.trim()) : "";
  };
  input.addEventListener("input", () => input.setCustomValidity(trouble()));
  return {
    element: make(
      "label",
      null,
      make("span", null, label),
      make("span.unit", null, ...(unit instanceof Text ? [unit, input] : [input, unit])),
    ),
    input,
    read,
    /** @param {number} value */
    write: (value) => {
      input.value = fieldText(value || "");
      input.setCustomValidity("");
    },
  };
}

/** A choice of currencies by their names. @param {string[]} codes @returns {Field} */
export function currencyField(codes) {
  const names = new Intl.DisplayNames(locale, { type: "currency" });
  const option = (/** @type {string} */ code) => new Option(`${names.of(code)} (${code})`, code);
  const options = codes.map(option).sort((a, b) => a.text.localeCompare(b.text, locale));
  const label = words.setupLink.currency;
  const select = make("select", { name: "currency", "aria-label": label }, options);
  return {
    name: "currency",
    label,
    element: make("label", null, make("span", null, label), select),
    get: () => select.value,
    set: (code) => {
      if (code && !options.some(({ value }) => value === code)) options.push(select.appendChild(option(code)));
      select.value = code;
    },
    clean: (code) => code ?? "",
  };
}

/** The currency in the settings. Only a restaurant that has chosen one can mend that choice. @returns {Field} */
export function ownCurrencyField() {
  const field = currencyField(Intl.supportedValuesOf("currency"));
  const hint = make("small.hint", null, words.setupSteps.restaurant.currencyHint);
  const element = make("div.all", { hidden: true }, field.element, hint);
  field.set("");
  return {
    ...field,
    element,
    set: (code) => {
      field.set(code);
      element.hidden = !code;
    },
  };
}
