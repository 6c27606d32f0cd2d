/**
 * What is added to each order's price, and taken off.
 *
 * @module
 */

import { icon, make } from "../../shared/dom.js";
import { ask } from "../data/api.js";
import { SharedRecord } from "../data/shared-record.js";
import { words } from "../data/words.js";
import { numberInput, rowList } from "../parts/fields.js";
import { symbol } from "../parts/price-field.js";

/** @import { Field } from "../data/shared-record.js" */
/** @typedef {import("../../client/api.d.ts").TaxRate} Rate */
/** @typedef {{ amount?: number, allocation?: string, rates?: Rate[], included?: boolean }} Charge */

/** @param {Charge} [charge] @returns {Charge} */
const clean = ({ amount, allocation, rates, included } = {}) =>
  rates && rates.length > 0
    ? { rates: rates.map(({ name, rate }) => ({ name, rate })), included: included || undefined }
    : { amount: amount ?? 0, allocation };

/**
 * The same amount on every order.
 *
 * @param {"delivery" | "discount"} name
 * @param {string} label
 * @param {Text} currency
 * @returns {Field}
 */
function amountField(name, label, currency) {
  const { element, read, write } = numberInput(label, 0, currency);
  /** @type {string | undefined} */
  let allocation;
  return {
    name,
    label,
    element,
    get: () => clean({ amount: read(), allocation }),
    set: (/** @type {Charge} */ charge) => {
      allocation = charge.allocation;
      write(charge.amount ?? 0);
    },
    clean,
  };
}

/** @param {Rate} rate @param {() => void} remove */
function row({ name, rate }, remove) {
  const title = make("input", { required: true, maxLength: 40, placeholder: "GST", value: name });
  const number = numberInput(words.rate, rate, "%");
  number.input.required = true;
  return {
    element: make(
      "div.rate",
      { role: "group", "aria-label": words.tax },
      make("label", null, make("span", null, words.taxName), title),
      number.element,
      make("button.round", { type: "button", "aria-label": words.removeTax, onclick: remove }, icon("cross")),
    ),
    read: () => ({ name: title.value.trim(), rate: number.read() }),
  };
}

/**
 * Taxes in percent. An amount from before there were rates can stay, until there is a rate.
 *
 * @param {Text} currency
 * @returns {Field}
 */
function taxField(currency) {
  /** @type {string | undefined} */
  let allocation;
  const rates = rowList(row, words.addTax, () => ({ name: "", rate: 0 }));
  const fixed = numberInput(words.fixedTax, 0, currency);
  const box = make("input", { type: "checkbox" });
  const included = make("label.option", null, box, make("b", null, words.taxIncluded));
  const show = () => {
    included.hidden = rates.read().length === 0;
    fixed.element.hidden = fixed.read() === 0 || rates.read().length > 0;
    // A hidden field must not keep the form from being saved.
    fixed.input.disabled = fixed.element.hidden;
  };
  rates.list.addEventListener("input", show);
  return {
    name: "tax",
    label: words.tax,
    element: make("div.all", null, rates.list, fixed.element, rates.add, included),
    get: () => clean({ amount: fixed.read(), allocation, rates: rates.read(), included: box.checked }),
    set: (/** @type {Charge} */ charge) => {
      allocation = charge.allocation;
      fixed.write(charge.amount ?? 0);
      rates.write(charge.rates ?? []);
      box.checked = charge.included ?? false;
      show();
    },
    clean,
  };
}

/** The charges of the restaurant's menu, as fields. */
export function chargesRecord() {
  const [first, second, third] = ["", "", ""].map((text) => new Text(text));
  const fields = [
    taxField(first),
    amountField("delivery", words.deliveryCharge, second),
    amountField("discount", words.eachDiscount, third),
  ];
  const read = async () => {
    // Only the menu contains the version, which is older than the charges if both change in between.
    const { version } = await ask("/menu");
    const charges = await ask("/menu/charges");
    for (const text of [first, second, third]) text.data = symbol(charges.currency);
    return { ...charges, version };
  };
  return new SharedRecord(fields, { path: "/menu/charges", method: "PUT", read });
}
