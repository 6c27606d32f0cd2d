/**
 * What is printed on paper of 80 mm: tickets for the kitchen, a label for each bag, invoices and credit notes.
 *
 * @module
 */

import { issueInvoice } from "../../client/invoices.js";
import { sum } from "../../client/money.js";
import { isSameDay, zones } from "../../shared/days.js";
import { make } from "../../shared/dom.js";
import { amountRow, balance, invoiceSheet, recipientOf } from "../../shared/invoice.js";
import { attempt } from "../../shared/sheet.js";
import { dayAndTime, locale, money, wishes } from "../../shared/text.js";
import { otherAllergies } from "../data/allergies.js";
import { ask } from "../data/api.js";
import { overpaid, paid } from "../data/bill-facts.js";
import { addressOf, pathOf } from "../data/customers.js";
import { nameOf, phoneOf, placeOf } from "../data/orders.js";
import { words } from "../data/words.js";

/**
 * @import { Invoice } from "../../client/invoices.js"
 * @import { Bill } from "../../pay/bill.js"
 * @import { Recipient } from "../../shared/invoice.js"
 * @import { OrderItem, PlacedOrder } from "../data/orders.js"
 */

/**
 * Who gets an order. One without a contact, as from a voice agent, goes to its customer, if the reader may know them.
 *
 * @param {PlacedOrder} order
 * @returns {Promise<Recipient>}
 */
async function recipient(order) {
  const phone = phoneOf(order);
  if (order.contact || order.orderType === "dine-in" || !phone || !/^\+?\d+$/.test(phone)) return recipientOf(order);
  const to = { ...recipientOf(order), name: order.customerName, phone };
  // The kitchen needs its ticket even if the address cannot be read.
  if (order.orderType === "delivery") await attempt(async () => to.address = addressOf(await ask(pathOf({ phone }))));
  return to;
}

/** Paper is read in the restaurant, so it needs no name of a time zone. @param {number} time */
const clock = (time) =>
  new Intl.DateTimeFormat(locale, { timeStyle: "short", timeZone: zones.shown || undefined }).format(time);

/** Where it goes, and when. @param {PlacedOrder} order */
function whereAndWhen(order) {
  const { round, wantedAt, createdAt } = order;
  const place = placeOf(order);
  const time = wantedAt && (isSameDay(wantedAt, createdAt) ? clock : dayAndTime)(wantedAt);
  return [
    make("p.where", null, round && round > 1 ? `${place} · ${words.paper.round(round)}` : place),
    time && make("p.where", null, words.paper.wantedAt(time)),
  ];
}

/** For the rider, or for calling out. @param {PlacedOrder} order @param {Recipient} to */
const reach = ({ contact, customerName }, { name = customerName, phone, address }) => [
  make("p", null, [name, phone].filter(Boolean).join(" · ")),
  address && make("p", null, make("b", null, address)),
  contact?.note && make("p.lines", null, words.paper.forRider(contact.note)),
];

/** A note has a frame, because it may be about an allergy. @param {OrderItem} item */
function dish({ quantity, dishName, size, options, customization }) {
  const chosen = wishes({ size, options });
  return make(
    "li",
    null,
    make("b", null, `${quantity} ×`),
    make(
      "span",
      null,
      dishName,
      chosen && make("small", null, chosen),
      customization && make("strong.remark", null, customization),
    ),
  );
}

/** The dishes of each person, in the order in which they chose. @param {PlacedOrder} order */
const bags = ({ items }) => [...Map.groupBy(items, ({ addedBy }) => addedBy)];

/** What differs from a ticket that was printed earlier. @param {PlacedOrder} order */
function changes({ changes = [] }) {
  /** @param {OrderItem} item */
  const text = (item) => `${item.quantity} × ${item.dishName}`;
  const rows = changes.map(({ before, after, reason }) =>
    make(
      "p",
      null,
      make("s", null, text(before)),
      ` → ${after ? text(after) : words.paper.removed}`,
      reason && make("small", null, words.commonReason(reason)),
    )
  );
  return rows.length > 0 && make("div.amended", null, make("h2", null, words.paper.changed), rows);
}

/** Those that stand on none of these lines. @param {OrderItem[]} items @param {PlacedOrder[]} rounds */
const allergies = (items, rounds) =>
  otherAllergies({ items }, rounds).map(({ note, name }) =>
    make("strong.remark", null, `${[words.allergy, name].filter(Boolean).join(" · ")}: ${note}`)
  );

/**
 * What the rider must collect. Without a bill that is the total.
 *
 * @param {PlacedOrder} order
 * @returns {Promise<string[]>}
 */
async function toCollect({ id, orderType, status, total, currency }) {
  if (orderType !== "delivery" || status === "cancelled") return [];
  try {
    const { owed = total, claimed = 0 } = await ask(`/orders/${encodeURIComponent(id)}/balance`);
    if (owed <= 0) return [words.paper.prepaid];
    const rest = sum([owed, -claimed], currency);
    return [
      ...rest > 0 ? [words.paper.collect(money(rest, currency))] : [],
      ...claimed > 0 ? [words.paper.beingChecked(money(claimed, currency))] : [],
    ];
  } catch {
    // The kitchen needs its ticket even without a connection.
    return [words.paper.checkPayment];
  }
}

/**
 * For the kitchen: large, without prices.
 *
 * @param {PlacedOrder} order
 * @param {Recipient} to
 * @param {PlacedOrder[]} rounds
 * @param {string[]} payment
 */
