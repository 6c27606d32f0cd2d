import { button, icon, make } from "../../shared/dom.js";
import { pagedList } from "../../shared/paged-list.js";
import { attempt, sheet } from "../../shared/sheet.js";
import { names } from "../../shared/text.js";
import { ask, may } from "../data/api.js";
import { words } from "../data/words.js";
import { confirm } from "../parts/confirm.js";
import { pastRow } from "./past-row.js";

/**
 * @import { Circle, CollaborativeOrder, GuestMember, Member as CircleMember } from "../../client/api.d.ts"
 * @import { Member } from "../data/api.js"
 */

/** @param {Circle} circle @returns {(Partial<CircleMember> & Omit<GuestMember, "id" | "name">)[]} In joining order. */
const peopleOf = ({ members, guests = [] }) =>
  [...members, ...guests].sort((one, other) => one.joinedAt - other.joinedAt);

/** A row that opens a circle. @param {Circle} circle @param {Member} member */
export function circleRow(circle, member) {
  const row = make("li");
  const people = peopleOf(circle).map(({ name = "" }) => name);
  const label = [
    make("b", null, circle.name),
    make(
      "span",
      null,
      circle.status === "closed" ? words.circleClosed : circle.activeOrders.length > 0 && words.isOrdering,
    ),
    make("small", null, names(people.length > 6 ? [...people.slice(0, 5), `+${people.length - 5}`] : people)),
  ];
  row.append(
    button(label, () => attempt(async () => row.replaceWith(circleRow(await show(circle.id, member), member)))),
  );
  return row;
}

/** All circles of the restaurant. @param {Member} member */
export const showAll = (member) =>
  sheet(words.allCircles, () => [
    make(
      "section.customers",
      null,
      pagedList("ul", ask, "/circles?page_size=20", "circles", (circle) => circleRow(circle, member), {
        nothing: words.noCircles,
        more: words.olderCircles,
      }),
    ),
  ]);

/**
 * Shows a circle's members and orders, until it is closed without a change.
 *
 * @param {string} id
 * @param {Member} member
 * @returns {Promise<Circle>} As it is then.
 */
async function show(id, member) {
  const path = `/circles/${encodeURIComponent(id)}`;
  /** @type {Circle} */
  const circle = await ask(path);
  const mayChange = may(member, "manager");
  /** @param {string} title @param {string} effect @param {string} label @param {string} target @param {string} method */
  const change = (title, effect, label, target, method) => async () =>
    await confirm(title, [effect], label) && ask(`${path}${target}`, { method, version: circle.version });
  const action = await sheet(circle.name, (/** @type {(action?: () => Promise<unknown>) => void} */ close) => [
    circle.status === "closed" && make("p.warning", null, words.circleClosed),
    make(
      "ul.circle-members",
      null,
      peopleOf(circle).map(({ id, name = "", phone, role, status, needsAcceptance }) => {
        const notes = [
          phone ?? words.circleGuest,
          role === "owner" && words.circleOwner,
          status === "invited" && (needsAcceptance ? words.circlePending : words.circleInvited),
        ];
        const title = `${words.removeMember}: ${name}`;
        const remove = change(title, words.removeMemberMeans, words.removeMember, `/memberships/${id}`, "DELETE");
        return make(
          "li",
          null,
          make("span", null, make("b", null, name), make("small", null, notes.filter(Boolean).join(" · "))),
          mayChange &&
            make(
              "button.danger",
              { type: "button", "aria-label": title, onclick: () => close(remove) },
              words.removeMember,
            ),
        );
      }),
    ),
    make(
      "section",
      null,
      make("h3", null, words.pastOrders),
      circle.activeOrders.length > 0 && make("p", null, words.isOrdering),
      pagedList(
        "ul.past",
        ask,
        `${path}/collaborative-orders?status=finalized&page_size=10`,
        "collaborativeOrders",
        past,
        {
          nothing: words.noPastOrders,
          more: words.olderOrders,
        },
      ),
    ),
    mayChange && circle.status === "active" && button(
      words.closeCircle,
      () =>
        close(
          change(
            `${words.closeCircle}: ${circle.name}`,
            `${words.closeCircleMeans} ${words.cannotBeUndone}`,
            words.closeCircle,
            "/close",
            "POST",
          ),
        ),
      "danger",
    ),
  ]);
  if (!action) return circle;
  await attempt(action);
  return show(id, member);
}

/** @param {CollaborativeOrder} order */
const past = (order) => pastRow(icon("people"), order, names((order.participants ?? []).map(({ name }) => name)));
