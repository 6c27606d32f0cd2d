/**
 * What the total consists of, and the invoices and credit notes that it must agree with.
 *
 * @module
 */

import { invoiceFile, invoices } from "../../client/invoices.js";
import { sum } from "../../client/money.js";
import { day, instantOf, wallTime } from "../../shared/days.js";
import { button, list, make, write } from "../../shared/dom.js";
import { reason } from "../../shared/http.js";
import { amountRow, effect, exactly, invoiceSheet, titleOf } from "../../shared/invoice.js";
import { attempt, sheet } from "../../shared/sheet.js";
import { dayAndTime } from "../../shared/text.js";
import { ask, restaurant } from "../data/api.js";
import { placeOf } from "../data/orders.js";
import { words } from "../data/words.js";
import { saveFile } from "../parts/save-file.js";

/** @import { Invoice, Sums } from "../../client/invoices.js" */

const pageSize = 10;

/** @param {Sums} sums @param {string} currency */
export function takings(sums, currency) {
  const { takings: texts } = words;
  /** @param {keyof Sums & keyof typeof texts} name */
  const row = (name) => amountRow(texts[name], sums[name], currency);
  const open = sum([sums.total, -sums.invoiced, sums.credited], currency);
  /** @param {(HTMLElement | false)[]} parts @param {HTMLElement} [total] */
  const table = (parts, total) => make("table", null, make("tbody", null, parts), total && make("tfoot", null, total));
  return [
    make("h3", null, texts.title),
    table([row("sales"), row("tax"), row("delivery"), row("tips")], row("total")),
    table([
      row("invoiced"),
      amountRow(texts.credited, -sums.credited, currency),
      open !== 0 && amountRow(texts.notInvoiced, open, currency),
    ]),
    table([amountRow(texts.paidBack, sums.paidBack, currency, texts.paidBackHint)]),
  ];
}

/** @param {Invoice} invoice */
const show = (invoice) =>
  sheet(invoice.number, () => [
    invoiceSheet(invoice),
    button(words.print, () => attempt(async () => (await import("../parts/paper.js")).printInvoice(invoice)), "main"),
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
        const file = /** @type {Blob} */ (await invoiceFile(ask, { from, to }));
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

/** The invoices and credit notes for the orders of some time, newest order first. */
export class InvoiceList {
  #list = make("ul");
  #none = make("p.hint", null, words.takings.noInvoices);
  #more = button(words.showMore, () => attempt(() => this.#read(this.#shown + 5 * pageSize)), "quiet");
  #period = { from: 0, to: 0 };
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

  /** @param {{ from: number, to: number }} period @param {string} zone */
  load(period, zone) {
    const isSame = period.from === this.#period.from && period.to === this.#period.to;
    if (!isSame) this.#period = period;
    this.#zone = zone;
    return this.#read(isSame ? this.#shown : pageSize);
  }

  /** @param {number} count */
  async #read(count) {
    const period = this.#period;
    this.#shown = count;
    /** @type {Invoice[]} */
    const found = [];
    /** @type {string | undefined} */
    let token;
    do {
      const page = await invoices(ask, { ...period, by: "ordered" }, {
        size: Math.min(count - found.length, 200),
        token,
      });
      found.push(...page.invoices);
      token = page.nextPageToken;
    } while (token && found.length < count);
    if (period !== this.#period || count !== this.#shown) return;
    found.sort((one, other) => other.orderedAt - one.orderedAt || other.issuedAt - one.issuedAt);
    this.#none.hidden = found.length > 0;
    this.#more.hidden = !token;
    list(this.#list, found, ({ id }) => id, row, () => {});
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
