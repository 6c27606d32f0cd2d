import { createCircle } from "../circles/create.js";
import { inviteToCircle } from "../circles/invite.js";
import { mayCreateCircle } from "../circles/offer.js";
import { ownCircles, watchCircles } from "../circles/own.js";
import { begin } from "../order/begin.js";
import { addWords, words } from "../shared/all-words.js";
import { button, make } from "../shared/dom.js";
import { ownCode } from "../shared/entry.js";
import { attempt } from "../shared/sheet.js";
import { ownVisits } from "../visits/browser.js";
import english from "../words/en/circles.js";
import { circleCard } from "./circles.js";
import { dishNames, linkTo, openReceipts, ownItems, ownReceipts } from "./receipts.js";

/**
 * @import { Circle } from "../circles/own.js"
 * @import { Visit } from "../client/visits.js"
 * @import { Restaurant } from "../shared/restaurant.js"
 * @import { Receipt } from "./receipts.js"
 */

/** Reads everything again, once the section exists. @type {(() => Promise<void>) | undefined} */
let renew;

/**
 * Shows somebody who comes back their circles and their open orders, above the menu.
 *
 * @param {Restaurant} restaurant
 * @param {HTMLElement} welcome What every visitor sees there.
 */
export async function welcomeBack(restaurant, welcome) {
  await addWords({ circles: english });
  if (renew) return renew();
  const { tenant } = restaurant;
  const place = make("section.again", { hidden: true, "aria-label": words.welcomeBack });
  welcome.after(place);
  /** @type {Visit[]} */
  let visits = [];
  /** @type {Circle[]} */
  let circles = [];
  const draw = () => {
    const shown = circles.filter((circle, index) => index < 2 || circle.runningOrder);
    const open = openReceipts(ownReceipts(visits, circles)).slice(0, 3);
    place.hidden = open.length + shown.length === 0;
    welcome.querySelector(".new-circle")?.toggleAttribute("hidden", shown.length > 0);
    place.replaceChildren(
      make(
        "header",
        null,
        make("h2", null, words.welcomeBack),
        // A customer has that link among the buttons above.
        !ownCode(tenant) && make("a", { href: `${restaurant.path}me` }, words.mine),
      ),
      make(
        "ul",
        null,
        shown.map((circle) => circleCard(restaurant, circle, read, true)),
        open.map((receipt, index) => openOrder(restaurant, receipt, index === 0)),
      ),
    );
  };
  // The menu works without it, so a failure is not shown.
  const read = renew = () =>
    Promise.all([ownVisits(tenant), ownCircles(tenant)]).then((found) => {
      [visits, { circles }] = found;
      draw();
    }, () => {});
  watchCircles(tenant, () => circles, (present) => {
    circles = present;
    draw();
  });
  document.addEventListener("visibilitychange", () => document.hidden || read());
  await read();
}

/**
 * Makes a circle from the menu, and shows its link.
 *
 * @param {Restaurant} restaurant
 * @param {HTMLElement} welcome
 */
export const startCircle = (restaurant, welcome) =>
  attempt(async () => {
    const circle = await createCircle(restaurant.tenant);
    if (!circle) return;
    welcomeBack(restaurant, welcome);
    await inviteToCircle(restaurant, circle);
    await renew?.();
  });

/**
 * @param {Restaurant} restaurant
 * @param {Receipt} receipt
 * @param {boolean} isLast
 * @param {boolean} [offersAgain]
 */
export function openOrder(restaurant, receipt, isLast, offersAgain = isLast) {
  const own = ownItems(receipt);
  const again = own.length > 0 ? own : receipt.order.items;
  // A circle has its own button for that.
  const mayRepeat = offersAgain && !receipt.circleId && mayCreateCircle(restaurant);
  return make(
    "li",
    null,
    make("p.hint", null, isLast ? words.lastOrder(dishNames(again)) : dishNames(again)),
    make(
      "div.ways",
      null,
      linkTo(restaurant, receipt),
      mayRepeat && button(words.orderAgain, () => begin(restaurant, { again })),
    ),
  );
}
