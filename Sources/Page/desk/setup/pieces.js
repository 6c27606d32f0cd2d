/**
 * What several pages of the set-up show.
 *
 * @module
 */

import { icon, make } from "../../shared/dom.js";
import { steps } from "../data/checklist.js";
import { words } from "../data/words.js";

/**
 * @import { Child } from "../../shared/dom.js"
 * @import { Checklist, StepName } from "../data/checklist.js"
 */

/** Keeps the query, because a link without it would reload the page. @param {string} fragment */
export const addressOf = (fragment) => `${location.pathname}${location.search}#${fragment}`;

/** @param {...Child} content @returns {HTMLElement} */
export const panel = (...content) => make("section.panel", null, ...content);

/** @param {string} why */
export const needsMenu = (why) =>
  panel(make("p", null, why), make("a.button", { href: addressOf("setup/menu") }, words.setup.toMenu));

/** How many steps are done, as text and as a bar. @param {Checklist} checklist @param {StepName} [present] */
export const progress = (checklist, present) =>
  make(
    "div.stages",
    { role: "img", "aria-label": words.setup.progress(steps.length - checklist.left.length, steps.length) },
    steps.map((step) => make(`span.${checklist.stateOf(step)}${step === present ? ".present" : ""}`)),
  );

/** Links to steps, with what has become of each. @param {Checklist} checklist @param {readonly StepName[]} [some] */
export const stepList = (checklist, some = steps) =>
  make(
    "ol.checklist",
    null,
    some.map((step) => {
      const state = checklist.stateOf(step);
      return make(
        "li",
        null,
        make(
          `a.${state}`,
          { href: addressOf(`setup/${step}`), "data-step": step },
          make("span.mark", { "aria-hidden": "true" }, state === "done" ? icon("tick") : steps.indexOf(step) + 1),
          make("span", null, words.setupSteps[step].name),
          state !== "open" && make(state === "done" ? "span.unseen" : "small", null, words.setup[state]),
        ),
      );
    }),
  );

/** Replaces an element's links, and leaves the keyboard where it was. @param {Element} element @param {Node[]} content */
export function renew(element, ...content) {
  const focused = document.activeElement;
  const step = focused instanceof HTMLElement && element.contains(focused) && focused.dataset.step;
  element.replaceChildren(...content);
  if (step) /** @type {HTMLElement | null} */ (element.querySelector(`[data-step=${step}]`))?.focus();
}
