import { button, make } from "./dom.js";
import { sheet } from "./sheet.js";

/**
 * Asks before a change.
 *
 * @param {string} title
 * @param {import("./dom.js").Child[]} lines
 * @param {string} action
 * @param {string} refusal The button that changes nothing.
 * @param {"danger" | "main"} [kind]
 * @returns {Promise<boolean | undefined>}
 */
export const confirm = (title, lines, action, refusal, kind = "main") =>
  sheet(title, (close) => [
    ...lines.map((line) => typeof line === "string" ? make("p", null, line) : line),
    make(
      "div.ways",
      null,
      button(refusal, () => close()),
      make(`button.${kind}`, { type: "button", onclick: () => close(true) }, action),
    ),
  ]);
