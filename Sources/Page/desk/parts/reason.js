/**
 * What cancelling an order and changing a line both need: a reason, and who gets money back.
 *
 * @module
 */

import { button, make } from "../../shared/dom.js";
import { reason, Refused } from "../../shared/http.js";
import { money } from "../../shared/text.js";
import { words } from "../data/words.js";

/** @import { Preview } from "../../client/placed.js" */

/**
 * A field named `reason`, which one tap on a common reason fills. `storedReason` says what to send for its text.
 *
 * @param {string[]} common
 * @param {{ required?: boolean, value?: string }} [properties]
 */
export function reasonField(common, properties) {
  const mark = () => {
    for (const one of buttons) one.setAttribute("aria-pressed", `${one.textContent === input.value}`);
  };
  const input = make("input", { name: "reason", maxLength: 200, autocomplete: "off", oninput: mark, ...properties });
  const buttons = common.map(words.commonReason).map((text) =>
    button(text, () => {
      input.value = text;
      mark();
    })
  );
  mark();
  return make(
    "div.reason",
    null,
    make("label", null, words.reasonForGuests, input),
    make("div.chips", { role: "group", "aria-label": words.commonReasons }, ...buttons),
  );
}

/** A common reason is stored in English, and each reader sees it in their own language. @param {string} typed */
export const storedReason = (typed) =>
  [...words.cancelReasons, ...words.changeReasons].find((one) => words.commonReason(one) === typed) ?? typed;

/** A sentence for each share that changes. @param {Preview} preview */
export function effects({ currency, difference, shares }) {
  /** @param {number} amount */
  const size = (amount) => money(Math.abs(amount), currency);
  if (shares.length === 0) {
    return [
      difference === 0 ? words.totalStays : words[difference < 0 ? "totalFalls" : "totalRises"](size(difference)),
    ];
  }
  return shares.map(({ participantName = words.aGuest, difference, refund }) =>
    refund > 0
      ? words.getsRefund(participantName, size(refund))
      : words[difference < 0 ? "paysLess" : "paysMore"](participantName, size(difference))
  );
}

/** @param {unknown} error @param {string} [label] */
export const whyNot = (error, label) =>
  error instanceof Refused && error.code === "forbidden" ? words.tillChanges : reason(error, label);
