import { make, write } from "../../shared/dom.js";
import { reason, Refused } from "../../shared/http.js";
import { setDeskCountry } from "../../shared/region.js";
import { attempt } from "../../shared/sheet.js";
import { ask, restaurant } from "../data/api.js";
import { SharedRecord } from "../data/shared-record.js";
import { words } from "../data/words.js";
import { ownCurrencyField, radioField, textField } from "../parts/fields.js";
import { RecordForm, section } from "../parts/record-form.js";
import { chargesRecord } from "./charges.js";
import { closedDatesField } from "./closed-dates.js";
import { countryField } from "./country.js";
import { hoursField, refusingField } from "./hours.js";
import { invoicesField, isInIndia } from "./invoices.js";
import { colourField, logoField, Preview } from "./look.js";
import { retentionField } from "./retention.js";
import { proposeZone, zoneField } from "./zone.js";

/**
 * @import { Member } from "../data/api.js"
 * @import { Field } from "../data/shared-record.js"
 */

/** What guests and invoices call the restaurant. */
export const aboutFields = () => ({
  name: textField("name", words.name, { required: true, maxLength: 100 }),
  address: textField("address", words.address, { rows: 3, maxLength: 500 }, "textarea"),
  phone: textField("phone", words.phone, { type: "tel", maxLength: 40 }),
  taxNumber: textField("taxNumber", words.taxNumber, { maxLength: 40 }),
});

/** When the restaurant is open. Call `update` after each change. */
export function openingFields() {
  const [zone, hours, refusing] = [zoneField(), hoursField(), refusingField()];
  hours.element.addEventListener("input", () => {
    // It is proposed with the first hours, and goes with the last.
    const hasHours = hours.get().length > 0;
    if (refusing.element.hidden || !hasHours) refusing.input.checked = hasHours;
    if (hasHours) proposeZone(zone);
  });
  refusing.element.addEventListener("input", () => proposeZone(zone));
  return { hours, refusing, zone, update: () => refusing.element.hidden = hours.get().length === 0 };
}

/** Without accounts, everybody may order unless the restaurant says otherwise. @param {Member} member */
export const guestsField = (member) =>
  radioField("guests", words.guests, words.guestRules, member.id ? "invited" : "anybody");

/** Gives the desk the restaurant's new name. @param {string} name */
export function showName(name) {
  document.title = restaurant.name = name;
  write(/** @type {Element} */ (document.querySelector(".top h1")), name);
}

/** Everything that a restaurant says about itself, and its charges. @param {Member} member */
export function restaurantForm(member) {
  const { name, address, phone, taxNumber } = aboutFields();
  const [logo, colour, preview] = [logoField(), colourField(), new Preview()];
  const { hours, refusing, zone, update } = openingFields();
  const closedDates = closedDatesField();
  closedDates.element.addEventListener("input", () => proposeZone(zone));
  const [country, guests] = [countryField(), guestsField(member)];
  const [currency, invoices, retention] = [ownCurrencyField(), invoicesField(), retentionField()];
  const fields = [
    name,
    address,
    country,
    phone,
    taxNumber,
    currency,
    invoices,
    logo,
    colour,
    hours,
    refusing,
    closedDates,
    zone,
    guests,
    retention,
  ];
  const settings = new SharedRecord(fields, { path: "/settings", method: "PATCH", read: () => ask("/settings") });
  const charges = chargesRecord();
  const noCharges = make("p.hint", { hidden: true });
  const amounts = make("div.amounts", null, ...charges.fields.map(({ element }) => element));

  /** The rest can be changed without them, if there is no menu yet or they are refused. */
  const loadCharges = async () => {
    /** @type {Field[]} */
    let clashes = [];
    let refusal = "";
    try {
      clashes = await charges.load();
    } catch (error) {
      if (!(error instanceof Refused)) throw error;
      refusal = error.code === "menu_not_found" ? words.chargesNeedMenu : reason(error);
    }
    write(noCharges, refusal);
    noCharges.hidden = !refusal;
    amounts.hidden = Boolean(refusal);
    return clashes;
  };

  const parts = make(
    "div.parts",
    null,
    make(
      "div",
      null,
      section(words.restaurant, name, address, country, phone, taxNumber, currency),
      section(words.openingHours, hours, refusing, zone),
      section(closedDates.label, closedDates),
      section(invoices.label, invoices),
    ),
    make(
      "div",
      null,
      section(words.look, logo, colour, preview.element),
      section(words.charges, noCharges, amounts),
      make("section", null, guests.element),
      section(retention.label, retention),
    ),
  );
  return new RecordForm([settings, charges], parts, {
    load: async () => [...await settings.load(), ...await loadCharges()],
    changed: () => {
      preview.show({ name: name.get(), logo: logo.get(), colour: colour.get() });
      invoices.india.hidden = !isInIndia(country.get(), currency.get());
      update();
    },
    saved: (saved) => {
      if (saved.includes(name)) showName(name.get());
      if (saved.includes(country)) setDeskCountry(country.get(), restaurant.country);
      // The charges show its sign.
      if (saved.includes(currency)) attempt(loadCharges);
      if (saved.includes(colour)) document.documentElement.style.setProperty("--brand", colour.get());
    },
  });
}
