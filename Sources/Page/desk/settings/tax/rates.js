import { icon, make } from "../../../shared/dom.js";
import { words } from "../../data/words.js";
import { numberInput, rowList } from "../../parts/fields.js";

/** @typedef {import("../../../client/api.d.ts").TaxRate} Rate */

/** @param {Rate} rate @param {() => void} remove */
function row({ name, rate }, remove) {
  const title = make("input", { required: true, maxLength: 40, placeholder: "GST", value: name });
  const number = numberInput(words.rate, rate, "%");
  number.input.required = true;
  if (name) number.input.value = `${rate}`;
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

/** Taxes in percent. */
export const rateList = () => rowList(row, words.addTax, () => ({ name: "", rate: 0 }));

/** Rates for takeaway and delivery, if they are others. @param {() => Rate[]} usual */
export function takeawayRates(usual) {
  const rates = rateList();
  const fields = make("div", { hidden: true }, rates.list, rates.add);
  const set = (/** @type {Rate[] | null | undefined} */ own) => {
    box.checked = Boolean(own);
    fields.hidden = !own;
    rates.write(own ?? []);
  };
  /** @type {HTMLInputElement} */
  const box = make("input", { type: "checkbox", oninput: () => set(box.checked ? usual() : undefined) });
  return {
    element: make("div", null, make("label.option", null, box, make("b", null, words.taxes.takeaway)), fields),
    get: () => box.checked ? rates.read() : undefined,
    set,
  };
}
