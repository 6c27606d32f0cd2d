import { opensApps } from "../../pay/upi.js";
import { icon, make, write } from "../../shared/dom.js";
import { restaurant } from "../data/api.js";
import { words } from "../data/words.js";
import { changed, checkOption, textField } from "../parts/fields.js";

/**
 * @import { Way } from "../../shared/restaurant.js"
 * @import { Field } from "../data/shared-record.js"
 */

/** As a restaurant sees them that has not chosen yet. @type {Way[]} */
const all = /** @type {Way[]} */ (Object.keys(words.ways));

/** The currencies of the ways that take only a few. The server refuses others. @type {Partial<Record<Way, string[]>>} */
const currencies = { upi: ["INR"], razorpay: ["INR", "MYR", "SGD", "USD"] };

/**
 * The ways to pay that guests see, in their order.
 *
 * @param {Field[]} details What a way needs. Each is named as its way.
 * @returns {Field & { offerFor: (currency?: string) => void }} Without a currency, all ways are offered.
 */
export function waysField(details) {
  const element = make("ul.pay-ways");
  let order = all;
  /** Those that cannot take the restaurant's currency. @type {Way[]} */
  let unfit = [];
  const rows = new Map(all.map((way) => {
    const field = details.find(({ name }) => name === way);
    const detail = field && make("fieldset", null, field.element);
    const { input, element: choice } = checkOption(words.ways[way].title, words.ways[way].hint);
    const earlier = make("button.round", {
      type: "button",
      "aria-label": words.showEarlier(words.ways[way].title),
      onclick: () => {
        const place = order.indexOf(way);
        [order[place - 1], order[place]] = [way, order[place - 1]];
        show();
        earlier.focus();
        changed(element);
      },
    }, icon("more"));
    const row = make("li", null, choice, earlier, detail);
    return [way, { row, input, earlier, detail }];
  }));
  /** Shows the order, and what the chosen ways need. */
  const show = () => {
    const hidden = unfit.filter((way) => !rows.get(way)?.input.checked);
    // They come last, so that each tap on an arrow moves a way past one that is seen.
    order = [...order.filter((way) => !hidden.includes(way)), ...hidden];
    for (const [place, way] of order.entries()) {
      const { row, input, earlier, detail } = /** @type {any} */ (rows.get(way));
      if (element.children[place] !== row) element.insertBefore(row, element.children[place]);
      row.hidden = hidden.includes(way);
      earlier.disabled = place === 0 || !input.checked;
      // A hidden field must not keep the form from being saved.
      if (detail) detail.hidden = detail.disabled = !input.checked;
    }
  };
  element.addEventListener("input", show);
  show();
  return {
    name: "ways",
    label: words.waysToPay,
    element,
    get: () => order.filter((way) => rows.get(way)?.input.checked),
    set: (/** @type {Way[]} */ chosen) => {
      order = [...chosen, ...all.filter((way) => !chosen.includes(way))];
      for (const [way, { input }] of rows) input.checked = chosen.includes(way);
      show();
    },
    clean: (value) => value ?? [],
    offerFor: (currency) => {
      unfit = all.filter((way) => currency && currencies[way]?.includes(currency.slice(0, 3)) === false);
      show();
    },
  };
}

/** Where guests' UPI apps send the money. @returns {Field} */
export function upiField() {
  const address = textField("address", words.upiAddress, {
    required: true,
    maxLength: 2048,
    placeholder: "name@bank",
    autocomplete: "off",
    autocapitalize: "none",
    spellcheck: false,
  });
  const name = textField("name", words.upiName, { required: true, maxLength: 100 });
  const kind = make("p", { hidden: true });
  let stored = { address: "", merchantCode: "" };
  // A merchant's code belongs to the address with which it was stored.
  const get = () => ({
    address: address.get(),
    name: name.get(),
    merchantCode: address.get() === stored.address ? stored.merchantCode : "",
  });
  const show = () => {
    write(kind, opensApps(get().merchantCode) ? words.upiOfMerchant : words.upiOfPerson);
    // What a QR code says is known when it is saved.
    kind.hidden = !/^[\w.-]+@[\w.]+$/.test(address.get());
  };
  address.element.addEventListener("input", show);
  const hint = make("p.hint", null, words.upiHint);
  return {
    name: "upi",
    label: "UPI",
    element: make("div.all", null, address.element, hint, name.element, kind),
    get,
    set: (upi) => {
      stored = upi;
      address.set(upi.address);
      name.set(upi.name);
      show();
    },
    clean: (upi) => ({
      address: upi?.address ?? "",
      name: upi?.name ?? restaurant.name,
      merchantCode: upi?.merchantCode ?? "",
    }),
  };
}
