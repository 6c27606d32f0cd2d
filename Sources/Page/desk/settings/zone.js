import { knownZone, zoneNamed } from "../../shared/days.js";
import { make } from "../../shared/dom.js";
import { words } from "../data/words.js";

/** @import { Field } from "../data/shared-record.js" */

/** Browsers list some places under names that nobody looks for any more. */
const present = new Map(Object.entries({
  "Asia/Calcutta": "Asia/Kolkata",
  "Asia/Katmandu": "Asia/Kathmandu",
  "Asia/Rangoon": "Asia/Yangon",
  "Asia/Saigon": "Asia/Ho_Chi_Minh",
  "Europe/Kiev": "Europe/Kyiv",
}));

const option = (/** @type {string} */ name) =>
  make("option", { value: name }, name.split("/").slice(1).join(", ").replaceAll("_", " ") || name);

const ofDevice = () => present.get(zoneNamed()) ?? zoneNamed();

/** Chooses this device's zone if none is chosen, because the server has no other way to know it. @param {Field} zone */
export function proposeZone(zone) {
  if (!zone.get()) zone.set(ofDevice());
}

/** @param {string} country @returns {string[]} None if the browser cannot tell. */
export function zonesOf(country) {
  const place = /** @type {any} */ (new Intl.Locale("und", { region: country }));
  return place.getTimeZones?.() ?? place.timeZones ?? [];
}

/** Chooses a zone of a country, unless one is chosen. @param {Field} zone @param {string} country */
export function proposeZoneOf(zone, country) {
  const names = zonesOf(country).map((name) => present.get(name) ?? name);
  if (names.length > 0 && !names.includes(zone.get())) zone.set(names.includes(ofDevice()) ? ofDevice() : names[0]);
}

/** The restaurant's time zone, by place. @returns {Field} */
export function zoneField() {
  const names = Intl.supportedValuesOf("timeZone").map((name) => present.get(name) ?? name);
  const areas = Map.groupBy(names.sort(), (name) => name.split("/")[0]);
  const select = make(
    "select",
    { name: "timeZone" },
    make("option", { value: "" }, words.zoneOfDevice(option(ofDevice()).text)),
    ...[...areas].map(([label, names]) => make("optgroup", { label }, ...names.map(option))),
  );
  return {
    name: "timeZone",
    label: words.timeZone,
    element: make("label", null, make("span", null, words.timeZone), select),
    get: () => select.value,
    set: (value) => {
      select.value = value;
      if (select.value === value) return;
      const stored = option(value);
      if (!knownZone(value)) stored.text = words.unknownZone(value);
      select.append(stored);
      select.value = value;
    },
    clean: (value) => value ?? "",
  };
}
