/**
 * What is added to each order's price, and taken off.
 *
 * @module
 */

import { make } from "../../shared/dom.js";
import { ask } from "../data/api.js";
import { SharedRecord } from "../data/shared-record.js";
import { words } from "../data/words.js";
import { labelled, numberInput } from "../parts/fields.js";
import { symbol } from "../parts/price-field.js";
import { classList } from "./tax/classes.js";
import { rateList, takeawayRates } from "./tax/rates.js";

/** @import { Field } from "../data/shared-record.js" */
/** @typedef {Partial<Omit<import("../../client/api.d.ts").Tax, "allocation">> & { allocation?: string }} Charge */

/** @param {Charge} [charge] @returns {Charge} */
function clean({ amount, allocation, rates, included, takeawayRates, deliveryFee, classes } = {}) {
  if (!rates?.length) return { amount: amount ?? 0, allocation };
  // The server sorts some scripts otherwise.
  const sorted = classes?.map((one) => ({
    ...one,
    sections: one.sections?.toSorted(),
    dishes: one.dishes?.toSorted(),
  }));
  return {
    rates,
    included: included || undefined,
    takeawayRates,
    deliveryFee,
    classes: sorted?.length ? sorted : undefined,
  };
}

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

/**
 * Taxes in percent. An amount from before there were rates can stay, until there is a rate.
 *
 * @param {Text} currency
 * @param {Parameters<typeof classList>[0]} menu
 * @returns {Field}
 */
function taxField(currency, menu) {
  /** @type {string | undefined} */
  let allocation;
  const rates = rateList();
  const [takeaway, classes] = [takeawayRates(rates.read), classList(menu)];
  const fee = make(
    "select",
    null,
    new Option("", ""),
    Object.entries(words.taxes.fees).map(([value, name]) => new Option(name, value)),
  );
  const notChosen = make("p.hint", null, words.taxes.notChosen);
  const fixed = numberInput(words.fixedTax, 0, currency);
  const box = make("input", { type: "checkbox" });
  const included = make("label.option", null, box, make("b", null, words.taxIncluded));
  const rules = make(
    "fieldset.tax-rules",
    null,
    included,
    takeaway.element,
    notChosen,
    labelled(words.taxes.fee, fee),
    classes.list,
    classes.add,
  );
  const show = () => {
    rules.hidden = rules.disabled = rates.read().length === 0;
    fixed.element.hidden = fixed.read() === 0 || rates.read().length > 0;
    // A hidden field must not keep the form from being saved.
    fixed.input.disabled = fixed.element.hidden;
  };
  rates.list.addEventListener("input", show);
  return {
    name: "tax",
    label: words.tax,
    element: make("div.all", null, rates.list, fixed.element, rates.add, rules),
    get: () =>
      clean({
        amount: fixed.read(),
        allocation,
        rates: rates.read(),
        included: box.checked,
        takeawayRates: takeaway.get(),
        deliveryFee: fee.value || undefined,
        classes: classes.read(),
      }),
    set: (/** @type {Charge} */ charge) => {
      allocation = charge.allocation;
      fixed.write(charge.amount ?? 0);
      rates.write(charge.rates ?? []);
      box.checked = charge.included ?? false;
      takeaway.set(charge.takeawayRates);
      classes.write(charge.classes ?? []);
      // Only who has no rates yet gets the usual rule without choosing it.
      fee.value = charge.deliveryFee ?? (charge.rates ? "" : "standard");
      notChosen.hidden = fee.options[0].hidden = Boolean(fee.value);
      show();
    },
    clean,
  };
}

/** The charges of the restaurant's menu, as fields. */
export function chargesRecord() {
  const [first, second, third] = ["", "", ""].map((text) => new Text(text));
  const menu = { dishes: [] };
  const fields = [
    taxField(first, menu),
    amountField("delivery", words.deliveryCharge, second),
    amountField("discount", words.eachDiscount, third),
  ];
  const read = async () => {
    // Only the menu contains the version, which is older than the charges if both change in between.
    const { version, dishes } = await ask("/menu");
    menu.dishes = dishes;
    const charges = await ask("/menu/charges");
    for (const text of [first, second, third]) text.data = symbol(charges.currency);
    return { ...charges, version };
  };
  return new SharedRecord(fields, { path: "/menu/charges", method: "PUT", read });
}
