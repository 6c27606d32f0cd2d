import { make } from "../shared/dom.js";
import { attempt } from "../shared/sheet.js";

/**
 * @import { Bill } from "./bill.js"
 * @import { BillWatch } from "./watch.js"
 */

/** Whether an action runs. A second one could pay twice. */
let isBusy = false;

/**
 * A button that is busy until its action is over, and says why if that fails.
 *
 * @param {string} kind
 * @param {string} text
 * @param {() => Promise<unknown>} act
 * @returns {HTMLButtonElement}
 */
export function busyButton(kind, text, act) {
  const button = make(kind, {
    type: "button",
    onclick: async () => {
      if (isBusy) return;
      isBusy = true;
      button.ariaBusy = "true";
      await attempt(act);
      button.ariaBusy = "false";
      isBusy = false;
    },
  }, text);
  return button;
}

/**
 * One that changes a bill.
 *
 * @param {string} kind
 * @param {string} text
 * @param {BillWatch} watch
 * @param {(bill: Bill) => Promise<unknown>} act
 */
export const actButton = (kind, text, watch, act) =>
  busyButton(kind, text, async () => watch.bill && await act(watch.bill).finally(() => watch.look()));

/**
 * Buttons that are not needed any more go, and would take the focus with them. Then the title gets it.
 *
 * @param {EventTarget} watch Without other listeners yet.
 * @param {HTMLElement} title
 */
export function keepFocus(watch, title) {
  watch.addEventListener("change", () => {
    const { activeElement } = document;
    // After the other listeners.
    queueMicrotask(() => activeElement?.getClientRects().length === 0 && title.focus());
  });
}
