import { same } from "../../shared/tests/testing.js";
import { isUnclear, typed } from "../parts/price-field.js";

Deno.test("a price that may be a thousand times another is unclear", () => {
  const texts = ["4,500", "45.000", "Rs.४५.००० ", "45.000,00", "4500", "4.50", "4,5", "1,200.500", "1,00,000", ""];
  /** @param {string} currency */
  const unclear = (currency) => texts.filter((text) => isUnclear(text, currency));
  same(unclear("KWD"), ["4,500", "45.000,00"]);
  for (const currency of ["VND", "INR"]) same(unclear(currency), ["45.000", "Rs.४५.००० ", "45.000,00"]);
});

Deno.test("a price is filled in without rounding", () => {
  same([typed(95, "INR"), typed(249.5, "INR"), typed(4.5, "KWD"), typed(249.5, "JPY")], [
    "95",
    "249.50",
    "4.500",
    "249.5",
  ]);
});
