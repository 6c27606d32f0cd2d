/**
 * What matters now to somebody who comes back: orders that are running, on their way or unpaid, and their circles.
 *
 * @module
 */

import { slowest } from "../after/steps.js";
import { mayStartOrder } from "../circles/offer.js";
import { friendsText, isInvited, isOrdering, ownCircles, runningText, watchCircles } from "../circles/own.js";
import { orderWith } from "../me/circles.js";
import { currentTable, isUnderWay, linkTo, openReceipts, ownOrAllItems, ownReceipts } from "../me/receipts.js";
import { renewCircles } from "../notices/offer.js";
import { begin } from "../order/begin.js";
import { busyButton } from "../pay/act.js";
import { mustPay } from "../pay/standing.js";
import { addWords, words } from "../shared/all-words.js";
import { dishNames } from "../shared/dishes.js";
import { make } from "../shared/dom.js";
import { runningOrders } from "../shared/remembered.js";
import { money } from "../shared/text.js";
import { ownVisits } from "../visits/browser.js";
import english from "../words/en/circles.js";

/**
 * @import { Circle } from "../circles/own.js"
 * @import { Visit } from "../client/visits.js"
 * @import { Receipt } from "../me/receipts.js"
 * @import { Restaurant } from "../shared/restaurant.js"
 * @typedef {{ title: string, detail?: string, action: HTMLElement }} Offer
 */

/**
 * Where the reader is.
 *
 * @typedef {object} Context
 * @property {Restaurant} restaurant
 * @property {import("../order/page.js").OrderPage} [page] That of the order in the address.
 * @property {HTMLElement} bar
 * @property {string} [running] On the restaurant's page, the room of this browser's running order.
 */

/** @type {Visit[]} */
let visits = [];
/** The reader's, as they were last read. @type {Circle[]} */
export let circles = [];
/** Reads everything again, once the bar is watched. @type {(() => Promise<void>) | undefined} */
let refresh;

/**
 * Keeps the most urgent offer in the bar. While there is none, the bar stays as it is.
 *
 * @param {Context} context
 */
export async function showNow(context) {
  await addWords({ circles: english });
  if (refresh) return refresh();
  const { restaurant: { tenant }, page, bar } = context;
  const [usual, isUsuallyHidden] = [[...bar.children], bar.hidden];
  let shown = "";
  const draw = () => {
    const [first] = offers(context);
    if (page) {
      const circle = page.session.isOwnCart ? circles.find(isOrdering) : undefined;
      page.session.familyOrder = circle &&
        { text: words.isOrdering(circle.name), join: () => orderWith(context.restaurant, circle) };
      bar.classList.toggle("urgent", circle !== undefined);
    }
    // The button keeps its focus, but not an outdated circle.
    const state = first ? JSON.stringify([first.title, first.detail, first.action.outerHTML, circles]) : "";
    if (state === shown) return;
    shown = state;
    bar.replaceChildren(...first ? contentOf(first) : usual);
    bar.hidden = !first && isUsuallyHidden;
  };
  // The menu works without it, so a failure is not shown.
  const read = refresh = () =>
    Promise.all([page ? [] : ownVisits(tenant), ownCircles(tenant, page && [])]).then((found) => {
      [visits, { circles }] = found;
      if (circles.length > 0) renewCircles(tenant);
      draw();
    }, () => {});
  const isWatched = () => !page || page.session.isOwnCart;
  watchCircles(tenant, () => isWatched() ? circles : [], (present) => {
    circles = present;
    draw();
  });
  if (page) page.session.room.on("change", ({ message }) => message?.type === "participant_joined" && draw());
  else document.addEventListener("visibilitychange", () => document.hidden || read());
  await read();
}

/** @param {Offer} offer */
export const contentOf = ({ title, detail, action }) => [
  make("p", null, make("strong", null, title), detail ? make("small", null, detail) : null),
  action,
];

/**
 * @param {Context} context
 * @returns {Offer[]} The most urgent one first. Within an order, only the circles into which its dishes could move.
 */
export function offers({ restaurant, page }) {
  /** @param {Circle} circle @param {string} label */
  const orderButton = (circle, label, kind = "button") => busyButton(kind, label, () => orderWith(restaurant, circle));
  const ordering = circles.filter(isOrdering);
  const joinable = ordering.map((circle) => ({
    title: words.isOrdering(circle.name),
    detail: runningText(circle),
    action: orderButton(
      circle,
      circle.runningOrder?.hasJoined ? words.backToCircle(circle.name) : words.joinOrder,
      "button.main",
    ),
  }));
  const startable = circles.filter((circle) => !isInvited(circle) && !isOrdering(circle) && circle.mayStartOrder)
    .map((circle) => ({ title: friendsText(circle), action: orderButton(circle, words.orderWith(circle.name)) }));
  if (page) return page.session.isOwnCart ? [...joinable, ...startable] : [];
  const receipts = openReceipts(ownReceipts(visits, circles));
  const open = receipts.filter((receipt) => currentTable(receipt) || receipt.owed || isUnderWay(receipt));
  const [last] = receipts;
  return [
    ...joinable,
    ...cartOffers(restaurant, ordering.map(({ runningOrder }) => runningOrder?.sessionId)),
    ...open.map((receipt) => receiptOffer(restaurant, receipt)),
    ...circles.filter(isInvited).map(({ name }) => ({
      title: words.youAreInvited(name),
      action: make("a.button", { href: `${restaurant.path}me` }, words.viewInvitation),
    })),
    ...startable,
    // A circle's order offers that by itself.
    last && !last.circleId && mayStartOrder(restaurant) && {
      title: words.yourLastOrder,
      detail: dishNames(ownOrAllItems(last)),
      action: busyButton("button", words.orderAgain, () => begin(restaurant, { again: ownOrAllItems(last) })),
    },
  ].filter((offer) => !!offer);
}

/**
 * This browser's open carts: the last one, and earlier ones that have dishes.
 *
 * @param {Restaurant} restaurant
 * @param {(string | undefined)[]} except Rooms.
 * @returns {Offer[]}
 */
export const cartOffers = ({ tenant, path }, except) =>
  runningOrders(tenant)
    .filter(({ sessionId, items }, index) => !except.includes(sessionId) && (index === 0 || items.length > 0))
    .map(({ sessionId, items }) => ({
      title: words.openOrder,
      detail: dishNames(items),
      action: make("a.button.main", { href: `${path}order/${sessionId}` }, words.backToOrder),
    }));

/** @param {Restaurant} restaurant @param {Receipt} receipt @returns {Offer | false} */
function receiptOffer(restaurant, receipt) {
  const action = linkTo(restaurant, receipt);
  const { claimed, order } = receipt;
  const detail = claimed ? words.beingChecked(money(claimed, order.currency)) : dishNames(ownOrAllItems(receipt));
  return action && { title: stateOf(receipt), detail, action };
}

/** @param {Receipt} receipt */
function stateOf(receipt) {
  const table = currentTable(receipt);
  if (table) return words.atTable(table);
  const status = slowest(receipt.placed)?.status;
  if (!status || !isUnderWay(receipt)) return mustPay(receipt) ? words.shareUnpaid : words.awaitsPayments;
  const type = receipt.order.fulfilment?.orderType;
  return status === "ready" && type === "delivery" ? words.onItsWay : words[`status_${status}`];
}
