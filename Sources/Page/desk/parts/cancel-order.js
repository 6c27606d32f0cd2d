import { previewCancellation } from "../../client/placed.js";
import { button, make } from "../../shared/dom.js";
import { say, sheet } from "../../shared/sheet.js";
import { ask } from "../data/api.js";
import { words } from "../data/words.js";
import { effects, reasonField, storedReason, whyNot } from "./reason.js";

/** @import { Placed } from "../../client/placed.js" */

/**
 * Asks why an order is cancelled, and says who gets money back.
 *
 * @param {Pick<Placed, "id">} order
 * @returns {Promise<string | undefined>} The reason, which may be empty; undefined if the order stays.
 */
export async function askReason(order) {
  try {
    const preview = await previewCancellation(ask, order);
    return await confirmCancelling(preview.shares.length > 0 ? effects(preview) : []);
  } catch (error) {
    return void say(whyNot(error));
  }
}

/**
 * @param {string[]} lines What becomes of the money.
 * @returns {Promise<string | undefined>} As `askReason`.
 */
export const confirmCancelling = (lines) =>
  sheet(words.cancelOrder, (/** @type {(reason?: string) => void} */ close) => {
    const form = make(
      "form",
      {
        /** @param {SubmitEvent} event */
        onsubmit: (event) => {
          event.preventDefault();
          close(storedReason(`${new FormData(form).get("reason")}`.trim()));
        },
      },
      reasonField(words.cancelReasons),
      lines.length > 0 && make("ul.effects", null, ...lines.map((line) => make("li", null, line))),
      make("div.ways", null, button(words.leaveIt, () => close()), make("button.danger", null, words.cancelOrder)),
    );
    return [form];
  });
