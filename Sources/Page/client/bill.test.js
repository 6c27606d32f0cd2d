import { shares, taxed } from "./bill.js";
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
