/**
 * What the total consists of, and the invoices and credit notes that it must agree with.
 *
 * @module
 */

import { invoiceFile, invoices } from "../../client/invoices.js";
import { sum } from "../../client/money.js";
import { day, instantOf, wallTime } from "../../shared/days.js";
import { button, list, make, pending, write } from "../../shared/dom.js";
import { reason } from "../../shared/http.js";
import { amountRow, effect, exactly, invoiceSheet, titleOf } from "../../shared/invoice.js";
import { attempt, sheet } from "../../shared/sheet.js";
import { dayAndTime, percent } from "../../shared/text.js";
import { ask, restaurant } from "../data/api.js";
import { placeOf } from "../data/orders.js";
import { words } from "../data/words.js";
import { saveFile } from "../parts/save-file.js";

/**
 * @import { Invoice, Sums } from "../../client/invoices.js"
 * @import { Sales } from "../data/sales.js"
 */

const pageSize = 10;

/**
 * @param {Sums} sums
 * @param {Sales["taxes"]} taxes
 * @param {Sales["received"]} received
 * @param {Sales["reconciliation"]} reconciliation
 * @param {string} currency
 */
export function takings(sums, taxes, received, reconciliation, currency) {
  const { takings: texts } = words;
  /** @param {keyof Sums & keyof typeof texts} name */
  const row = (name) => amountRow(texts[name], sums[name], currency);
  const open = sum([sums.total, -sums.invoiced, sums.credited], currency);
  /** @param {(HTMLElement | false)[]} parts @param {HTMLElement} [total] */
  const table = (parts, total) => make("table", null, make("tbody", null, parts), total && make("tfoot", null, total));
  const differences = /** @type {(keyof typeof reconciliation)[]} */ (Object.keys(texts.differences))
    .filter((name) => reconciliation[name]).map((name) =>
      amountRow(texts.differences[name], reconciliation[name], currency)
    );
  // A restaurant that takes no payments here has nothing to reconcile.
  const showsReconciliation = differences.length > 0 &&
    (received.length > 0 || reconciliation.notBilled !== -sums.total);
  return [
    make("h3", null, texts.title),
    table([row("sales"), row("tax"), row("delivery"), row("tips")], row("total")),
    table([
      row("invoiced"),
      amountRow(texts.credited, -sums.credited, currency),
      open !== 0 && amountRow(texts.notInvoiced, open, currency),
    ]),
    table([
      amountRow(texts.discounts, sums.discounts, currency, texts.discountsHint),
      amountRow(texts.paidBack, sums.paidBack, currency, texts.paidBackHint),
    ]),
    ...taxes.length === 0 ? [] : [
      make("h3", null, texts.taxesByRate),
      table(
        taxes.map(({ name, rate = 0, taxableValue = 0, amount }) =>
          name
            ? amountRow(`${name} ${percent(rate)}`, amount, currency, texts.taxOn(exactly(taxableValue, currency)))
            : amountRow(words.tax, amount, currency)
        ),
      ),
    ],
    ...received.length === 0 ? [] : [
      make("h3", null, texts.received, make("small", null, texts.receivedHint)),
      table(received.map(({ method, amount }) => amountRow(words[`method_${method}`], amount, currency))),
    ],
    ...!showsReconciliation ? [] : [
      make("h3", null, texts.reconciliation),
      table(
        [amountRow(words.sold, sums.total, currency), ...differences],
        amountRow(texts.received, sum(received.map(({ amount }) => amount), currency), currency),
      ),
    ],
  ];
}

/** @param {Invoice} invoice */
const show = (invoice) =>
  sheet(invoice.number, () => [
    invoiceSheet(invoice),
    button(words.print, () =>
      attempt(async () => (await pending(import("../parts/paper.js"))).printInvoice(invoice)), "main"),
  ]);

/** Asks for dates, by default this month's, and saves the invoices that were issued on them. @param {string} zone */
function saveForAccountant(zone) {
  const { takings: texts } = words;
  const today = new Date(wallTime(Date.now(), zone)).toISOString().slice(0, 10);
  const [first, last] = [`${today.slice(0, 8)}01`, today].map((value) =>
    make("input", { type: "date", required: true, min: "2000-01-01", max: today, value })
  );
  const trouble = make("p.warning", { role: "alert" });
  return sheet(texts.download, (close) => {
    /** @param {SubmitEvent} event */
    const onsubmit = async (event) => {
      event.preventDefault();
      const [start, end] = [first.value, last.value].sort();
      const [from, to] = [Date.parse(start), Date.parse(end) + day].map((wall) => instantOf(wall, zone));
      try {
        const file = /** @type {Blob} */ (await invoiceFile(ask, { from, to, details: true }));
        saveFile(file, `${restaurant.tenant}-invoices-${start}-${end}.csv`);
        close();
      } catch (error) {
        write(trouble, reason(error));
      }
    };
    return [make(
      "form",
      { onsubmit },
      make("p.hint", null, texts.downloadHint),
      make("label", null, make("span", null, texts.from), first),
      make("label", null, make("span", null, texts.to), last),
      trouble,
      make("button.main", null, texts.save),
    )];
  });
}

/** The invoices and credit notes for the orders of some time, the highest number first. */
export class InvoiceList {
  #list = make("ul");
  #none = make("p.hint", null, words.takings.noInvoices);
  #more = button(words.showMore, () => this.#show(this.#shown + 5 * pageSize), "quiet");
  /** @type {Invoice[]} */
  #all = [];
  #period = "";
  /** The period and its sums when all were read. */
  #known = "";
  #zone = "";
  #shown = pageSize;
  element = make(
    "section.invoices",
    null,
    make("h3", null, words.takings.invoices),
    this.#none,
    this.#list,
    make("div.ways", null, this.#more, button(words.takings.download, () => saveForAccountant(this.#zone))),
  );

  /**
   * The server lists them by their orders, so one page would have gaps in its numbers. All are read, if the sums have changed.
   *
   * @param {Sales} sales
   * @param {string} zone
   */
  async load({ period: { from, to }, sum }, zone) {
    const period = `from=${from}&to=${to}`;
    const state = `${period} ${sum.invoiced} ${sum.credited} ${sum.refunded}`;
    if (period !== this.#period) this.#shown = pageSize;
    [this.#period, this.#zone] = [period, zone];
    if (state === this.#known) return;
    /** @type {Invoice[]} */
    const all = [];
    /** @type {string | undefined} */
    let token;
    do {
      const page = await invoices(ask, { from, to, by: "ordered" }, { size: 200, token });
      all.push(...page.invoices);
      token = page.nextPageToken;
    } while (token);
    if (period !== this.#period) return;
    const { compare } = new Intl.Collator("en", { numeric: true });
    [this.#all, this.#known] = [all.sort((one, other) => compare(other.number, one.number)), state];
    this.#show(this.#shown);
  }

  /** @param {number} count */
  #show(count) {
    this.#shown = count;
    this.#none.hidden = this.#all.length > 0;
    this.#more.hidden = this.#all.length <= count;
    list(this.#list, this.#all.slice(0, count), ({ id }) => id, row, () => {});
  }
}

/** @param {Invoice} invoice */
function row(invoice) {
  const detail = [invoice.kind === "credit_note" && titleOf(invoice), placeOf(invoice), dayAndTime(invoice.issuedAt)];
  const label = [
    make("span", null, invoice.number, make("small", null, detail.filter(Boolean).join(" · "))),
    make("b", null, exactly(effect(invoice), invoice.currency)),
  ];
  return make("li", null, button(label, () => show(invoice)));
}
