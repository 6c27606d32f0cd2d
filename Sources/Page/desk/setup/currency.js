import { zoneNamed } from "../../shared/days.js";

/** A code of ISO 4217 begins with its country's, but for these currencies, which several countries share. */
const shared = {
  EUR: "AD AT BE BG CY DE EE ES FI FR GF GP GR HR IE IT LT LU LV MC ME MQ MT NL PT RE SI SK SM VA XK YT",
  USD: "AS EC FM GU MH MP PA PR PW SV TC TL VG VI",
  XAF: "CF CG CM GA GQ TD",
  XOF: "BF BJ CI GW ML NE SN TG",
  XCD: "AG AI DM GD KN LC MS VC",
  XPF: "NC PF WF",
  CHF: "CH LI",
  GBP: "GG IM JE",
};

/** Units of account that begin with a country's code, and in which nobody pays for a meal. */
const funds = ["BOV", "CHE", "CHW", "CLF", "COU", "MXV", "USN", "UYI", "UYW"];

/** @param {string} region @returns {string[]} None if the browser cannot tell. */
function zonesOf(region) {
  const place = /** @type {any} */ (new Intl.Locale("und", { region }));
  return place.getTimeZones?.() ?? place.timeZones ?? [];
}

/**
 * The currency where this device is. Its time zone says more than its language, which is often American English.
 *
 * @param {string[]} codes Those that the server knows.
 * @returns {string | undefined}
 */
export function guessCurrency(codes) {
  /** @type {Map<string, string>} */
  const byRegion = new Map();
  for (const code of codes) if (!funds.includes(code)) byRegion.set(code.slice(0, 2), code);
  for (const [code, regions] of Object.entries(shared)) {
    for (const region of regions.split(" ")) byRegion.set(region, code);
  }
  const zone = zoneNamed();
  const region = [...byRegion.keys()].find((region) => zonesOf(region).includes(zone)) ??
    new Intl.Locale(navigator.language).region;
  return codes.find((code) => code === byRegion.get(region ?? ""));
}
