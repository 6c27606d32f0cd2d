/**
 * Numbers as people type them.
 *
 * @module
 */

import { latinDigits } from "./address.js";
import { groupingByPoints } from "./countries.js";
import { make } from "./dom.js";
import { numberFormat, region } from "./region.js";
import { say } from "./sheet.js";
import { words } from "./text.js";

/**
 * A field for a number that applies to the whole order. An invalid input is replaced by the present value.
 *
 * @param {string} text
 * @param {string} placeholder
 * @param {() => number | undefined} current
 * @param {(number: number, show: () => void) => unknown} set
 * @param {(text: string) => number} [read]
 */
export function numberField(text, placeholder, current, set, read = typedNumber) {
  const show = () => field.value = fieldText(current() || "");
  const field = make("input.amount", {
    inputMode: "decimal",
    placeholder,
    onchange: () => {
      const number = field.value.trim() ? read(field.value) : 0;
      if (number >= 0) return set(number, show);
      show();
      say(words.noAmount);
    },
  });
  show();
  return make("label.switch", null, make("span", null, text), field);
}

/**
 * A number for a field, with a decimal comma where that is usual. Before three decimals it would mark thousands.
 *
 * @param {number | string} number
 */
export const fieldText = (number) =>
  numberFormat().format(.5).includes(",") ? `${number}`.replace(/\.(?=\d\d?$)/, ",") : `${number}`;

/** Whether `15.000` is fifteen thousand in the restaurant's country. */
export const groupsByPoints = () => groupingByPoints.includes(region.country ?? "");

/**
 * An amount, such as `₹ 1,200.50`, `1200,5` or `१२००`. A single comma before one or two digits is a decimal comma.
 *
 * @param {string} text
 * @param {boolean} [byPoints] Whether points may mark thousands. They never do in a percentage.
 * @returns {number} NaN if it is invalid.
 */
export function typedNumber(text, byPoints = groupsByPoints()) {
  const bare = latinDigits(text).replace(/[\s\p{Sc}\u200e\u200f]|Rs\.?/giu, "");
  if (byPoints && /^-?[1-9]\d{0,2}(\.\d{3})+(,\d+)?$/.test(bare)) {
    return Number(bare.replaceAll(".", "").replace(",", "."));
  }
  const plain = /^-?\d+,\d{1,2}$/.test(bare) ? bare.replace(",", ".") : bare.replace(/,(?=\d{2,3}(\D|$))/g, "");
  return /^-?(\d+\.?\d*|\.\d+)$/.test(plain) ? Number(plain) : NaN;
}
