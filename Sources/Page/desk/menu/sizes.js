import { icon, make } from "../../shared/dom.js";
import { typedNumber } from "../../shared/number.js";
import { words } from "../data/words.js";
import { aliasesField } from "./aliases.js";
import { labelled, limits, nameInput, priceInput, requireDifferent, Rows, withSymbol } from "./inputs.js";

/** @import { Dish } from "../../shared/dishes.js" */

/**
 * @typedef {object} Row
 * @property {HTMLElement} element
 * @property {HTMLInputElement} name
 * @property {HTMLInputElement} price
 * @property {ReturnType<typeof aliasesField>} aliases
 */

/**
 * One price, or several sizes with a price each.
 *
 * @param {Dish | undefined} dish
 * @param {string} [currency]
 */
export function sizesField(dish, currency) {
  /** @type {Rows<Row>} */
  const rows = new Rows("div.size-rows", limits.sizes, words.addSize, () => {
    const { name } = add();
    (rows.all.length === 2 ? rows.all[0].name : name).focus();
  });

  // A single price needs no name.
  rows.element.addEventListener("input", () => {
    const isOne = rows.all.length === 1;
    rows.element.classList.toggle("one", isOne);
    for (const { name, aliases } of rows.all) {
      name.disabled = aliases.element.hidden = aliases.input.disabled = isOne;
      /** @type {HTMLElement} */ (name.parentElement).hidden = isOne;
    }
    requireDifferent(rows.all.map(({ name }) => name), words.sizeTwice);
  });

  /** @param {{ name: string, price?: number }} [size] @returns {Row} */
  const add = (size = { name: "" }) => {
    const aliases = aliasesField(size, words.sizeAlsoCalled);
    const name = nameInput(size.name);
    const price = Object.assign(priceInput(size.price, currency), { required: true, pattern: ".*\\S.*" });
    const remove = { type: "button", "aria-label": words.removeSize, onclick: () => rows.remove(row) };
    const element = make(
      "div",
      null,
      labelled(words.size, name),
      labelled(withSymbol(words.price, currency), price),
      make("button.round", remove, icon("cross")),
      aliases.element,
      rows.mover(() => row, "up"),
    );
    /** @type {Row} */
    const row = { name, price, aliases, element };
    return rows.add(row);
  };

  for (const size of dish?.sizes?.length ? dish.sizes : [{ name: "", price: dish?.price }]) add(size);
  /** A dish that came with a single size keeps it. */
  const only = dish?.sizes?.length === 1 ? rows.all[0] : undefined;
  return {
    element: make("div.sizes", null, rows.element, rows.adder),
    /** @returns {Pick<Dish, "price" | "sizes">} */
    read: () => {
      const hasSizes = rows.all.length > 1 || rows.all[0] === only && only.name.value.trim() !== "";
      const sizes = rows.all.map(({ name, price, aliases }, place) => {
        name.dataset.field = `sizes[${place}].name`;
        price.dataset.field = hasSizes ? `sizes[${place}].price` : "price";
        aliases.input.dataset.field = `sizes[${place}].aliases`;
        return { name: name.value.trim(), price: typedNumber(price.value), aliases: aliases.read() };
      });
      return { price: sizes[0].price, sizes: hasSizes ? sizes : undefined };
    },
  };
}
