import { make } from "../../shared/dom.js";
import { words } from "../data/words.js";
import { labelled } from "../parts/fields.js";

/** @import { Field } from "../data/shared-record.js" */
/** @typedef {import("../../client/api.d.ts").RetentionSettings} RetentionSettings */

const usualDays = [7, 30, 90, 365];

/** After how many days abandoned carts and delivery addresses are deleted. @returns {Field} */
export function retentionField() {
  const { retention: texts } = words;
  const [carts, addresses] = [make("select"), make("select")];
  /** The API takes any number of days. @param {HTMLSelectElement} select @param {number | undefined} days */
  const show = (select, days) => {
    const choices = [...new Set([...usualDays, days ?? usualDays[0]])].sort((a, b) => a - b);
    select.replaceChildren(new Option(texts.never, ""), ...choices.map((n) => new Option(texts.after(n), `${n}`)));
    select.value = `${days ?? ""}`;
  };
  return {
    name: "retention",
    label: texts.title,
    element: make(
      "div.all.invoicing",
      null,
      labelled(texts.carts, carts),
      labelled(texts.addresses, addresses),
      make("small.hint", null, texts.hint),
    ),
    get: () => ({ abandonedCartDays: Number(carts.value) || null, addressDays: Number(addresses.value) || null }),
    set: (/** @type {RetentionSettings} */ settings) => {
      show(carts, settings.abandonedCartDays);
      show(addresses, settings.addressDays);
    },
    clean: ({ abandonedCartDays = null, addressDays = null } = {}) => ({ abandonedCartDays, addressDays }),
  };
}