const ticket = (order, to, rounds, payment) =>
  make(
    "section.ticket",
    null,
    make(
      "header",
      null,
      make("h1", null, nameOf(order)),
      order.status === "cancelled" && make("strong.remark", null, words.status_cancelled),
      whereAndWhen(order),
      order.startAt && make("p", null, words.paper.startAt(clock(order.startAt))),
      reach(order, to),
      payment.map((line) => make("p.where", null, line)),
      make("time", null, dayAndTime(order.createdAt)),
    ),
    allergies(order.items, rounds),
    changes(order),
    bags(order).flatMap(([name, items], _, { length }) => [
      length > 1 && make("h2", null, name ?? words.forAll),
      make("ul", null, items.map(dish)),
    ]),
  );

/** One for each person's bag. @param {PlacedOrder} order @param {Recipient} to @param {PlacedOrder[]} rounds */
const labels = (order, to, rounds) =>
  bags(order).map(([name, items], index, { length }) =>
    make(
      "section.label",
      null,
      make(
        "header",
        null,
        make("h1", null, name ?? to.name ?? order.customerName ?? nameOf(order)),
        make("p", null, `${nameOf(order)} · ${words.bag(index + 1, length)}`),
        whereAndWhen(order),
        reach(order, to),
      ),
      allergies(items, rounds),
      make("ul", null, items.map(dish)),
    )
  );

/** What is paid, and what is not. @param {Bill} [bill] */
function paymentRows(bill) {
  if (!bill || paid(bill) === 0 && !bill.writtenOff) return [];
  const { currency, owed, writtenOff, payments } = bill;
  const rounding = sum(payments.map(({ status, rounding = 0 }) => status === "paid" ? rounding : 0), currency);
  return [
    rounding !== 0 && amountRow(words.till.rounding, rounding, currency),
    amountRow(words.isPaid, sum([paid(bill), rounding], currency), currency),
    overpaid(bill) > 0 && amountRow(words.toRefund, overpaid(bill), currency),
    writtenOff ? amountRow(words.paper.unpaid, writtenOff, currency) : amountRow(words.toPay, owed, currency),
  ].filter(Boolean);
}

/**
 * Invoices and credit notes of one order or table, each with the logo and room for a signature.
 *
 * @param {Invoice[]} invoices
 * @param {PlacedOrder} order One that they are for.
 * @param {Bill} [bill] What is paid already.
 */
async function invoicePages(invoices, order, bill) {
  const [{ logo }, to] = await Promise.all([ask("/settings"), recipient(order)]);
  const { currency } = order;
  return invoices.map((invoice, index) => {
    const page = invoiceSheet(invoice, to);
    if (logo) page.prepend(make("img", { src: logo, alt: "" }));
    const rows = index < invoices.length - 1 ? [] : [
      ...index > 0 ? [amountRow(words.invoice.balance, balance(invoices), currency)] : [],
      ...paymentRows(bill),
    ];
    page.querySelector("tfoot")?.append(...rows);
    if (invoice.seller.taxNumber) page.append(make("p.signature", null, words.paper.signature));
    if (invoice.kind === "invoice") page.append(make("p", null, words.thanks));
    return page;
  });
}

/**
 * Opens the browser's print dialog with a paper. An invoice is issued if there is none yet, and comes with its credit notes. A
 * bill issues nothing.
 *
 * @param {"ticket" | "labels" | "bill" | "invoice"} kind
 * @param {PlacedOrder} order
 * @param {Bill} [bill] What is paid already.
 * @param {PlacedOrder[]} [rounds] Those of the order's sitting.
 */
export async function print(kind, order, bill, rounds = []) {
  if (kind === "bill") {
    const page = invoiceSheet(await ask(`/orders/${encodeURIComponent(order.id)}/pro-forma`), await recipient(order));
    page.querySelector("tfoot")?.append(...paymentRows(bill));
    return printPages([page]);
  }
  if (kind === "invoice") return printPages(await invoicePages(await issueInvoice(ask, order.id), order, bill));
  const to = await recipient(order);
  const all = [order, ...rounds];
  return printPages(
    kind === "ticket" ? [ticket(order, to, all, await toCollect(order))] : labels(order, to, all),
  );
}

/** Opens the browser's print dialog with one invoice or credit note. @param {Invoice} invoice */
export async function printInvoice(invoice) {
  const order = await ask(`/orders/${encodeURIComponent(invoice.orders[0].id)}`);
  return printPages(await invoicePages([invoice], order));
}

/**
 * Opens the browser's print dialog with pages.
 *
 * @param {HTMLElement[]} pages
 * @param {string} [kind] A class for another paper than that of 80 mm.
 */
export async function printPages(pages, kind) {
  const paper = make("div.paper", { lang: document.documentElement.lang }, ...pages);
  if (kind) paper.classList.add(kind);
  document.body.append(paper);
  const pictures = [...paper.querySelectorAll("img")];
  await Promise.allSettled(pictures.map((picture) => picture.decode()));
  const [sheet] = document.styleSheets;
  if (!kind) {
    // Printers cut the paper after each page, so a page is as long as the longest part.
    const length = Math.max(...pages.map((page) => page.getBoundingClientRect().height)) * 25.4 / 96;
    sheet.insertRule(`@page { size: 80mm ${Math.ceil(Math.max(length, 40)) + 2}mm }`, sheet.cssRules.length);
  }
  addEventListener("afterprint", () => {
    paper.remove();
    if (!kind) sheet.deleteRule(sheet.cssRules.length - 1);
  }, { once: true });
  globalThis.print();
}
