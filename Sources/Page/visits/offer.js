import { saveCircle } from "../client/visits.js";
import { renew } from "../notices/push.js";
import { button, icon, make } from "../shared/dom.js";
import { attempt, say } from "../shared/sheet.js";
import { words } from "../shared/text.js";
import { askFor } from "./ask-for.js";
import { circleOf, ofBrowser, ownVisits } from "./browser.js";

/**
 * @import { Visit } from "../client/visits.js"
 * @import { Ask } from "../notices/push.js"
 * @import { Session } from "../shared/session.js"
 */

/** What a circle is called. */
export const askCircleName = async (/** @type {string} */ title, /** @type {string} */ done, value = "") =>
  (await askFor(title, done, {
    name: { label: words.circleName, required: true, maxLength: 60, placeholder: words.circleExample, value },
  }))?.name;

/**
 * A button that saves the people of an order as a circle.
 *
 * @param {string} tenant
 * @param {string} room
 * @param {(name: string) => unknown} saved
 */
export const saveButton = (tenant, room, saved) =>
  button([icon("people"), words.savePeople], () =>
    attempt(async () => {
      const name = await askCircleName(words.savePeople, words.saveCircle);
      if (!name) return;
      await saveCircle(ofBrowser(tenant), room, name);
      say(words.circleSaved(name));
      await saved(name);
    }));

/**
 * Asks about the notifications of all circles at once.
 *
 * @param {string} tenant
 * @param {Visit[]} visits Those with a circle, at least one.
 * @returns {Ask}
 */
export const ofCircles = (tenant, visits) => async (path, body, method) => {
  const asked = (method ? visits : visits.slice(0, 1)).map(({ sessionId }) =>
    ofBrowser(tenant)(`/visits/${sessionId}/notices${path}`, { body: body ?? undefined, method })
  );
  return (await Promise.all(asked))[0];
};

/**
 * For the receipt: saving its people, and the way to the guest's other orders.
 *
 * @param {Session} session
 * @returns {HTMLElement}
 */
export function comeBack({ restaurant: { tenant, path, letsGuestsBegin }, entry, room }) {
  const { order, me } = room;
  const link = make("a.button", { href: `${path}me` }, words.mine);
  // Without a place from the server the browser cannot prove its part.
  const place = make("div.ways.come-back", { hidden: !me || entry.at === undefined }, link);
  if (place.hidden || !order || order.participants.length < 2 || entry.circle || !letsGuestsBegin) return place;
  const hint = (/** @type {string} */ name) => make("p.hint", { tabIndex: -1 }, words.circleSaved(name));
  const save = saveButton(tenant, order.sessionId, (name) => {
    const done = hint(name);
    save.replaceWith(done);
    done.focus();
  });
  ownVisits(tenant).then((visits) => {
    const circle = circleOf(order, visits);
    link.before(circle ? hint(circle.name) : save);
    if (circle) renew(ofCircles(tenant, visits.filter((visit) => visit.circle)), "order");
  }, () => link.before(save));
  return place;
}
