import { button, icon, make, newTabLink } from "../../shared/dom.js";
import { loopbackNote } from "../../shared/loopback.js";
import { attempt, say } from "../../shared/sheet.js";
import { money } from "../../shared/text.js";
import { nameOf } from "../data/orders.js";
import { words } from "../data/words.js";
import { picture } from "../tables/table-codes.js";
import { addressOf, needsMenu, panel } from "./pieces.js";
import { beginTrial, endTrial, readTrial, trialOrders } from "./trial-order.js";

/**
 * @import { PlacedOrder } from "../data/orders.js"
 * @import { Code } from "../tables/table-codes.js"
 * @import { Desk, Step } from "./step.js"
 */

const texts = words.setupSteps.trial;

/** @param {Code} code */
const invitation = (code) =>
  panel(
    loopbackNote(code.url),
    make(
      "div.trial",
      null,
      picture(code),
      make("ol", null, texts.howTo.map((line) => make("li", null, line))),
    ),
    newTabLink(texts.openHere, code.url),
    make("p.hint", null, texts.waiting),
  );

/** @param {PlacedOrder} order */
const summary = (order) =>
  make(
    "p",
    null,
    make("b", null, `${nameOf(order)} · ${money(order.total, order.currency)}`),
    make("br"),
    order.items.map(({ quantity, dishName }) => `${quantity} × ${dishName}`).join(", "),
  );

/** An order from the owner's own phone. The step is done when it arrives. @param {Desk} desk @returns {Step} */
export function trial(desk) {
  const { checklist } = desk;
  const element = make("div.parts", { "aria-live": "polite" });
  /** Null if no trial is running, undefined until that is known. @type {Code | null | undefined} */
  let code;
  /** What has become of the last trial. @type {string | undefined} */
  let outcome;
  /** What is on the screen, so that an event that changes nothing does not move the keyboard. */
  let shown = "";
  let isTicked = false;

  const begin = async () => {
    code = await beginTrial();
    update();
  };
  const end = async () => {
    outcome = await endTrial(desk);
    code = null;
    // The trial's table has counted as a table.
    checklist.refresh();
    update();
  };
  const hasArrived = () => Object.values(trialOrders(desk)).some((some) => some.length > 0);

  /** @param {PlacedOrder[]} placed */
  const content = (placed) => {
    if (checklist.stateOf("menu") !== "done") return needsMenu(texts.needsMenu);
    if (!code) {
      const label = outcome || checklist.stateOf("trial") === "done" ? texts.again : texts.begin;
      return panel(
        make("p", null, outcome ?? texts.harmless),
        button(label, () => attempt(begin), label === texts.begin ? "main" : undefined),
      );
    }
    if (!hasArrived()) return invitation(code);
    return panel(
      make("h3.arrived", null, icon("tick"), texts.arrived),
      ...placed.map(summary),
      make("p.hint", null, texts.arrivedHint),
      make(
        "div.ways",
        null,
        make("a.button", { href: addressOf("orders") }, texts.toBoard),
        button(texts.cancel, () => attempt(end)),
      ),
    );
  };

  function update() {
    if (code === undefined) return;
    const { placed } = trialOrders(desk);
    if (hasArrived() && !isTicked) {
      isTicked = true;
      attempt(() => checklist.mark("trial", "done"));
    }
    const next = content(placed);
    if (next.textContent === shown) return;
    shown = next.textContent;
    const hadFocus = element.contains(document.activeElement);
    element.replaceChildren(next);
    if (hadFocus) /** @type {HTMLElement | null} */ (next.querySelector(".button, button"))?.focus();
  }

  checklist.listen(update);
  desk.bills.listen(update);
  return {
    element,
    open: () =>
      attempt(async () => {
        code = await readTrial() ?? null;
        update();
      }),
    event: update,
    skip: end,
    finish: async () => {
      if (!hasArrived() && checklist.stateOf("trial") !== "done") return texts.lacks;
      await end();
      if (outcome) say(outcome);
      return true;
    },
  };
}
