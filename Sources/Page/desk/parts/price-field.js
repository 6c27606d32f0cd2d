/**
 * Prices that can be changed where they stand.
 *
 * @module
 */

import { minorDigits } from "../../client/money.js";
import { make, write } from "../../shared/dom.js";
import { fieldText, groupsByPoints, typedNumber } from "../../shared/number.js";
import { numberFormat } from "../../shared/region.js";
import { say } from "../../shared/sheet.js";
import { money } from "../../shared/text.js";
import { words } from "../data/words.js";

/** Creating a format takes longer than a row. @type {Map<string, string>} */
const symbols = new Map();

/** Such as `₹`. @param {string} currency @returns {string} */
export function symbol(currency) {
  const known = symbols.get(currency);
  if (known) return known;
  const format = numberFormat({ style: "currency", currency, currencyDisplay: "narrowSymbol" });
  const found = format.formatToParts(0).find(({ type }) => type === "currency")?.value ?? currency;
  symbols.set(currency, found);
  return found;
}

/** As it is typed: `95`, `249.50` or `249,50`. @param {number} price @param {string} currency */
export function typed(price, currency) {
  // The server may give a currency more decimals than the browser does.
  const fixed = price.toFixed(minorDigits(currency));
  const text = Number.isInteger(price) || Number(fixed) !== price ? `${price}` : fixed;
  // With a fourth decimal, `4.500` is not taken for thousands.
  return typedNumber(text) > price ? `${text}0` : fieldText(text);
}

/**
 * Whether a mark may be for thousands or for decimals, as in `45.000`, and the restaurant's country does not settle it.
 * The server refuses the same in a menu's file.
 *
 * @param {string} text
 * @param {string} [currency]
 */
export function isUnclear(text, currency) {
  const [shape = ""] = /0.*0/.exec(text.replace(/\s/g, "").replace(/\p{Nd}/gu, "0")) ?? [];
  const hasThreeDecimals = Boolean(currency && minorDigits(currency) === 3);
  if (groupsByPoints()) {
    if (/^0{1,3}(\.000)+(,0+)?$/.test(shape)) return hasThreeDecimals;
    if (/^0+,000$/.test(shape)) return true;
  }
  // Where amounts have three decimals, `1.250` is how every price is written.
  const single = hasThreeDecimals ? /^0+,000$/ : /^0+\.000$/;
  // `typedNumber` would read `45.000,00` as 45.
  return single.test(shape) || /\..*,/.test(shape);
}

/**
 * A price in a row. What somebody types there stays when the row is updated.
 *
 * @param {string} dish For screen readers.
 * @param {string} size Empty if the dish has one price.
 * @param {(price: number) => void} save
 */
export function priceField(dish, size, save) {
  let price = 0;
  let text = "";
  let currency = "";
  const sign = make("span", { "aria-hidden": "true" });
  const input = make("input", {
    inputMode: "decimal",
    autocomplete: "off",
    enterKeyHint: "done",
    "aria-label": [words.price, size, dish].filter(Boolean).join(" · "),
    onfocus: () => input.select(),
    onchange: () => {
      const number = typedNumber(input.value);
      if (!(number >= 0)) say(words.noPrice(input.value.trim(), money(price, currency)));
      else if (isUnclear(input.value, currency)) say(words.unclearPrice(input.value.trim()));
      else if (number !== price) save(number);
    },
    onblur: () => input.value = text,
    /** @param {KeyboardEvent} event */
    onkeydown: ({ key }) => {
      if (key === "Escape") input.value = text;
      if (key === "Escape" || key === "Enter") input.blur();
    },
  });
  return {
    element: make("label.price", null, size && make("small", { "aria-hidden": "true" }, size), sign, input),
    /** @param {number} newPrice @param {string} newCurrency */
    show: (newPrice, newCurrency) => {
      const isTyping = document.activeElement === input && input.value !== text;
      [price, currency] = [newPrice, newCurrency];
      text = typed(price, currency);
      write(sign, symbol(currency));
      if (!isTyping && input.value !== text) input.value = text;
    },
  };
}
