import { words } from "../shared/all-words.js";
import { confirm } from "../shared/confirm.js";
import { button, icon, make } from "../shared/dom.js";
import { attempt, sheet } from "../shared/sheet.js";
import { askFor } from "../shared/ask-for.js";
import { ownAddress } from "./address.js";
import { circleNameField } from "./create.js";
import { inviteAgain } from "./invite.js";
import { nameOf, ofCircle, ownCircles, ownMember } from "./own.js";

/**
 * @import { Restaurant } from "../shared/restaurant.js"
 * @import { Circle, Member } from "./own.js"
 * @typedef {() => Promise<unknown>} Action
 */

/**
 * Shows a circle's members with what the reader may do, until they close it or have left.
 *
 * @param {Restaurant} restaurant
 * @param {string} id
 */
export async function showMembers(restaurant, id) {
  const circle = (await ownCircles(restaurant.tenant, [])).circles.find((one) => one.id === id);
  if (!circle) return;
  const send = ofCircle(restaurant.tenant, circle);
  const own = ownMember(circle);
  const address = await send("/address").catch((error) => {
    // A gateway of an earlier release.
    if (error.code !== "not_found") throw error;
  });
  const rename = () =>
    askFor(words.rename, words.saveCircle, { name: circleNameField(circle.name) }, {
      save: (body) => send("", { method: "PATCH", body }),
    });
  const leaveMeans = [words.leaveMeans, ...circle.orders.some(({ owed }) => owed) ? [words.leaveOwing] : []];
  const leave = async () =>
    await confirm(words.leaveTitle(circle.name), leaveMeans, words.leave, words.notNow, "danger") &&
    send(`/members/${own.id}`, { method: "DELETE" });

  const action = await sheet(circle.name, (/** @type {(action?: Action) => void} */ close) => [
    make(
      "ul.members",
      null,
      circle.members.map((member) => {
        const notes = [member.isYou && words.isYou, member.role === "owner" && words.isOwner];
        const note = member.status === "invited" ? words.isInvited : notes.filter(Boolean).join(" · ");
        const mayAct = !member.isYou && (own.role === "owner" || member.status === "invited");
        return make(
          "li",
          null,
          make("span", null, nameOf(member), note && make("small", null, note)),
          mayAct && make("button.round", {
            type: "button",
            "aria-label": words.optionsFor(nameOf(member)),
            onclick: () => close(() => showOptions(restaurant, circle, member)),
          }, icon("dots")),
        );
      }),
    ),
    (address?.deliveryAddress || address?.isHidden) && ownAddress(circle, address, send, close),
    make(
      "div.ways",
      null,
      own.role === "owner" && button(words.rename, () => close(rename)),
      button(words.leave, () => close(leave), "danger"),
    ),
  ]);
  if (!action) return;
  await attempt(action);
  await showMembers(restaurant, id);
}

/**
 * What can be done about another member.
 *
 * @param {Restaurant} restaurant
 * @param {Circle} circle
 * @param {Member} member
 */
async function showOptions(restaurant, circle, member) {
  const send = ofCircle(restaurant.tenant, circle);
  const [name, isOwner, isIn] = [nameOf(member), ownMember(circle).role === "owner", member.status === "accepted"];
  const remove = async () =>
    (!isIn ||
      await confirm(words.removeTitle(name), [words.removeMeans], words.removeMember, words.notNow, "danger")) &&
    send(`/members/${member.id}`, { method: "DELETE" });
  const handOver = async () =>
    await confirm(words.makeOwnerTitle(name), [words.makeOwnerMeans], words.makeOwner, words.notNow) &&
    send("", { method: "PATCH", body: { ownerId: member.id } });
  const action = await sheet(name, (/** @type {(action?: Action) => void} */ close) => [
    button(isIn ? words.inviteAgain : words.sendLink, () => close(() => inviteAgain(restaurant, circle, member))),
    isOwner && isIn && button(words.makeOwner, () => close(handOver)),
    isOwner && button(isIn ? words.removeMember : words.withdraw, () => close(remove), "danger"),
  ]);
  await action?.();
}
