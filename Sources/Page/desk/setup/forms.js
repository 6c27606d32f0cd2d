/**
 * The steps that are forms: the fields of the settings that a new restaurant needs.
 *
 * @module
 */

import { button, make, write } from "../../shared/dom.js";
import { Refused } from "../../shared/http.js";
import { region } from "../../shared/region.js";
import { ask } from "../data/api.js";
import { SharedRecord } from "../data/shared-record.js";
import { words } from "../data/words.js";
import { changed, ownCurrencyField } from "../parts/fields.js";
import { RecordForm } from "../parts/record-form.js";
import { chargesRecord } from "../settings/charges.js";
import { invoicesField, isInIndia } from "../settings/invoices.js";
import { paymentsRecord } from "../settings/payments.js";
import { aboutFields, guestsField, openingFields, showName } from "../settings/restaurant.js";
import { readSymbol, serviceField } from "../settings/service.js";
import { needsMenu, panel } from "./pieces.js";

/**
 * @import { Field } from "../data/shared-record.js"
 * @import { FormOptions } from "../parts/record-form.js"
 * @import { Desk, Step } from "./step.js"
 */

const texts = words.setupSteps;

/** @param {Field[]} fields */
const settingsRecord = (fields) =>
  new SharedRecord(fields, { path: "/settings", method: "PATCH", read: () => ask("/settings") });

/**
 * @param {SharedRecord[]} records
 * @param {HTMLElement[]} panels
 * @param {Partial<FormOptions> & { submit: () => void, lacks?: () => string | false }} options
 * @returns {Step}
 */
function formStep(records, panels, { lacks, ...options }) {
  const form = new RecordForm(records, make("div.parts", null, panels), {
    load: async () => (await Promise.all(records.map((record) => record.load()))).flat(),
    ...options,
  });
  /** @type {Promise<void> | undefined} */
  let loading;
  return {
    element: form.element,
    open: () => loading = form.load(),
    mayLeave: () => form.mayLeave(),
    skip: () => form.undo(),
    finish: async () => {
      await loading;
      return form.isLoaded && (lacks?.() || await form.save());
    },
  };
}

/** @param {Desk} _ @param {() => void} submit */
export function restaurant(_, submit) {
  const { name, address, phone } = aboutFields();
  const currency = ownCurrencyField();
  const record = settingsRecord([name, address, phone, currency]);
  return formStep([record], [panel(name.element, address.element, phone.element, currency.element)], {
    submit,
    saved: (saved) => saved.includes(name) && showName(name.get()),
  });
}

/** @param {Desk} _ @param {() => void} submit */
export function tax(_, submit) {
  const { taxNumber } = aboutFields();
  const invoices = invoicesField();
  const [settings, charges] = [settingsRecord([taxNumber, invoices]), chargesRecord()];
  const [rates] = charges.fields;
  const gst = button(texts.tax.gst, () => {
    rates.set({ rates: [{ name: "CGST", rate: 2.5 }, { name: "SGST", rate: 2.5 }], deliveryFee: "standard" });
    invoices.proposeFooter();
    changed(rates.element);
    rates.element.querySelector("input")?.focus();
  });
  const [noMenu, amounts] = [needsMenu(texts.tax.needsMenu), panel(gst, rates.element)];
  let currency = "";
  return formStep([settings, charges], [noMenu, amounts, panel(taxNumber.element, invoices.india)], {
    submit,
    load: async () => {
      try {
        ({ currency } = await ask("/menu"));
      } catch (error) {
        if (!(error instanceof Refused) || error.code !== "menu_not_found") throw error;
      }
      [noMenu.hidden, amounts.hidden] = [Boolean(currency), !currency];
      invoices.india.hidden = !currency || !isInIndia(region.country, currency);
      return [...await settings.load(), ...currency ? await charges.load() : []];
    },
    changed: () => gst.hidden = invoices.india.hidden || Boolean(rates.get().rates),
    lacks: () => !currency && words.setup.needsMenu,
  });
}

/** @param {Desk} _ @param {() => void} submit */
export function hours(_, submit) {
  const { hours, refusing, zone, update } = openingFields();
  const fields = [hours, refusing, zone];
  return formStep([settingsRecord(fields)], [panel(...fields.map(({ element }) => element))], {
    submit,
    changed: update,
  });
}

/** @param {Desk} desk @param {() => void} submit */
export function service({ member }, submit) {
  const currency = new Text();
  const [offered, guests] = [serviceField(currency), guestsField(member)];
  const record = settingsRecord([offered, guests]);
  const noVisitors = make("p.warning", { role: "status" });
  return formStep([record], [offered.element, panel(guests.element, noVisitors)], {
    submit,
    load: async () => {
      await readSymbol(currency);
      return record.load();
    },
    changed: () => {
      const isClosed = guests.get() !== "anybody" &&
        offered.get().orderTypes.some((/** @type {string} */ type) => type !== "dine-in");
      write(noVisitors, isClosed ? texts.service.noVisitors(words.guestRules.anybody.title) : "");
    },
  });
}

/** @param {Desk} _ @param {() => void} submit */
export function payments(_, submit) {
  const { record, ways, about } = paymentsRecord();
  return formStep([record], [panel(ways.element)], {
    submit,
    about,
    lacks: () => ways.get().length === 0 && texts.payments.lacks,
  });
}
