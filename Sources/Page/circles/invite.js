import { linkAndWays } from "../invite/invite.js";
import { words } from "../shared/all-words.js";
import { button, make } from "../shared/dom.js";
import { ownName } from "../shared/entry.js";
import { attempt, sheet } from "../shared/sheet.js";
import { askFor } from "../shared/ask-for.js";
import { nameOf, ofCircle, ownMember } from "./own.js";

/**
 * @import { Restaurant } from "../shared/restaurant.js"
 * @import { Circle, Member } from "./own.js"
 * @typedef {{ url: string, qr: string, expiresAt: number, isSent: boolean, internationalPhone?: string }} Link
 */

/**
 * @param {Restaurant} restaurant
 * @param {Circle} circle
 * @param {Link} link
 */
const ways = (restaurant, circle, link) =>
  linkAndWays(
    link,
    words.circleInvitation(ownMember(circle).name ?? ownName() ?? "", circle.name, restaurant.name),
    link.internationalPhone?.replace("+", ""),
  );

/**
 * Shows a circle's link for anybody, with the way to invite by number.
 *
 * @param {Restaurant} restaurant
 * @param {Circle} circle
 */
export async function inviteToCircle(restaurant, circle) {
  const send = ofCircle(restaurant.tenant, circle);
  /** @type {Link} */
  const link = await send("/invitations", { body: {} });
  const next = await sheet(words.inviteTo(circle.name), (/** @type {(next?: "number" | "reset") => void} */ close) => [
    make("p.hint", null, words.circleLinkHint(Math.round((link.expiresAt - Date.now()) / 86_400_000))),
    ...ways(restaurant, circle, link),
    make(
      "div.ways",
      null,
      button(words.inviteByNumber, () => close("number"), "quiet"),
      ownMember(circle).role === "owner" && button(words.newLink, () =>
        attempt(async () => {
          await send("/invitations", { method: "DELETE" });
          close("reset");
        }), "quiet"),
    ),
  ]);
  if (next === "reset") await inviteToCircle(restaurant, circle);
  if (next === "number") await inviteByNumber(restaurant, circle);
}

/** @param {Restaurant} restaurant @param {Circle} circle */
async function inviteByNumber(restaurant, circle) {
  const invited = await askFor(words.inviteByNumber, words.invite, {
    phone: { label: words.phone, type: "tel", required: true, autocomplete: "off", maxLength: 24 },
    name: { label: words.theirName, autocomplete: "off", maxLength: 60 },
  }, {
    /** @returns {Promise<{ link: Link, name: string }>} */
    save: async (body) => ({
      link: await ofCircle(restaurant.tenant, circle)("/invitations", { body }),
      name: body.name || body.phone,
    }),
  });
  if (!invited) return;
  const { link, name } = invited;
  await sheet(words.linkFor(name), () => [
    make(link.isSent ? "p" : "p.warning", null, link.isSent ? words.messageSent : words.nothingSent),
    ...ways(restaurant, circle, link),
  ]);
}

/**
 * Shows a link that gives one person their place, once.
 *
 * @param {Restaurant} restaurant
 * @param {Circle} circle
 * @param {Member} member
 */
export async function inviteAgain(restaurant, circle, member) {
  /** @type {Link} */
  const link = await ofCircle(restaurant.tenant, circle)("/invitations", { body: { memberId: member.id } });
  await sheet(words.linkFor(nameOf(member)), () => [
    make("p.hint", null, member.status === "accepted" ? words.replacesPhone(nameOf(member)) : words.nothingSent),
    ...member.status === "accepted"
      ? linkAndWays(link, words.newPhoneInvitation(nameOf(member), circle.name))
      : ways(restaurant, circle, link),
  ]);
}
