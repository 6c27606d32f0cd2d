import { button, make } from "../../../shared/dom.js";
import { ask, restaurant } from "../../data/api.js";
import { words } from "../../data/words.js";

/** Tells a manager, once on each device, that all dishes have the same rates and the fee has none. @param {Element} place */
export async function showTaxNotice(place) {
  const key = `stonepot.tax-notice.${restaurant.tenant}`;
  if (localStorage.getItem(key)) return;
  // If this fails it is shown next time, and the settings say it, too.
  const charges = await ask("/menu/charges").catch(() => undefined);
  if (!charges?.tax.rates || charges.tax.deliveryFee || place.querySelector(".tax-notice")) return;
  const dismiss = () => {
    localStorage.setItem(key, "seen");
    notice.remove();
  };
  const notice = make(
    "aside.tax-notice",
    null,
    make("p", null, words.taxes.notChosen),
    make("a.button", { href: "#settings", onclick: dismiss }, words.taxes.review),
    button(words.taxes.dismiss, dismiss, "quiet"),
  );
  place.append(notice);
}
