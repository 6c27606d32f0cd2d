import { make } from "../shared/dom.js";
import { attempt } from "../shared/sheet.js";

/**
 * @import { Bill } from "./bill.js"
 * @import { BillWatch } from "./watch.js"
 */

/** Whether an action runs. A second one could pay twice. */
let isBusy = false;

/**
 * A button that is busy until its action is over.
 *
 * @param {string} kind
 * @param {string} text
 * @param {BillWatch} watch
 * @param {(bill: Bill) => Promise<unknown>} act
 * @returns {HTMLButtonElement}
 */
export function actButton(kind, text, watch, act) {
  const button = make(kind, {
    type: "button",
    onclick: async () => {
      const { bill } = watch;
      if (isBusy || !bill) return;
      isBusy = true;
      button.ariaBusy = "true";
      await attempt(() => act(bill));
      button.ariaBusy = "false";
      isBusy = false;
      watch.look();
    },
  }, text);
  return button;
}
