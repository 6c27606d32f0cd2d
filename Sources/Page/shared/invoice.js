/**
 * An invoice or a credit note, as staff print it and guests see it.
 *
 * @module
 */

import { sum } from "../client/money.js";
import { addressText } from "./address.js";
import { zoneNamed } from "./days.js";
import { make } from "./dom.js";
import { numberFormat } from "./region.js";
import { locale, percent, wishes, words } from "./text.js";

/** @import { Invoice } from "../client/invoices.js" */
/**
 * An invoice, or a bill that has neither kind nor number.
 *
 * @typedef {import("../client/api.d.ts").ProForma & Partial<Invoice>} Paper
 */

/**
 * What an invoice does not keep, because it may be erased.
 *
 * @typedef {object} Recipient
 * @property {string} [name]
 * @property {string} [phone]
 * @property {string} [address]
 * @property {number} [wantedAt]
 */

/**
 * @param {{ contact?: import("../client/fulfilment.js").Contact, wantedAt?: number, orderType?: string }} order
 * @returns {Recipient}
 */
export const recipientOf = ({ contact: { name, phone, deliveryAddress } = {}, wantedAt, orderType }) => ({
  name,
  phone,
  address: orderType === "delivery" ? addressText(deliveryAddress) : undefined,
  wantedAt,
});

/** With all decimals, so that a column of amounts lines up. @param {number} amount @param {string} currency */
export const exactly = (amount, currency) =>
  numberFormat({ style: "currency", currency, currencyDisplay: "narrowSymbol" }).format(amount + 0);

/** Whether a tax number has the form of India's. @param {string} number */
const isGSTIN = (number) => /^\d\d[A-Z]{5}\d{4}[A-Z\d]{4}$/i.test(number);

/** What it adds to the sales. @param {Invoice} invoice */
export const effect = ({ kind, total }) => kind === "invoice" ? total : -total;

/** What invoices less credit notes come to. @param {Invoice[]} invoices */
export const balance = (invoices) => sum(invoices.map(effect), invoices[0].currency);

/** @param {Paper} invoice */
const isBillOfSupply = ({ seller, taxes }) => Boolean(seller.isComposition) && taxes.length === 0;

/** Rule 46A of the CGST Rules: taxed and exempt dishes for a buyer without a GSTIN. @param {Paper} invoice */
const isInvoiceCumBill = ({ seller, buyer, taxes, taxGroups = [] }) =>
  isGSTIN(seller.taxNumber ?? "") && !buyer && taxes.length > 0 && taxGroups.some(({ rates }) => rates.length === 0);

/** @param {Paper} invoice */
export function titleOf(invoice) {
  const { invoice: texts } = words;
  if (invoice.kind !== "invoice") return invoice.kind ? texts.creditNote : texts.proForma;
  if (isInvoiceCumBill(invoice)) return texts.invoiceCumBill;
  return isBillOfSupply(invoice) ? texts.billOfSupply : invoice.seller.taxNumber ? texts.taxInvoice : texts.plain;
}

/** @param {string} number */
const taxNumberLine = (number) => `${isGSTIN(number) ? "GSTIN" : words.invoice.taxNumber}: ${number}`;

/** @param {string} name @param {number} amount @param {string} currency @param {string} [detail] */
export const amountRow = (name, amount, currency, detail) =>
  make(
    "tr",
    null,
    make("th", { scope: "row" }, name, detail && make("small", null, detail)),
    make("td", null, exactly(amount, currency)),
  );

