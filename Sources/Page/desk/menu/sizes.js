import { button, icon, make } from "../../shared/dom.js";
import { typedNumber } from "../../shared/number.js";
import { words } from "../data/words.js";
import { symbol, typed } from "../parts/price-field.js";
import { aliasesField } from "./aliases.js";

/** @import { Dish } from "../../shared/dishes.js" */

/**
 * One price, or several sizes with a price each.
 *
 * @param {Dish | undefined} dish
 * @param {string} [currency]
 */
export function sizesField(dish, currency) {
  /**
   * @type {{
   *   element: HTMLElement, name: HTMLInputElement, price: HTMLInputElement, aliases: ReturnType<typeof aliasesField>
   * }[]}
   */
  const rows = [];
  const place = make("div.size-rows");

  /** A single price needs no name. */
  const update = () => {
    const isOne = rows.length === 1;
    place.classList.toggle("one", isOne);
    for (const { name, aliases } of rows) {
      name.required = !isOne;
      aliases.element.hidden = aliases.input.disabled = isOne;
      /** @type {HTMLElement} */ (name.parentElement).hidden = isOne;
      const isTwice = rows.some((other) => other.name !== name && other.name.value.trim() === name.value.trim());
      name.setCustomValidity(!isOne && name.value.trim() && isTwice ? words.sizeTwice : "");
    }
  };

  /** @param {{ name: string, price?: number }} [size] */
  const add = (size = { name: "" }) => {
    const amount = size.price;
    const aliases = aliasesField(size, words.sizeAlsoCalled);
    const name = make("input", { value: size.name, autocomplete: "off", maxLength: 60, oninput: update });
    const price = make("input", {
      inputMode: "decimal",
      autocomplete: "off",
      required: true,
      value: amount === undefined ? "" : currency ? typed(amount, currency) : `${amount}`,
      oninput: () => price.setCustomValidity(!price.value || typedNumber(price.value) >= 0 ? "" : words.noNumber),
    });
    const row = {
      name,
      price,
      aliases,
      element: make(
        "div",
        null,
        make("label", null, make("span", null, words.size), name),
        make("label", null, make("span", null, currency ? `${words.price} (${symbol(currency)})` : words.price), price),
        make("button.round", {
          type: "button",
          "aria-label": words.removeSize,
          onclick: () => {
            rows.splice(rows.indexOf(row), 1);
            row.element.remove();
            update();
          },
        }, icon("cross")),
        aliases.element,
      ),
    };
    rows.push(row);
    place.append(row.element);
    update();
    return row;
  };

  for (const size of dish?.sizes?.length ? dish.sizes : [{ name: "", price: dish?.price }]) add(size);
  return {
    element: make(
      "div.sizes",
      null,
      place,
      button(words.addSize, () => {
        const isFirst = rows.length === 1;
        const { name } = add();
        (isFirst ? rows[0].name : name).focus();
      }, "quiet"),
    ),
    /** @returns {Pick<Dish, "price" | "sizes">} */
    read: () => {
      const sizes = rows.map(({ name, price, aliases }) => ({
        name: name.value.trim(),
        price: typedNumber(price.value),
        aliases: aliases.read(),
      }));
      const [{ price }] = sizes;
      return { price, sizes: sizes.length > 1 ? sizes : undefined };
    },
  };
}
