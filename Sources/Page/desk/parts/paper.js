/**
 * What is printed on paper of 80 mm: tickets for the kitchen, a label for each bag, and bills.
 *
 * @module
 */

import { toMajor, toMinor } from "../../client/money.js";
import { keepTimeOf } from "../../shared/days.js";
import { make } from "../../shared/dom.js";
import { linesOf } from "../../shared/lines.js";
import { dayAndTime, money, wishes } from "../../shared/text.js";
import { ask, restaurant } from "../data/api.js";
import { missingFor } from "../data/bill-facts.js";
import { nameOf } from "../data/orders.js";
import { words } from "../data/words.js";
import { bags, dish, dishesByPerson, place } from "./card.js";

/**
 * @import { Bill } from "../../pay/bill.js"
 * @import { PlacedOrder } from "../data/orders.js"
 */

/** @param {PlacedOrder} order */
const heading = (order) =>
  make(
    "header",
    null,
    make("h1", null, nameOf(order)),
    make("p", null, make("b", null, order.customerName ?? ""), place(order)),
    make("time", null, dayAndTime(order.createdAt)),
  );

/** For the kitchen: large, without prices. @param {PlacedOrder} order */
const ticket = (order) => [make("section.ticket", null, heading(order), ...dishesByPerson(order, "h2"))];

/** One for each person's bag. @param {PlacedOrder} order */
const labels = (order) => {
  const people = bags(order);
  return people.map(({ name, items }, index) =>
    make(
      "section.label",
      null,
      make("h1", null, name ?? order.customerName ?? nameOf(order)),
      make("p", null, `${nameOf(order)} · ${place(order)} · ${words.bag(index + 1, people.length)}`),
      make("ul", null, ...items.map(dish)),
    )
  );
};

/** @param {PlacedOrder} order @param {Bill} [payments] */
const bill = async (order, payments) => {
  const settings = await ask("/settings");
  keepTimeOf(settings.timeZone);
  const { currency, charges = {} } = order;
  const amounts = Object.entries(charges).map(([name, { amount }]) => [name, toMinor(amount, currency)]);
  const whole = /** @type {any} */ (order);
  const lines = linesOf(whole, whole.items, Object.fromEntries(amounts), toMinor(order.total, currency));
  /** @param {string} name @param {number} amount */
  const line = (name, amount) => make("tr", null, make("th", null, name), make("td", null, money(amount, currency)));
  const items = order.items.map((item) => {
    const cost = toMinor(item.price, currency) * item.quantity;
    const row = line(`${item.quantity} × ${item.dishName}`, toMajor(cost, currency));
    const extra = wishes(item);
    if (extra) row.firstChild?.append(make("small", null, extra));
    return row;
  });
  const owed = payments ? missingFor(payments, order) : 0;
  const paid = toMajor(toMinor(order.total, currency) - toMinor(owed, currency), currency);
  const settled = payments && paid > 0 ? [line(words.isPaid, paid), line(words.toPay, owed)] : [];
  return [make(
    "section.bill",
    null,
    make(
      "header",
      null,
      settings.logo && make("img", { src: settings.logo, alt: "" }),
      make("h1", null, settings.name ?? restaurant.name),
      settings.address && make("p.lines", null, settings.address),
      settings.phone && make("p", null, settings.phone),
      settings.taxNumber && make("p", null, `${words.taxNumber}: ${settings.taxNumber}`),
    ),
    make("p", null, `${words.billNumber} ${nameOf(order)} · ${dayAndTime(order.createdAt)}`),
    make("p", null, [order.customerName, place(order)].filter(Boolean).join(" · ")),
    make(
      "table",
      null,
      make("tbody", null, ...items),
      make("tbody", null, ...lines.map(({ text, amount }) => line(text, toMajor(amount, currency)))),
      make("tfoot", null, line(words.total, order.total), ...settled),
    ),
    make("p", null, words.thanks),
  )];
};

const kinds = { ticket, labels, bill };

/**
 * Opens the browser's print dialog with a paper.
 *
 * @param {keyof typeof kinds} kind
 * @param {PlacedOrder} order
 * @param {Bill} [payments] What is paid already.
 */
export const print = async (kind, order, payments) => printPages(await kinds[kind](order, payments));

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
  const size = new CSSStyleSheet();
  if (!kind) {
    // Printers cut the paper after each page, so a page is as long as the longest part.
    const length = Math.max(...pages.map((page) => page.getBoundingClientRect().height)) * 25.4 / 96;
    size.replaceSync(`@page { size: 80mm ${Math.ceil(Math.max(length, 40)) + 2}mm }`);
  }
  document.adoptedStyleSheets.push(size);
  addEventListener("afterprint", () => {
    paper.remove();
    document.adoptedStyleSheets = document.adoptedStyleSheets.filter((sheet) => sheet !== size);
  }, { once: true });
  globalThis.print();
}
