import { shares, taxed } from "./bill.js";
import { changed } from "./order.js";
import { predicted } from "./prediction.js";
import { equal } from "./testing.js";

Deno.test("with tax classes the fee is taxed, and each pays the tax of their own dishes", () => {
  const rates = [{ name: "CGST", rate: 2.5 }, { name: "SGST", rate: 2.5 }];
  const rules = { rates, classes: [{ name: "Alcohol", rates: [] }], deliveryFee: "standard", included: false };
  /** @type {any} */
  const order = {
    currency: "INR",
    splitType: "itemized",
    participants: [{ id: "a" }, { id: "b" }],
    items: [{ price: 889, quantity: 1, addedBy: "a" }, { price: 275, quantity: 2, addedBy: "b", taxClass: "Alcohol" }],
    charges: { tax: { amount: 0, rules }, delivery: { amount: 40 } },
  };
  order.charges = taxed(order);
  equal(order.charges.tax.amount, 46.46);
  equal(shares(order).map(({ amount }) => amount), [95546, 57000]);
});

Deno.test("an onlooker has no share of a remembered split, until they take part or a split is chosen", () => {
  /** @type {any} */
  const order = {
    currency: "INR",
    splitType: "equal",
    excludesOnlookers: true,
    ownerId: "a",
    participants: [{ id: "a" }, { id: "b" }, { id: "c" }],
    items: [{ price: 6, quantity: 1, addedBy: "c" }],
    charges: { delivery: { amount: 6 } },
  };
  const amounts = (/** @type {any} */ order) => shares(order).map(({ amount }) => amount / 100);
  /** @param {string} type @param {object} data */
  const after = (type, data) => amounts(predicted(order, /** @type {any} */ ({ type, data, participantId: "b" })));
  /** @param {object} data */
  const split = (data) =>
    amounts(changed(order, { type: "split_updated", data: { splitType: "equal", ...data } }, "r"));
  equal(amounts(order), [6, 0, 6]);
  equal(amounts({ ...order, splitType: "itemized" }), [3, 0, 9]);
  equal(after("ready", {}), [4, 4, 4]);
  equal(after("add_item", { id: "i", price: 3, quantity: 1 }), [5, 5, 5]);
  equal(split({}), [4, 4, 4]);
  equal(split({ excludesOnlookers: true, payers: [{ participantId: "c", payerId: "b" }] }), [6, 6, 0]);
  equal(split({ excludesOnlookers: true, payers: [{ participantId: "b", payerId: "a" }] }), [8, 0, 4]);
});
