import { begin } from "../order/begin.js";
import { addWords } from "../shared/all-words.js";
import { button, make } from "../shared/dom.js";
import { entryTo, ownCode, tableOf } from "../shared/entry.js";
import { names, words } from "../shared/text.js";
import { isUnderWay, ownVisits } from "../visits/browser.js";
import { savedCircle } from "./saved.js";

/**
 * @import { Visit } from "../client/visits.js"
 * @import { Restaurant } from "../shared/restaurant.js"
 */

/** How long after a round its guests may still be at the table. */
const sittingMillis = 3 * 3600_000;

/**
 * Shows somebody who comes back their circles and their last order, above the menu.
 *
 * @param {Restaurant} restaurant
 * @param {HTMLElement} welcome What every visitor sees there.
 */
export async function welcomeBack(restaurant, welcome) {
  await addWords();
  const place = make("section.again", { hidden: true, "aria-label": words.welcomeBack });
  welcome.after(place);
  // The menu works without it, so a failure is not shown.
  const renew = () => ownVisits(restaurant.tenant).then((visits) => draw(place, restaurant, visits), () => {});
  // One of their circles may have begun to order.
  document.addEventListener("visibilitychange", () => document.hidden || renew());
  renew();
}

/**
 * @param {HTMLElement} place
 * @param {Restaurant} restaurant
 * @param {Visit[]} visits
 */
function draw(place, restaurant, visits) {
  const isOrdering = (/** @type {Visit} */ { circle }) => Number(circle?.isOrdering);
  const circles = visits.filter(({ circle }) => circle).sort((a, b) => isOrdering(b) - isOrdering(a)).slice(0, 2);
  const last = visits.find((visit) => isUnderWay(visit) || visit.placed.some(({ status }) => status !== "cancelled"));
  const isCustomer = ownCode(restaurant.tenant) !== undefined;
  place.hidden = !last && circles.length === 0;
  place.replaceChildren(
    make(
      "header",
      null,
      make("h2", null, words.welcomeBack),
      // A customer has that link among the buttons above.
      !isCustomer && make("a", { href: `${restaurant.path}me` }, words.mine),
    ),
    make(
      "ul",
      null,
      ...circles.map((visit) => savedCircle(restaurant, visit)),
      last && lastOrder(restaurant, last, isCustomer || restaurant.letsGuestsBegin),
    ),
  );
}

/**
 * @param {Restaurant} restaurant
 * @param {Visit} visit
 * @param {boolean} mayOrder
 */
function lastOrder(restaurant, visit, mayOrder) {
  const { order: { items }, participantId, sessionId } = visit;
  const mine = items.filter(({ addedBy }) => addedBy === participantId);
  const again = mine.length > 0 ? mine : items;
  // Until the table has paid, there are more rounds and a bill.
  const table = Date.now() < visit.order.updatedAt + sittingMillis
    ? entryTo(sessionId, restaurant.tenant).invitation?.table ?? tableOf(sessionId)
    : undefined;
  const href = `${restaurant.path}order/${sessionId}`;
  return make(
    "li",
    null,
    make("p.hint", null, words.lastOrder(names([...new Set(again.map(({ dishName }) => dishName))]))),
    make(
      "div.ways",
      null,
      table
        ? make("a.button.main", { href }, words.backToTable(table))
        : isUnderWay(visit) && make("a.button", { href }, words.trackOrder),
      mayOrder && button(words.orderAgain, () => begin(restaurant, { again })),
    ),
  );
}
