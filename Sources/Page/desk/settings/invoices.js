import { hour } from "../../shared/days.js";
import { make } from "../../shared/dom.js";
import { locale } from "../../shared/text.js";
import { latestDayEnd } from "../data/sales.js";
import { words } from "../data/words.js";
import { checkOption, labelled } from "../parts/fields.js";

/** @import { Field } from "../data/shared-record.js" */
/** @typedef {import("../../client/api.d.ts").InvoiceSettings} InvoiceSettings */

/** @param {Partial<InvoiceSettings>} [settings] @returns {InvoiceSettings} */
const clean = (
  { dayEndsAt = "", yearBeginsIn = 4, prefix = "", footer = "", fssaiNumber = "", isComposition = false } = {},
) => ({
  dayEndsAt,
  yearBeginsIn,
  prefix,
  footer,
  fssaiNumber,
  isComposition,
});

/** @param {number} wall @param {Intl.DateTimeFormatOptions} options */
const text = (wall, options) => new Intl.DateTimeFormat(locale, { timeZone: "UTC", ...options }).format(wall);

/** Without a country the currency decides. @param {string | undefined} country @param {string} currency */
export const isInIndia = (country, currency) => country ? country === "IN" : ["", "INR"].includes(currency);

/** The service code of restaurants, and the statement that rule 46 of the CGST Rules asks for. */
const gstFooter = "SAC 996331. Tax is not payable on reverse charge.";

/**
 * When the business day ends, and how invoices are numbered and end. `india` has the fields that only India needs.
 *
 * @returns {Field & { india: HTMLElement, proposeFooter: () => void }}
 */
export function invoicesField() {
  const { invoiceSettings: texts } = words;
  const hours = Array.from(
    { length: latestDayEnd + 1 },
    (_, index) => new Option(text(index * hour, { timeStyle: "short" }), `${String(index).padStart(2, "0")}:00`),
  );
  const months = Array.from(
    { length: 12 },
    (_, index) => new Option(text(Date.UTC(2024, index), { month: "long" }), `${index + 1}`),
  );
  const dayEnd = make("select", null, new Option(texts.afterClosing, ""), hours);
  const month = make("select", null, months);
  const prefix = make("input", { maxLength: 3, pattern: "[A-Za-z0-9]*", autocapitalize: "characters" });
  const footer = make("textarea", { rows: 2, maxLength: 500 });
  const fssai = make("input", { name: "fssaiNumber", inputMode: "numeric", pattern: "[0-9]{14}", maxLength: 14 });
  const composition = checkOption(texts.composition, texts.compositionHint);
  const india = make(
    "div.tax-rules",
    { hidden: true },
    labelled(texts.fssai, fssai, texts.fssaiHint),
    composition.element,
  );
  return {
    india,
    proposeFooter: () => footer.value ||= gstFooter,
    name: "invoices",
    label: words.takings.invoices,
    element: make(
      "div.all.invoicing",
      null,
      labelled(texts.dayEndsAt, dayEnd, texts.dayHint),
      labelled(texts.yearBeginsIn, month),
      labelled(texts.prefix, prefix, texts.prefixHint),
      labelled(texts.footer, footer, texts.footerHint),
      india,
    ),
    get: () => ({
      dayEndsAt: dayEnd.value,
      yearBeginsIn: Number(month.value),
      prefix: prefix.value.trim(),
      footer: footer.value.trim(),
      fssaiNumber: fssai.value,
      isComposition: composition.input.checked,
    }),
    set: (/** @type {InvoiceSettings} */ settings) => {
      dayEnd.value = settings.dayEndsAt;
      month.value = `${settings.yearBeginsIn}`;
      prefix.value = settings.prefix;
      footer.value = settings.footer;
      fssai.value = settings.fssaiNumber;
      composition.input.checked = settings.isComposition;
    },
    clean,
  };
}
