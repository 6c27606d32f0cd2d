import { renewCircles } from "../notices/offer.js";
import { addWords, words } from "../shared/all-words.js";
import { button, icon, make } from "../shared/dom.js";
import { entryTo, ownCode } from "../shared/entry.js";
import { attempt } from "../shared/sheet.js";
import english from "../words/en/circles.js";
import { createCircle } from "./create.js";
import { inviteToCircle } from "./invite.js";
import { isInvited, ofCircle, ownCircles, ownMember } from "./own.js";

/**
 * @import { Order } from "../client/stonepot.d.ts"
 * @import { Restaurant } from "../shared/restaurant.js"
 * @import { Session } from "../shared/session.js"
 * @import { Circle } from "./own.js"
 */

/** Who may start an order may make a circle. @param {Restaurant} restaurant */
export const mayStartOrder = ({ letsGuestsBegin, tenant }) => letsGuestsBegin || ownCode(tenant) !== undefined;

/**
 * The circle that was made from an order, or has all its people. They have other ids in each order, so names must do.
 *
 * @param {Order} order
 * @param {Circle[]} circles
 */
export const circleOf = ({ sessionId, circleId, participants }, circles) =>
  circles.find(({ id, originSessionId }) => id === circleId || originSessionId === sessionId) ??
    circles.find(({ members }) => participants.every(({ name }) => members.some((member) => member.name === name)));

/**
 * A button that makes a circle from an order, and invites its other people.
 *
 * @param {string} tenant
 * @param {Order} order
 * @param {() => unknown} created
 */
export const createButton = (tenant, { sessionId }, created) =>
  // Only the device that has taken part proves it.
  !entryTo(sessionId, tenant).guest &&
  button([icon("people"), words.savePeople], () =>
    attempt(async () => await createCircle(tenant, sessionId) && created()));

/**
 * Who invites the reader, with the buttons to answer.
 *
 * @param {string} tenant
 * @param {Circle} circle
 * @param {() => unknown} answered
 */
export function invitation(tenant, circle, answered) {
  const send = ofCircle(tenant, circle);
  /** @param {string} path @param {string} method */
  const answer = (path, method) => () => attempt(() => send(path, { method }).then(answered));
  const owner = circle.members.find(({ role, isYou }) => role === "owner" && !isYou)?.name;
  return [
    make("p", null, owner ? words.invitesYou(owner, circle.name) : words.youAreInvited(circle.name)),
    make(
      "div.ways",
      null,
      button(words.accept, answer("/accept", "POST"), "main"),
      button(words.decline, answer(`/members/${ownMember(circle).id}`, "DELETE"), "quiet"),
    ),
  ];
}

/**
 * For the receipt: a circle of its people, and the way to the guest's other orders.
 *
 * @param {Session} session
 * @returns {HTMLElement}
 */
export function comeBack({ restaurant, entry, room: { order, me } }) {
  const { tenant } = restaurant;
  const link = make("a.button", { href: `${restaurant.path}me` }, words.mine);
  // Without a place from the server the browser cannot prove its part.
  const place = make("div.ways.come-back", { hidden: !me || entry.at === undefined }, link);
  if (place.hidden || !order || order.participants.length < 2 || entry.circle) return place;
  let shown = "";
  const draw = async () => {
    const [{ circles }] = await Promise.all([ownCircles(tenant, [order.sessionId]), addWords({ circles: english })]);
    const circle = circleOf(order, circles);
    const state = JSON.stringify([circle?.id, circle && isInvited(circle)]);
    if (state === shown) return;
    const hadFocus = place.contains(document.activeElement);
    shown = state;
    const saved = circle && make("p.hint", { tabIndex: -1 }, words.circleSaved(circle.name));
    const parts = !circle
      ? [mayStartOrder(restaurant) && createButton(tenant, order, draw)]
      : isInvited(circle)
      ? invitation(tenant, circle, draw)
      : [saved, button(words.inviteTo(circle.name), () => attempt(() => inviteToCircle(restaurant, circle)))];
    place.replaceChildren(...parts.filter(Boolean), link);
    if (hadFocus) saved?.focus({ preventScroll: true });
    if (circle && !isInvited(circle)) renewCircles(tenant);
  };
  // The receipt works without it. Another guest may make the circle while it is open.
  const refresh = () => document.hidden || draw().catch(() => {});
  refresh();
  document.addEventListener("visibilitychange", refresh);
  const timer = setInterval(refresh, 20_000);
  setTimeout(() => clearInterval(timer), 15 * 60_000);
  return place;
}
