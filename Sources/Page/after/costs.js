/**
 * What an order costs: its dishes, each person's share, and the lines down to the total.
 *
 * @module
 */

import { dishLine } from "../cart/cart.js";
import { bill, shares, toMajor, toMinor } from "../client/stonepot.js";
import { shareLine } from "../pay/share.js";
import { face, ownFirst } from "../people/people.js";
import { make } from "../shared/dom.js";
import { linesOf } from "../shared/lines.js";
import { money, names, wishes, words } from "../shared/text.js";

/**
 * @import { Item, Order } from "../client/stonepot.d.ts"
 * @import { BillWatch } from "../pay/watch.js"
 * @import { Entry } from "../shared/entry.js"
 */

/**
 * @param {readonly Item[]} items
 * @param {string} currency
 * @param {(item: Item) => string | false} [whose]
 */
export const dishLines = (items, currency, whose = () => false) =>
  items.map((item) =>
    dishLine(item, [wishes(item), whose(item)].filter(Boolean).join(" · "), money(item.itemTotal, currency))
  );

/**
 * The lines between the dishes and the total.
 *
 * @param {Pick<Order, "items" | "charges" | "currency" | "total">} cart
 * @param {number} total Less than the cart's if something was cancelled.
 * @param {boolean} includesTaxes Whether the prices do.
 */
export function billLines(cart, total, includesTaxes) {
  const { currency } = cart;
  const order = /** @type {Order} */ (cart);
  const ordered = toMinor(cart.total, currency);
  const lines = linesOf(order, cart.items, bill(order), ordered);
  const cancelled = toMinor(total, currency) - ordered;
  if (cancelled < 0) lines.push({ key: "cancelled", text: words.cancelledPart, amount: cancelled });
  return [
    ...lines.map(({ text, amount }) =>
      make("div", null, make("dt", null, text), make("dd", null, money(toMajor(amount, currency), currency)))
    ),
    make(
      "div.total",
      null,
      make("dt", null, words.total, includesTaxes && make("small", null, ` ${words.withTaxes}`)),
      make("dd", null, money(total, currency)),
    ),
  ];
}

/**
 * Who had what, and who owes what.
 *
 * @param {Order} order
 * @param {Entry} entry
 * @param {BillWatch} [watch]
 * @returns {{ row: HTMLElement, draw?: () => void }[]} `draw` shows what the bill says now.
 */
export function plates(order, entry, watch) {
  const { currency, payers = [], shares: owed = [] } = order;
  const nameOf = (/** @type {string} */ id) => owed.find((share) => share.participantId === id)?.participantName ?? "";
  /** Who pays for this participant, or for whom they pay. @param {string} id */
  const payment = (id) => {
    const payer = payers.find(({ participantId }) => participantId === id);
    if (payer) return words.paidBy(nameOf(payer.payerId));
    const others = payers.filter(({ payerId }) => payerId === id).map(({ participantId }) => nameOf(participantId));
    return others.length > 0 ? words.paysFor(names(others)) : "";
  };
  const here = new Set(owed.map(({ participantId }) => participantId));
  const parts = shares(order);
  return ownFirst(owed, ({ participantId }) => participantId === entry.participantId).map((share) => {
    const { participantId: id, participantName: name, amount } = share;
    // Items of removed participants are the host's.
    const dishes = order.items.filter(({ addedBy }) => addedBy === id || id === order.ownerId && !here.has(addedBy));
    const charges = (parts.find(({ participantId }) => participantId === id)?.lines ?? [])
      .map(({ kind, amount }) => [kind, kind === "discount" ? -amount : amount]);
    const lines = linesOf(order, dishes, Object.fromEntries(charges), toMinor(amount, currency), id);
    const line = {
      face: face({ id, name }),
      how: make("small", null, payment(id)),
      amount: make("output", null, money(amount, currency)),
    };
    const who = make("span.who", null, id === entry.participantId ? words.you : name, line.how);
    const row = make(
      "li",
      null,
      make("header", null, line.face, who, line.amount),
      make(
        "ul.ordered",
        null,
        dishLines(dishes, currency, ({ addedBy, addedByName }) => addedBy !== id && addedByName),
        lines.map(({ text, amount }) =>
          make(
            "li.charge",
            null,
            make("span", null, text),
            make("span", null, money(toMajor(amount, currency), currency)),
          )
        ),
      ),
    );
    return { row, draw: watch && shareLine(watch, entry, id, line) };
  });
}
