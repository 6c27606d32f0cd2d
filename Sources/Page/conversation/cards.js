/**
 * What a conversation shows beside its words. All of it is from the menu and the room, and nothing from the agent, which
 * may claim what it has not done.
 *
 * @module
 */

import { dishLine, showCosts } from "../cart/cart.js";
import { timeName } from "../fulfilment/plan.js";
import { addressText } from "../shared/address.js";
import { words } from "../shared/all-words.js";
import { countOf, dietMark, hasChoices, thumbnail } from "../shared/dishes.js";
import { button, icon, make } from "../shared/dom.js";
import { loaded } from "../shared/sheet.js";
import { money, wishes } from "../shared/text.js";

/**
 * @import { Order } from "../client/stonepot.d.ts"
 * @import { Plan } from "../fulfilment/plan.js"
 * @import { Dish } from "../shared/dishes.js"
 * @import { Session } from "../shared/session.js"
 */

/** @param {Session} session @param {Dish} dish @returns {HTMLElement} */
export function dishCard(session, dish) {
  const { name, sizes = [] } = dish;
  const cost = (/** @type {number} */ price) => money(price, session.currency);
  const prices = sizes.map(({ name, price }) => `${name} ${cost(price)}`).join(" · ") || cost(dish.price);
  const add = async () => {
    if (hasChoices(dish)) (await loaded(import("../shared/choose-dish.js")))?.chooseDish(session, dish);
    else session.add(dish, { quantity: 1, options: [] });
  };
  const count = countOf(session.mine.filter(({ dishName }) => dishName === name));
  const side = !dish.available
    ? make("span.hint", null, words.soldOut)
    : count > 0
    ? make("span.taken", null, icon("tick"), words.inCart(count))
    : make("button.quiet", { type: "button", "aria-label": words.addDish(name), onclick: add }, words.add);
  return make(
    "article.shown-dish",
    { "aria-label": name },
    thumbnail(dish),
    make(
      "div",
      null,
      make("h3", null, dietMark(dish), name),
      make("p.price", null, prices),
      dish.description && make("p.description", null, dish.description),
    ),
    side,
  );
}

/**
 * The order that the agent is reading back.
 *
 * @param {Session} session
 * @param {Order} order
 * @param {Plan} plan
 * @param {(isRight: boolean) => void} answer
 * @returns {HTMLElement}
 */
export function summaryCard(session, order, plan, answer) {
  const costs = make("div.costs");
  showCosts(costs, order, session);
  const lines = order.items.map((item) => {
    const details = [wishes(item), !session.isAlone && item.addedByName].filter(Boolean).join(" · ");
    return dishLine(item, details, money(item.itemTotal, order.currency));
  });
  const { orderType, wantedAt } = order.fulfilment ?? {};
  const { name, phone, deliveryAddress } = plan.order?.contact ?? {};
  const facts = [
    orderType && `${words[`type_${orderType}`]} · ${wantedAt ? timeName(wantedAt) : words.asap}`,
    orderType === "delivery" && deliveryAddress && addressText(deliveryAddress),
    [name, phone].filter(Boolean).join(" · "),
  ];
  return make(
    "section.read-back",
    { "aria-label": words.placeTitle },
    make("h3", null, words.placeTitle),
    make(
      "div.lines",
      { tabIndex: 0 },
      make("ul.ordered", null, lines),
      facts.filter(Boolean).map((fact) => make("p.hint", null, fact)),
    ),
    costs,
    make(
      "div.ways",
      null,
      button(session.isRound ? words.yesSend : words.yesPlace, () => answer(true), "main"),
      button(words.notYet, () => answer(false)),
    ),
  );
}

/** The reader's items in one line, the newest first. @param {Session} session */
export const cartLine = ({ mine }) =>
  mine.toReversed().map((item) => {
    const details = wishes(item);
    return `${item.quantity} × ${item.dishName}${details && ` (${details})`}`;
  }).join(", ") || words.nothingYet;
