import { copyButton } from "../../invite/invite.js";
import { button, make, newTabLink } from "../../shared/dom.js";
import { isLocalNetwork, loopbackNote } from "../../shared/loopback.js";
import { attempt, say } from "../../shared/sheet.js";
import { ask, restaurant } from "../data/api.js";
import { guestRule } from "../data/settings.js";
import { words } from "../data/words.js";
import { addressOf, panel, stepList } from "./pieces.js";
import { endTrial } from "./trial-order.js";

/** @import { Desk } from "./step.js" */

/** The restaurant's page, and who can order there. @param {Desk} desk */
function pagePanel({ member }) {
  const texts = words.setup;
  const url = new URL(restaurant.path, location.href).href;
  const link = make("output.link", null, url);
  const copy = copyButton(link);
  copy.classList.remove("main");
  const who = make("p.hint");
  attempt(async () => {
    const guests = guestRule(await ask("/settings"), member);
    const forAll = isLocalNetwork(url) ? texts.pageForWifi : texts.pageForAll;
    who.textContent = guests === "anybody" ? forAll : texts.pageForTables;
  });
  const visit = newTabLink(texts.openPage, url);
  return panel(make("h3", null, texts.page), who, loopbackNote(url), link, make("div.ways", null, copy, visit));
}

/** The page after the last step: what is left, and the way to the orders. @param {Desk} desk */
export function ending(desk) {
  const { checklist } = desk;
  const { left } = checklist;
  const texts = words.setup;
  const hasMenu = !left.includes("menu");
  const close = () =>
    attempt(async () => {
      const outcome = await endTrial(desk);
      await checklist.close();
      if (outcome) say(outcome);
      location.hash = "orders";
    });
  const stays = left.length > 0 && checklist.isOpen;
  return {
    title: hasMenu ? texts.ready : texts.notReady,
    lead: hasMenu ? texts.readyHint : texts.notReadyHint,
    element: make(
      "div.parts",
      null,
      hasMenu && pagePanel(desk),
      left.length > 0 && panel(
        make("h3", null, texts.forLater),
        stepList(checklist, left),
        stays && make("p.hint", null, texts.stays),
      ),
      make(
        "div.ways",
        null,
        stays && button(texts.hide, close),
        stays
          ? make("a.button.main", { href: addressOf("orders") }, texts.toOrders)
          : button(texts.toOrders, close, "main"),
      ),
    ),
  };
}
