import { make, newTabLink } from "../../shared/dom.js";
import { ask, restaurant } from "../data/api.js";
import { guestRule } from "../data/settings.js";
import { words } from "../data/words.js";
import { readCodes } from "../tables/table-codes.js";

/** @import { Member } from "../data/api.js" */

/**
 * Shows a manager how to get the restaurant's first order.
 *
 * @param {HTMLElement} element
 * @param {Member} member
 * @throws {Error}
 */
export async function showFirstOrder(element, member) {
  const texts = words.firstOrder;
  const [settings, [code]] = await Promise.all([ask("/settings"), readCodes()]);
  const guests = guestRule(settings, member);
  const links = [
    guests === "anybody" && newTabLink(texts.openPage, restaurant.path),
    guests !== "nobody" && code && newTabLink(texts.openTable(words.atTable(code.table)), code.url),
  ].filter((link) => link instanceof HTMLElement);
  links[0]?.classList.add("main");
  element.setAttribute("aria-label", texts.title);
  element.replaceChildren(
    make("h2", null, texts.title),
    make("p", null, links.length > 0 ? texts.howTo : texts.noWayIn),
    make("div.ways", { hidden: links.length === 0 }, links),
    make("p.hint", null, texts.ownDishes),
  );
}
