import { leaveCircle, saveCircle } from "../client/visits.js";
import { go } from "../order/begin.js";
import { confirm } from "../shared/confirm.js";
import { button, make } from "../shared/dom.js";
import { keep } from "../shared/entry.js";
import { attempt } from "../shared/sheet.js";
import { names, words } from "../shared/text.js";
import { enterNextOrder, ofBrowser } from "../visits/browser.js";
import { askCircleName } from "../visits/offer.js";

/**
 * @import { Visit } from "../client/visits.js"
 * @import { Entry } from "../shared/entry.js"
 * @import { Restaurant } from "../shared/restaurant.js"
 */

/**
 * Opens the order of the people who were saved from a room.
 *
 * @param {Restaurant} restaurant
 * @param {string} room
 * @param {string} circleName
 */
export const orderWith = async (restaurant, room, circleName) =>
  goTogether(restaurant, await enterNextOrder(restaurant.tenant, room), circleName);

/**
 * Opens a circle's order, whose page names the circle.
 *
 * @param {Restaurant} restaurant
 * @param {Entry & { isNew?: boolean }} place
 * @param {string} circleName
 */
export function goTogether(restaurant, { isNew, ...entry }, circleName) {
  keep({ ...entry, circleName });
  go(restaurant, entry, { isNew });
}

/** Nobody can come back by themselves. @param {string} name The circle's. */
export const isSureToLeave = (name) => confirm(words.leaveTitle(name), [], words.leave, words.notNow, "danger");

/**
 * A circle that was saved from an order.
 *
 * @param {Restaurant} restaurant
 * @param {Visit} visit
 * @param {() => Promise<unknown>} [redraw] Without it the circle cannot be changed.
 */
export function savedCircle(restaurant, { sessionId, circle }, redraw) {
  const { name, members, isOrdering } = /** @type {NonNullable<Visit["circle"]>} */ (circle);
  const others = members.filter(({ isYou }) => !isYou).map(({ name }) => name);
  const send = ofBrowser(restaurant.tenant);
  const order = button(isOrdering ? words.joinCircle(name) : words.orderWith(name), async () => {
    // A second tap would join the order that the first has started, and not set its split.
    if (order.ariaBusy === "true") return;
    order.ariaBusy = "true";
    await attempt(() => orderWith(restaurant, sessionId, name));
    order.ariaBusy = "false";
  }, "main");
  const rename = async () => {
    const wanted = await askCircleName(words.rename, words.saveCircle, name);
    if (wanted) await saveCircle(send, sessionId, wanted).then(redraw);
  };
  const leave = async () => {
    if (await isSureToLeave(name)) await leaveCircle(send, sessionId).then(redraw);
  };
  return make(
    "li",
    null,
    redraw && make("h4", null, name),
    make(
      "p.hint",
      null,
      isOrdering && make("strong", null, `${words.orderingNow} · `),
      others.length > 0 ? words.with(names(others)) : words.onlyYou,
    ),
    make(
      "div.ways",
      null,
      (isOrdering || restaurant.letsGuestsBegin) && order,
      redraw && button(words.rename, () => attempt(rename)),
      redraw && button(words.leave, () => attempt(leave), "quiet"),
    ),
  );
}
