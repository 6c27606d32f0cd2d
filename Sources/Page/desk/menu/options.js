import { button, icon, make } from "../../shared/dom.js";
import { typedNumber } from "../../shared/number.js";
import { words } from "../data/words.js";
import { aliasesField } from "./aliases.js";
import { limits, nameInput, priceInput, requireDifferent, Rows, withSymbol } from "./inputs.js";

/** @import { Option } from "../../shared/dishes.js" */

/**
 * @typedef {object} Row
 * @property {HTMLElement} element
 * @property {HTMLInputElement} name
 * @property {HTMLInputElement} price
 * @property {(path: string) => Option} read
 */

/**
 * The options of a group, or a dish's extras. A row that is left empty does not count.
 *
 * @param {Option[]} options
 * @param {string | undefined} currency
 * @param {{ name: string, add: string, isNeeded?: boolean }} kind Its labels, and whether there must be an option.
 */
export function optionsField(options, currency, kind) {
  const priceLabel = withSymbol(words.extraPrice, currency);
  /** @type {Rows<Row>} */
  const rows = new Rows("div.option-rows", limits.options, kind.add, () => add().name.focus());
  const headings = make(
    "div.option-headings",
    { "aria-hidden": "true", hidden: true },
    make("span", null, kind.name),
    make("span", null, priceLabel),
  );
  const filled = () => rows.all.filter(({ name }) => name.value.trim());

  rows.element.addEventListener("input", () => {
    if (kind.isNeeded && rows.all.length === 0) return void add();
    headings.hidden = rows.all.length === 0;
    requireDifferent(rows.all.map(({ name }) => name), words.optionTwice);
    const isMissing = Boolean(kind.isNeeded) && filled().length === 0;
    for (const { name, price } of rows.all) {
      name.required = isMissing || price.value.trim() !== "";
      if (name.value.includes(",")) name.setCustomValidity(words.noComma);
    }
  });

  /** Enter leads on through the list, instead of saving half of it. @param {Row} row @param {KeyboardEvent} event */
  const press = (row, event) => {
    if (event.key !== "Enter" || event.isComposing) return;
    event.preventDefault();
    if (event.target === row.name) return row.price.focus();
    const next = rows.all[rows.all.indexOf(row) + 1];
    if (next) next.name.focus();
    else if (row.name.value.trim()) rows.button.click();
  };

  /** @param {Option} [option] @returns {Row} */
  const add = (option) => {
    const name = nameInput(option?.name);
    const price = Object.assign(priceInput(option?.price || undefined, currency), { placeholder: "0" });
    for (const [input, label] of /** @type {const} */ ([[name, kind.name], [price, priceLabel]])) {
      input.setAttribute("aria-label", label);
      input.enterKeyHint = "next";
      input.addEventListener("keydown", (event) => press(row, event));
    }
    const aliases = aliasesField(option, words.optionAlsoCalled);
    const soldOut = make("input", { type: "checkbox", checked: option?.available === false });
    const details = make(
      "div.option-details",
      { hidden: true },
      aliases.element,
      make(
        "div.row-tools",
        null,
        make("label.tick", null, soldOut, words.soldOut),
        rows.mover(() => row, "up"),
        rows.mover(() => row, "down"),
        button(words.remove, () => rows.remove(row), "danger"),
      ),
    );
    /** @param {boolean} isOpen */
    const show = (isOpen) => {
      details.hidden = !isOpen;
      more.setAttribute("aria-expanded", `${isOpen}`);
    };
    const more = make("button.round", { type: "button", onclick: () => show(details.hidden) }, icon("dots"));
    const gone = make("small.option-gone", null, words.soldOut);
    const update = () => {
      more.setAttribute("aria-label", words.moreAbout(name.value.trim() || kind.name));
      gone.hidden = !soldOut.checked;
    };
    show(false);
    update();
    aliases.input.addEventListener("invalid", () => show(true));
    /** @type {Row} */
    const row = {
      name,
      price,
      element: make("div", { oninput: update }, name, price, more, gone, details),
      read: (path) => {
        for (const [field, input] of Object.entries({ name, price, aliases: aliases.input })) {
          input.dataset.field = `${path}.${field}`;
        }
        return {
          name: name.value.trim(),
          price: price.value.trim() ? typedNumber(price.value) : 0,
          available: soldOut.checked ? false : undefined,
          ...{ aliases: aliases.read() },
        };
      },
    };
    return rows.add(row);
  };

  for (const option of options) add(option);
  if (kind.isNeeded && options.length === 0) add();
  return {
    element: make("div.option-list", null, headings, rows.element, rows.adder),
    names: () => filled().map(({ name }) => name.value.trim()),
    /** @param {Option[]} options Those that fit are added. */
    add: (options) => options.forEach((option) => rows.isFull ? rows.button.click() : add(option)),
    /** @param {string} path What the server calls the list. */
    read: (path) => filled().map((row, place) => row.read(`${path}[${place}]`)),
  };
}