/** The dishes, the way from them to the taxable value, and from that to the total. @param {Paper} invoice */
function amounts(invoice) {
  const { currency, items, taxes, discount, adjustment, taxGroups, deliveryTax = 0 } = invoice;
  const { invoice: texts } = words;
  /** @param {string} name @param {number} amount */
  const unlessZero = (name, amount) => amount !== 0 && amountRow(name, amount, currency);
  const included = sum(taxes.filter(({ included }) => included).map(({ amount }) => amount), currency);
  const dishes = items.toSorted((one, other) => Math.sign(other.quantity) - Math.sign(one.quantity)).map((item) => {
    const each = Math.abs(item.quantity) > 1 && texts.each(exactly(item.price, currency));
    const detail = [wishes(item), each].filter(Boolean).join(" · ");
    return amountRow(`${item.quantity} × ${item.dishName}`, item.amount, currency, detail);
  });
  const isTaxed = taxes.length > 0;
  const fee = unlessZero(texts.deliveryFee, sum([invoice.delivery, deliveryTax], currency));
  const groups = taxGroups?.map(({ rates, taxableValue }) => {
    const names = rates.map(({ name, rate }) => `${name} ${percent(rate)}`).join(" + ");
    return amountRow(names ? `${texts.taxableValue} (${names})` : texts.exempt, taxableValue, currency);
  });
  const isFeeTaxed = taxGroups &&
    sum(taxGroups.map(({ taxableValue }) => taxableValue), currency) !== invoice.taxableValue;
  return make(
    "table",
    null,
    dishes.length > 0 && make("tbody", null, dishes),
    make(
      "tbody",
      null,
      dishes.length > 0 && (!isTaxed || Boolean(groups) || invoice.itemsTotal !== invoice.taxableValue) &&
        amountRow(texts.items, invoice.itemsTotal, currency),
      unlessZero(words.discount, -discount),
      unlessZero(dishes.length > 0 ? texts.adjustment : texts.refund, adjustment),
      isFeeTaxed && fee,
      unlessZero(texts.lessIncluded, -included),
      groups ?? (isTaxed && amountRow(texts.taxableValue, invoice.taxableValue, currency)),
      taxes.map(({ name, rate = 0, amount }) =>
        amountRow(name ? `${name} ${percent(rate)}` : words.tax, amount, currency)
      ),
      !isFeeTaxed && fee,
      unlessZero(words.tip, invoice.tip),
    ),
    make(
      "tfoot",
      null,
      amountRow(invoice.kind === "credit_note" ? texts.credited : words.total, invoice.total, currency),
    ),
  );
}

/**
 * @param {Paper} invoice
 * @param {Recipient} [recipient]
 * @returns {HTMLElement}
 */
export function invoiceSheet(invoice, { name, phone, address, wantedAt } = {}) {
  const { seller, buyer, table, corrects = [] } = invoice;
  const { invoice: texts } = words;
  /** @param {number} time @param {"short"} [timeStyle] */
  const date = (time, timeStyle) =>
    new Intl.DateTimeFormat(locale, { dateStyle: "medium", timeStyle, timeZone: zoneNamed(seller.timeZone) })
      .format(time);
  const numbers = invoice.orders.flatMap(({ number }) => number ? `#${number}` : []).join(", ");
  const facts = [
    [texts.number, invoice.number],
    [texts.date, date(invoice.issuedAt, "short")],
    [texts.against, corrects.map(({ number, issuedAt }) => `${number}, ${date(issuedAt)}`).join("\n")],
    [texts.order, [numbers, table ? texts.table(table) : texts[invoice.orderType]].filter(Boolean).join(" · ")],
    [texts.wantedAt, wantedAt && date(wantedAt, "short")],
    [texts.buyer, buyer && [buyer.name, buyer.address, taxNumberLine(buyer.taxNumber)].filter(Boolean).join("\n")],
    [texts.to, [name, address, phone].filter(Boolean).join("\n")],
  ];
  return make(
    "section.invoice",
    null,
    // Rule 5 of the CGST Rules prescribes these words, at the top.
    isBillOfSupply(invoice) &&
      make("p", { lang: "en" }, "Composition taxable person, not eligible to collect tax on supplies"),
    make(
      "div.seller",
      null,
      make("b", null, seller.name),
      [
        seller.address,
        seller.phone,
        seller.taxNumber && taxNumberLine(seller.taxNumber),
        seller.fssaiNumber && `FSSAI: ${seller.fssaiNumber}`,
      ]
        .map((text) => text && make("p", null, text)),
    ),
    make("h3", null, titleOf(invoice)),
    make("dl", null, facts.flatMap(([term, text]) => text ? [make("dt", null, term), make("dd", null, text)] : [])),
    amounts(invoice),
    seller.footer && make("p", null, seller.footer),
  );
}
