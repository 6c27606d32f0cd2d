import { createCircle } from "../circles/create.js";
import { inviteToCircle } from "../circles/invite.js";
import { mayStartOrder } from "../circles/offer.js";
import { isInvited, ownCircles, watchCircles } from "../circles/own.js";
import { isUndecided, offerOfCircles, renewCircles } from "../notices/offer.js";
import { begin } from "../order/begin.js";
import { addWords, words } from "../shared/all-words.js";
import { button, make } from "../shared/dom.js";
import { attempt } from "../shared/sheet.js";
import { ownVisits } from "../visits/browser.js";
import english from "../words/en/circles.js";
import { circleCard } from "./circles.js";
import { openReceipts, ownOrAllItems, ownReceipts, receiptRow } from "./receipts.js";

/**
 * @import { Circle } from "../circles/own.js"
 * @import { Visit } from "../client/visits.js"
 * @import { Restaurant } from "../shared/restaurant.js"
 * @import { Receipt } from "./receipts.js"
 */

/** Reads everything again, once the section exists. @type {(() => Promise<void>) | undefined} */
let refresh;

/**
 * Shows somebody who comes back their circles and their open orders, above the menu.
 *
 * @param {Restaurant} restaurant
 * @param {HTMLElement} welcome What every visitor sees there.
 */
export async function welcomeBack(restaurant, welcome) {
  await addWords({ circles: english });
  if (refresh) return refresh();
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
    const isMember = circles.some((circle) => !isInvited(circle));
    place.replaceChildren(
      make("h2", null, words.welcomeBack),
      make(
        "ul",
        null,
        shown.map((circle) => circleCard(restaurant, circle, read, true)),
        open.map((receipt, index) =>
          receiptRow(restaurant, receipt, index === 0, index === 0 && againButton(restaurant, receipt))
        ),
        isMember && isUndecided("circles") && make("li", null, offerOfCircles(tenant)),
      ),
    );
  };
  // The menu works without it, so a failure is not shown.
  const read = refresh = () =>
    Promise.all([ownVisits(tenant), ownCircles(tenant)]).then((found) => {
      [visits, { circles }] = found;
      if (circles.length > 0) renewCircles(tenant);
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
    await refresh?.();
  });

/** A circle has its own button for that. @param {Restaurant} restaurant @param {Receipt} receipt */
const againButton = (restaurant, receipt) =>
  !receipt.circleId && mayStartOrder(restaurant) &&
  button(words.orderAgain, () => begin(restaurant, { again: ownOrAllItems(receipt) }));
