import { ownNameField } from "../circles/create.js";
import { words } from "../shared/all-words.js";
import { button, make } from "../shared/dom.js";
import { ofReader, ownName } from "../shared/entry.js";
import { say, sheet } from "../shared/sheet.js";
import { form } from "../shared/ask-for.js";
import { enterDeviceCode, sendCode } from "./devices.js";

/**
 * @import { Restaurant } from "../shared/restaurant.js"
 * @import { Customer } from "./customer.js"
 */

/**
 * @typedef {object} Preview
 * @property {string} circleName
 * @property {string} inviterName
 * @property {number} memberCount
 * @property {string} [circleId] If this browser is a member.
 * @property {string} [ownName] That member's.
 * @property {string} [replacesName] If it is a link for that member's new phone.
 * @property {boolean} [isNameTaken]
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
  const { tenant } = restaurant;
  /** @param {string} [memberName] @returns {Promise<Preview>} */
  const preview = (memberName) => ofReader(tenant)("/circle-invitations/preview", { body: { code, memberName } });
  const { circleName, inviterName, memberCount, circleId, replacesName, ownName: presentName } = await preview();
  /** @param {string} [memberName] @param {string} [question] */
  const accept = async (memberName, question) => {
    if (!await sendCode(tenant, "/circle-invitations/accept", { code, memberName }, question)) return false;
    ownName(memberName);
    say(words.joinedCircle(circleName));
    return true;
  };
  if (circleId) {
    if (replacesName && presentName) await accept(replacesName, words.mergeWith(presentName, replacesName));
    return;
  }
  /** @param {string} [name] */
  const join = async (name) => {
    const isTaken = name && !replacesName && (await preview(name)).isNameTaken;
    const who = isTaken ? await askWho(name, circleName) : "other";
    if (who !== "same") return who === "other" && accept(name);
    await enterDeviceCode(tenant);
    return Boolean((await preview()).circleId);
  };
  const { promise, resolve } = Promise.withResolvers();
  /** @param {Record<string, string>} texts */
  const save = async ({ memberName }) => await join(memberName) && resolve(undefined);
  place.replaceChildren(make(
    "div.invitation",
    null,
    make("h2", null, words.invitesYou(inviterName, circleName)),
    make("p", null, words.joinMeans(restaurant.name)),
    make("p.hint", null, words.memberCount(memberCount)),
    replacesName && make("p", null, words.takesPlaceOf(replacesName)),
    customer && make("p", null, words.joinAs(customer.name)),
    form(words.joinGroup, customer ? {} : { memberName: ownNameField(replacesName) }, save),
    make("a.button.quiet", { href: restaurant.path }, words.decline),
  ));
  await promise;
}

/** A name proves nothing, so the same person needs a code or a link. @param {string} name @param {string} circleName */
const askWho = (name, circleName) =>
  sheet(words.nameTaken(name, circleName), (/** @type {(who?: "same" | "other") => void} */ close) => [
    make("p", null, words.continueByCode),
    make("p", null, words.continueByLink),
    button(words.isMe, () => close("same"), "main"),
    button(words.isNotMe, () => close("other")),
  ]);
