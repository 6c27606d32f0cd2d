import { toMajor, toMinor } from "../../../client/money.js";

/** @import { Bill } from "../../../pay/bill.js" */

/** The cash that pays the rest, as the server rounds it. @param {number} amount @param {Bill} bill */
export function inCash(amount, { cashRounding = 0, currency }) {
  const step = toMinor(cashRounding, currency) || 1;
  return toMajor(Math.round(toMinor(amount, currency) / step) * step, currency);
}

/** The ways in which the till takes money. @param {string} currency */
export const methodsIn = (currency) =>
  /** @type {const} */ (["cash", "card", "upi"]).filter((method) => method !== "upi" || currency === "INR");
