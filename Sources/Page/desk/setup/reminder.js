import { make } from "../../shared/dom.js";
import { steps } from "../data/checklist.js";
import { words } from "../data/words.js";
import { addressOf, progress, renew, stepList } from "./pieces.js";

/** @import { Checklist } from "../data/checklist.js" */

/** Shows the checklist below a board that has no orders. @param {HTMLElement} element @param {Checklist} checklist */
export function remind(element, checklist) {
  const texts = words.setup;
  const { left } = checklist;
  const next = left.length > 0 ? "setup" : "setup/end";
  element.setAttribute("aria-label", texts.reminder);
  renew(
    element,
    make("h2", null, texts.reminder),
    make("p.hint", null, texts.progress(steps.length - left.length, steps.length)),
    progress(checklist),
    make(
      "div.ways",
      null,
      make(
        "a.button.main",
        { href: addressOf(next), "data-step": "next" },
        left.length > 0 ? texts.resume : texts.finish,
      ),
      left.length > 0 && make("a.button", { href: addressOf("setup/end"), "data-step": "end" }, texts.leaveRest),
    ),
    stepList(checklist),
  );
}
