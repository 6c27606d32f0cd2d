import { make } from "../../shared/dom.js";
import { Refused } from "../../shared/http.js";
import { ask } from "../data/api.js";
import { SharedRecord } from "../data/shared-record.js";
import { words } from "../data/words.js";
import { numberInput, radioField } from "../parts/fields.js";
import { RecordForm, section } from "../parts/record-form.js";
import { keysField } from "./payment-keys.js";
import { upiField, waysField } from "./payment-ways.js";

/** @import { Field } from "../data/shared-record.js" */

/** The restaurant's own, or else its menu's. @returns {Promise<string | undefined>} */
async function readCurrency() {
  try {
    return (await ask("/settings")).currency || (await ask("/menu/charges")).currency;
  } catch (error) {
    if (!(error instanceof Refused) || error.code !== "menu_not_found") throw error;
  }
}

/** The ways to pay, with what each needs. @param {Field[]} rules More fields of the payment settings. */
export function paymentsRecord(...rules) {
  const providers = /** @type {(keyof typeof words.providers)[]} */ (Object.keys(words.providers)).map(keysField);
  const upi = upiField();
  const ways = waysField([upi, ...providers]);
  const record = new SharedRecord([ways, upi, ...providers, ...rules], {
    path: "/payment-settings",
    method: "PATCH",
    read: async () => {
      const [stored, currency] = await Promise.all([ask("/payment-settings"), readCurrency()]);
      ways.offerFor(currency);
      return stored;
    },
  });
  /** A provider's refusal does not name the field. @param {{ code: string }} refusal */
  const about = ({ code }) =>
    code.startsWith("provider_") ? providers.find((field) => record.changed.includes(field)) : undefined;
  return { record, ways, about };
}

/** How guests pay, and when the kitchen begins. */
export function paymentsForm() {
  const begins = radioField("kitchenBegins", words.kitchenBegins, words.kitchenRules, "finalized");
  const unpaid = radioField("unpaid", words.unpaidShares, words.unpaidRules, "host");
  const [minutes, rounding] = [minutesField(), roundingField()];
  const { record, ways, about } = paymentsRecord(begins, unpaid, minutes, rounding);
  const cancel = /** @type {HTMLInputElement} */ (unpaid.element.querySelector("[value=cancel]"));
  const noWays = make("p.hint", null, words.noWays);
  const rules = make(
    "div",
    null,
    make("section", null, begins.element),
    make("section", null, unpaid.element, minutes.element),
    section(words.till.rounding, rounding),
  );
  return new RecordForm([record], make("div.parts", null, section(words.waysToPay, noWays, ways), rules), {
    load: () => record.load(),
    changed: () => {
      noWays.hidden = ways.get().length > 0;
      rules.hidden = !noWays.hidden;
      // What the kitchen has begun is not cancelled.
      cancel.disabled = begins.get() === "finalized";
      if (cancel.disabled && cancel.checked) unpaid.set("host");
    },
    about,
  });
}

/** How long guests have. @returns {Field} */
function minutesField() {
  const { element, input, read, write } = numberInput(words.timeToPay, 15, words.minutes);
  input.required = true;
  return { name: "minutes", label: words.timeToPay, element, get: read, set: write, clean: (value) => value ?? 15 };
}

/** The smallest coin at the till. @returns {Field} */
function roundingField() {
  const { element, read, write } = numberInput(words.till.roundingStep, 0);
  return {
    name: "cashRounding",
    label: words.till.rounding,
    element,
    get: read,
    set: write,
    clean: (step) => step ?? 0,
  };
}
