import { typedNumber } from "../../shared/number.js";
import { setDeskCountry } from "../../shared/region.js";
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

Deno.test("a price is read as the restaurant's country writes it", () => {
  setDeskCountry("ID");
  try {
    const texts = ["15.000", "1.250.000", "1.250,50", "4.50", "4,5", "15,000", "1500.000"];
    const read = texts.map((text) => isUnclear(text, "IDR") ? "?" : typedNumber(text));
    same(read, [15_000, 1_250_000, 1250.5, 4.5, 4.5, "?", "?"]);
    same([typedNumber("8.875", false), typedNumber(typed(4.5, "KWD"))], [8.875, 4.5]);
    same([typed(7.5, "EUR"), typed(1234.567, "KWD")], ["7,50", "1234.567"]);
  } finally {
    setDeskCountry(undefined);
  }
});
