import { icon, make } from "../../shared/dom.js";
import { words } from "../data/words.js";
import { numberInput, rowList } from "../parts/fields.js";

/** @import { DeliveryArea } from "../../client/fulfilment.js" */

const texts = words.serviceSettings;

/**
 * Postal codes as people list them. A blank separates whole numbers, but is a part of `560 001` and `SW1A 1AA`.
 *
 * @param {string} text
 */
const codesIn = (text) =>
  text.replace(/(\d{4})\s+(?=\d{4})/g, "$1,").split(/[,;\n]/).map((code) => code.trim()).filter((code) => code !== "");

/** @param {DeliveryArea} area @param {() => void} remove @param {string} currency */
function row(area, remove, currency) {
  const codes = make("textarea", { name: "pincodes", rows: 2, required: true, value: area.pincodes.join(", ") });
  const fee = numberInput(texts.fee, area.fee, new Text(currency));
  const minimum = numberInput(texts.minimum, area.minimum, new Text(currency));
  [fee.input.name, minimum.input.name] = ["fee", "minimum"];
  return {
    element: make(
      "div.all",
      { role: "group", "aria-label": texts.area },
      make("label", null, make("span", null, texts.pincodes), codes),
      make(
        "div.rate",
        null,
        fee.element,
        minimum.element,
        make("button.round", { type: "button", "aria-label": texts.removeArea, onclick: remove }, icon("cross")),
      ),
    ),
    read: () => ({ pincodes: codesIn(codes.value), fee: fee.read(), minimum: minimum.read() }),
  };
}

/** Where a restaurant delivers, and on which terms. @param {Text} currency */
export function areaList(currency) {
  const { list, add, read, write } = rowList(
    (/** @type {DeliveryArea} */ area, remove) => row(area, remove, currency.data),
    texts.addArea,
    () => ({ pincodes: [], fee: 0, minimum: 0 }),
  );
  const hint = make("p.hint");
  const element = make("fieldset", null, make("div.all", null, hint, list, add));
  return {
    element,
    read: () => read().filter(({ pincodes }) => pincodes.length > 0),
    write,
    /** @param {boolean} isShown A hidden field must not keep the form from being saved. */
    check: (isShown) => {
      element.disabled = !isShown;
      hint.textContent = list.childElementCount > 0 ? texts.onlyAreas : texts.everywhere(words.deliveryCharge);
    },
  };
}
