import { inviteToCircle } from "../circles/invite.js";
import { showMembers } from "../circles/members.js";
import { invitation } from "../circles/offer.js";
import { isInvited, nameOf, ofCircle } from "../circles/own.js";
import { begin } from "../order/begin.js";
import { busyButton } from "../pay/act.js";
import { words } from "../shared/all-words.js";
import { button, make } from "../shared/dom.js";
import { enterCircle } from "../shared/entry.js";
import { pagedList } from "../shared/paged-list.js";
import { attempt, sheet } from "../shared/sheet.js";
import { clock, names } from "../shared/text.js";
import { orderRow, placedIn } from "./history.js";
import { linkTo, ownItems, receiptsOf } from "./receipts.js";

/**
 * @import { Circle } from "../circles/own.js"
 * @import { Again } from "../shared/remembered.js"
 * @import { Restaurant } from "../shared/restaurant.js"
 */

/** What the reader had the last time with a circle. @param {Circle} circle @returns {Again[]} */
const lastDishes = (circle) => receiptsOf(circle.orders, circle).map(ownItems).find((items) => items.length > 0) ?? [];

/**
 * Opens a circle's order, which begins if none is running.
 *
 * @param {Restaurant} restaurant
 * @param {Circle} circle
 * @param {Again[]} [again] Put into the cart. Without them, the reader's last dishes are offered there.
 */
export function orderWith(restaurant, circle, again) {
  const offered = again || circle.runningOrder?.hasJoined ? [] : lastDishes(circle);
  return begin(restaurant, { again, offered }, () => enterCircle(restaurant.tenant, circle.id));
}

/**
 * A circle with what its member wants most: its order.
 *
 * @param {Restaurant} restaurant
 * @param {Circle} circle
 * @param {() => unknown} changed
 * @param {boolean} [isBrief] For the menu: without its name, its members' list and its past orders.
 */
export function circleCard(restaurant, circle, changed, isBrief = false) {
  const title = !isBrief && make("h4", null, circle.name);
  if (isInvited(circle)) return make("li", null, title, invitation(restaurant.tenant, circle, changed));
  const { name, runningOrder: running } = circle;
  const others = (/** @type {string} */ wanted) =>
    names(circle.members.filter(({ isYou, status }) => !isYou && status === wanted).map(nameOf));
  const [friends, invited] = [others("accepted"), others("invited")];
  /** @param {string} label @param {() => Promise<unknown>} action */
  const busy = (label, action, isMain = false) => busyButton(isMain ? "button.main" : "button", label, action);
  const label = !running
    ? words.orderWith(name)
    : running.hasJoined
    ? words.backToCircle(name)
    : words.joinCircle(name);
  const mayOrder = Boolean(running || circle.mayStartOrder);
  const again = running?.hasJoined ? [] : lastDishes(circle);
  const invite = busy(
    isBrief ? words.inviteTo(name) : words.invite,
    () => inviteToCircle(restaurant, circle).then(changed),
    !friends,
  );
  return make(
    "li",
    null,
    title,
    running
      ? make("p", null, runningText(running))
      : make("p.hint", null, friends ? words.with(friends) : words.onlyYou),
    !isBrief && invited && make("p.hint", null, words.unanswered(invited)),
    !isBrief && !mayOrder && make("p.hint", null, words.noCircleOrders),
    make(
      "div.ways",
      null,
      !friends && invite,
      mayOrder && busy(label, () => orderWith(restaurant, circle), Boolean(friends || running)),
      mayOrder && again.length > 0 && busy(words.sameAgain, () => orderWith(restaurant, circle, again)),
    ),
    !isBrief && make(
      "div.ways",
      null,
      friends && invite,
      busy(words.members, () => showMembers(restaurant, circle.id).then(changed)),
      circle.orders.length > 0 && busy(words.circleOrders, () => showOrders(restaurant, circle)),
    ),
  );
}

/** Who is ordering, and until when. @param {NonNullable<Circle["runningOrder"]>} running */
function runningText({ names: people, deadline, isLocked }) {
  const end = isLocked ? words.isClosed : deadline && words.until(clock(deadline));
  const shown = people.length > 4 ? [...people.slice(0, 3), words.moreNames(people.length - 3)] : people;
  return [make("strong", null, words.orderingNow), ...[names(shown), end].filter(Boolean).map((part) => ` · ${part}`)];
}

/** @param {Restaurant} restaurant @param {Circle} circle */
function showOrders(restaurant, circle) {
  /** @param {Circle["orders"][number]} order */
  const row = (order) => {
    const [receipt] = receiptsOf([order], circle);
    const again = ownItems(receipt);
    return orderRow(placedIn(receipt), [
      again.length > 0 && button(words.sameAgain, () => attempt(() => orderWith(restaurant, circle, again))),
      linkTo(restaurant, receipt),
    ]);
  };
  const [send, labels] = [ofCircle(restaurant.tenant, circle), { nothing: words.noOrders, more: words.older }];
  return sheet(
    words.ordersOf(circle.name),
    () => pagedList("ul.history", send, "/orders?page_size=10", "orders", row, labels),
  );
}
