import { ownNameField } from "../circles/create.js";
import { words } from "../shared/all-words.js";
import { make } from "../shared/dom.js";
import { ofVisitor, ownName } from "../shared/entry.js";
import { say } from "../shared/sheet.js";
import { form } from "../shared/ask-for.js";

/**
 * @import { Restaurant } from "../shared/restaurant.js"
 * @import { Customer } from "./customer.js"
 */

/**
 * Shows who invites to which circle, and ends when the reader is a member. Nothing is used up before they tap.
 *
 * @param {Restaurant} restaurant
 * @param {HTMLElement} place
 * @param {string} code
 * @param {Customer} [customer] Is known by their name.
 */
export async function joinCircle(restaurant, place, code, customer) {
  const send = ofVisitor(restaurant.tenant);
  /** @type {{ circleName: string, inviterName: string, memberCount: number, circleId?: string }} */
  const { circleName, inviterName, memberCount, circleId } = await send("/circle-invitations/preview", {
    body: { code },
  });
  if (circleId) return;
  const { promise, resolve } = Promise.withResolvers();
  /** @param {Record<string, string>} texts */
  const save = async ({ memberName }) => {
    await send("/circle-invitations/accept", { body: { code, memberName } });
    ownName(memberName);
    say(words.joinedCircle(circleName));
    resolve(undefined);
  };
  place.replaceChildren(make(
    "div.invitation",
    null,
    make("h2", null, words.invitesYou(inviterName, circleName)),
    make("p", null, words.joinMeans(restaurant.name)),
    make("p.hint", null, words.memberCount(memberCount)),
    customer && make("p", null, words.joinAs(customer.name)),
    form(words.joinGroup, customer ? {} : { memberName: ownNameField() }, save),
    make("a.button.quiet", { href: restaurant.path }, words.decline),
  ));
  await promise;
}
