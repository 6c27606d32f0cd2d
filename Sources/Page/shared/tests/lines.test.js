import { shares, taxed } from "../../client/bill.js";
import "../all-words.js";
import { byRate, linesOf } from "../lines.js";
import { same } from "./testing.js";

/**
 * An order in which each person has one dish.
 *
 * @param {number[]} prices
 * @param {string} splitType
 * @param {object} [more] Charges beside two equal rates of tax.
 * @returns {any}
 */
function orderOf(prices, splitType, more) {
  /** @type {any} */
  const order = {
    currency: "INR",
    splitType,
    ownerId: "0",
    participants: prices.map((_, id) => ({ id: `${id}` })),
    items: prices.map((price, id) => ({ price, quantity: 1, addedBy: `${id}` })),
    charges: {
      tax: { amount: 0, rates: [{ name: "CGST", rate: 2.5 }, { name: "SGST", rate: 2.5 }] },
      ...more,
    },
  };
  return { ...order, charges: taxed(order) };
}

/** @param {{ text: string, amount: number }[]} lines */
const texts = (lines) => lines.map(({ text, amount }) => `${text} ${amount}`);

Deno.test("a person's bill names what is rounded, and what they pay for others", () => {
  const order = orderOf([649, 45], "equal");
  const tea = order.items.slice(1);
  same(texts(linesOf(order, tea, { tax: 225 }, 4725)), ["CGST 2.5 % 113", "SGST 2.5 % 113", "Round off -1"]);
  same(texts(linesOf(order, tea, { tax: 1735 }, 36435)), [
    "Share of others' items 30200",
    "CGST 2.5 % 868",
    "SGST 2.5 % 868",
    "Round off -1",
  ]);
  same(texts(linesOf(order, tea, {}, 0)), ["Paid by others -4500"]);
  same(texts(linesOf(order, order.items, { tax: 3470 }, 72870)), ["CGST 2.5 % 1735", "SGST 2.5 % 1735"]);
});

Deno.test("who pays for their own dishes shares nothing, also if a change has left a difference", () => {
  // The tax on the delivery fee was divided by the dishes that were ordered first.
  const order = orderOf([200, 200], "itemized");
  const first = (/** @type {number} */ total, payers = [{}]) =>
    texts(linesOf({ ...order, payers }, order.items.slice(1), { tax: 1000 }, total, "1"))[0];
  same([first(21086), first(20914)], ["Adjustment after changes 86", "Adjustment after changes -86"]);
  same(first(42000, [{ participantId: "0", payerId: "1" }]), "Share of others' items 21000");
  same(first(0, [{ participantId: "1", payerId: "0" }]), "Paid by others -21000");
});

Deno.test("the lines of each share add up, with equal halves of the tax", () => {
  let seed = 7;
  const below = (/** @type {number} */ end) => (seed = seed * 48271 % 2147483647) % end;
  for (let round = 0; round < 500; round++) {
    const prices = Array.from({ length: 1 + below(6) }, () => (100 + below(90_000)) / 100);
    const charges = { delivery: { amount: below(5000) / 100 }, discount: { amount: below(100) / 100 } };
    const order = orderOf(prices, round % 2 ? "equal" : "itemized", charges);
    for (const [index, share] of shares(order).entries()) {
      const parts = Object.fromEntries(share.lines.map(({ kind, amount }) => [kind, Math.abs(amount)]));
      const lines = linesOf(order, [order.items[index]], parts, share.amount);
      same(lines.reduce((sum, { amount }) => sum + amount, Math.round(prices[index] * 100)), share.amount);
      for (const some of [lines, byRate(order, parts.tax)]) {
        const [first, second] = some.filter(({ text }) => text.includes("GST"));
        same(first.amount, second.amount);
      }
      same(byRate(order, parts.tax).reduce((sum, { amount }) => sum + amount, 0), parts.tax);
    }
  }
});
