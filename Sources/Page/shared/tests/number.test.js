import { typedNumber } from "../number.js";

Deno.test("amounts are read as people type them", () => {
  const cases = /** @type {const} */ ([
    ["200", 200],
    ["₹ 200", 200],
    ["Rs. 200.50", 200.5],
    ["1,000", 1000],
    ["1,00,000", 100_000],
    ["1,200.50", 1200.5],
    ["99,5", 99.5],
    ["99,50", 99.5],
    [".5", 0.5],
    ["१२०", 120],
    ["১২০", 120],
    ["١٢٠", 120],
    ["𝟏𝟐𝟎", NaN],
    ["-5", -5],
    ["", NaN],
    ["two", NaN],
    ["1.2.3", NaN],
  ]);
  for (const [text, number] of cases) {
    if (!Object.is(typedNumber(text), number)) throw new Error(`${text} is ${typedNumber(text)}`);
  }
});
