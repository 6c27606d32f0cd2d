/**
 * The lines of a bill between its dishes and its total. They add up, for a whole order and for one person's part of it.
 *
 * Amounts are in minor units.
 *
 * @module
 */

import { bill, itemCost, taxed, taxParts } from "../client/bill.js";
import { percent, words } from "./text.js";

/** @import { Item, Order } from "../client/stonepot.d.ts" */

/** @typedef {{ key: string, text: string, amount: number }} Line */

/** A share is rounded once, so its four charges may each be a unit off. */
const mostRounded = 4;

/** @param {Line[]} lines */
const sum = (lines) => lines.reduce((sum, { amount }) => sum + amount, 0);

/**
 * @param {"delivery" | "tip" | "discount" | "tax" | "rounding" | "ofOthers" | "byOthers" | "adjusted"} key
 * @param {number} amount
 */
const line = (key, amount) => amount === 0 ? [] : [{ key, text: words[key], amount }];

/**
 * A line for each rate of a tax. Equal rates, such as CGST and SGST, have equal amounts, so a person's lines may differ
 * from their part of the tax by what is rounded.
 *
 * @param {Order} order
 * @param {number} amount The order's tax, or somebody's part of it.
 * @returns {Line[]}
 */
function taxLines(order, amount) {
  const parts = taxParts(order, amount);
  const rates = parts.reduce((sum, { rate }) => sum + Math.round(rate * 1000), 0);
  const isWhole = amount === bill(order).tax && taxed(order) === order.charges;
  // With classes, a part of the tax does not say which rates it is of.
  if (rates === 0 || !isWhole && order.charges?.tax?.rules?.classes.length) return line("tax", amount);
  return parts.map((part, index) => ({
    key: `tax ${index}`,
    text: `${part.name} ${percent(part.rate)}`,
    amount: isWhole ? part.amount : Math.round(amount * Math.round(part.rate * 1000) / rates),
  })).filter(({ amount }) => amount !== 0);
}

/**
 * A tax by its rates, and what is rounded.
 *
 * @param {Order} order
 * @param {number} amount
 */
export function byRate(order, amount) {
  const lines = taxLines(order, amount);
  return [...lines, ...line("rounding", amount - sum(lines))];
}

/**
 * What lies between the price of some dishes and what is paid for them.
 *
 * @param {Order} order
 * @param {readonly Item[]} items The dishes that the bill lists.
 * @param {Partial<Record<"tax" | "delivery" | "tip" | "discount", number>>} charges A discount is positive.
 * @param {number} total
 * @param {string} [id] The participant whose part it is.
 * @returns {Line[]}
 */
export function linesOf(order, items, { tax = 0, delivery = 0, tip = 0, discount = 0 }, total, id) {
  const dishes = items.reduce((sum, item) => sum + itemCost(item, order.currency), 0);
  // People who split a bill equally, or pay for others, do not pay for their own dishes.
  const rest = total - (dishes + tax + delivery + tip - discount);
  // Otherwise it is left from a change by staff: the server divides only the difference, and the page all charges anew.
  const paysOwn = id && order.splitType === "itemized" &&
    !order.payers?.some(({ participantId, payerId }) => participantId === id || payerId === id);
  const lines = [
    ...Math.abs(rest) > mostRounded ? line(paysOwn ? "adjusted" : rest > 0 ? "ofOthers" : "byOthers", rest) : [],
    ...line("discount", -discount),
    ...taxLines(order, tax),
    ...line("delivery", delivery),
    ...line("tip", tip),
  ];
  return [...lines, ...line("rounding", total - dishes - sum(lines))];
}
