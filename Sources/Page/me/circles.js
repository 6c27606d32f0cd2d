import { button, make } from "../shared/dom.js";
import { attempt } from "../shared/sheet.js";
import { names, words } from "../shared/text.js";
import { askFor } from "../visits/ask-for.js";
import { isSureToLeave } from "./saved.js";

/** @import { Customer } from "./customer.js" */

/** @typedef {import("../client/api.d.ts").OwnCircle} Circle */

/**
 * The customer's circles.
 *
 * @param {Customer} customer
 * @param {(circle: string, name: string) => Promise<void>} order Opens the circle's order.
 * @param {string} [wanted] The circle whose running order is opened at once.
 */
export async function circles({ ask }, order, wanted) {
  const all = make("ul.circles");

  const draw = async () => {
    /** @type {{ circles: Circle[] }} */
    const { circles } = await ask("/circles?page_size=200");
    all.replaceChildren(...circles.filter(({ status }) => status === "active").map(row));
    const running = circles.find(({ id, activeOrders }) => id === wanted && activeOrders.length > 0);
    wanted = undefined;
    if (running) await order(running.id, running.name);
  };

  /**
   * Runs an action and shows the result.
   *
   * @param {() => Promise<unknown>} deed
   */
  const act = (deed) => () => attempt(() => deed().then(draw));

  /** @param {Circle} circle */
  const row = ({ id, name, members, activeOrders }) => {
    const path = `/circles/${encodeURIComponent(id)}`;
    const isInvited = members.find(({ isYou }) => isYou)?.status === "invited";
    const others = (/** @type {"accepted" | "invited"} */ wanted) =>
      members.filter(({ isYou, status }) => !isYou && status === wanted).map((member) =>
        member.name ?? words.numberEnding(member.phone?.replace(/\*+/, "") ?? "")
      );
    const [friends, asked] = [others("accepted"), others("invited")];
    const leave = act(async () => (isInvited || await isSureToLeave(name)) && ask(path, null, "DELETE"));
    const invite = act(async () => {
      const guest = await askFor(words.inviteTo(name), words.invite, {
        phone: { label: words.phone, type: "tel", required: true, autocomplete: "off" },
        name: { label: words.theirName, autocomplete: "off" },
      });
      if (guest) await ask(`${path}/members`, { phone: guest.phone, name: guest.name || undefined });
    });
    return make(
      "li",
      null,
      make("h4", null, name),
      make("p.hint", null, friends.length > 0 ? words.with(names(friends)) : words.onlyYou),
      asked.length > 0 && make("p.hint", null, words.unanswered(names(asked))),
      make(
        "div.ways",
        null,
        isInvited
          ? button(words.accept, act(() => ask(`${path}/accept`, {})), "main")
          : button(activeOrders.length > 0 ? words.joinOrder : words.orderTogether, act(() => order(id, name)), "main"),
        !isInvited && button(words.invite, invite),
        button(isInvited ? words.decline : words.leave, leave, "quiet"),
      ),
    );
  };

  const create = act(async () => {
    const circle = await askFor(words.newCircle, words.create, {
      name: { label: words.circleName, required: true, maxLength: 60, placeholder: words.circleExample },
    });
    if (circle) await ask("/circles", { name: circle.name, type: "friends" });
  });
  await draw();
  return [all, button(words.newCircle, create)];
}
