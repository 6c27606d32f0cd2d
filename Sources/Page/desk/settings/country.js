import { currencies } from "../../shared/countries.js";
import { zoneNamed } from "../../shared/days.js";
import { make } from "../../shared/dom.js";
import { locale } from "../../shared/text.js";
import { words } from "../data/words.js";
import { labelled } from "../parts/fields.js";
import { zonesOf } from "./zone.js";

/** Where this device is. Its time zone says more than its language, which is often American English. */
export function guessCountry() {
  const zone = zoneNamed();
  const country = [...currencies.keys()].find((country) => zonesOf(country).includes(zone)) ??
    new Intl.Locale(navigator.language).region;
  return country && currencies.has(country) ? country : "";
}

/** The restaurant's country, by name. @returns {import("../data/shared-record.js").Field} */
export function countryField() {
  const names = new Intl.DisplayNames(locale, { type: "region" });
  const options = [...currencies.keys()].map((code) => new Option(names.of(code), code));
  options.sort((a, b) => a.text.localeCompare(b.text, locale));
  const label = words.country;
  const select = make("select", { name: "country", "aria-label": label }, new Option(words.noCountry, ""), options);
  return {
    name: "country",
    label,
    element: labelled(label, select, words.countryHint),
    get: () => select.value,
    set: (code) => select.value = code,
    clean: (code) => code ?? "",
  };
}
