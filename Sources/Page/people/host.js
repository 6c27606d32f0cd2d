import { chooseNotices } from "../notices/offer.js";
import { isPossible } from "../notices/push.js";
import { button, icon, make, toggle } from "../shared/dom.js";
import { numberField } from "../shared/number.js";
import { sheet } from "../shared/sheet.js";
import { clock, words } from "../shared/text.js";
import { face } from "./people.js";

/**
 * @import { Order } from "../client/stonepot.d.ts"
 * @import { Session } from "../shared/session.js"
 */

const minutes = [15, 30, 60];

/**
 * The host's actions: deadline, rights, participants, cancelling.
 *
 * @param {Session} session
 */
export async function host(session) {
  const { room } = session;
  const order = /** @type {Order} */ (room.order);
  const isOver = await sheet(words.options, (/** @type {(isOver?: boolean) => void} */ close) => {
    /**
     * @param {string} type
     * @param {object} [data]
     */
    const act = (type, data) => () => {
      room.do(type, data);
      close();
    };
    const isLocked = order.status === "locked";
    const others = order.participants.filter(({ id }) => id !== session.me.id);
    /** @param {string} text @param {boolean} isOn @param {(isOn: boolean) => object} limits */
    const rule = (text, isOn, limits) => toggle(text, isOn, (isOn) => void room.do("set_limits", limits(isOn)));
    /** @param {string} text @param {"maxPerPerson" | "maxTotal" | "maxParticipants" | "maxItems"} name */
    const limit = (text, name) =>
      numberField(
        text,
        words.noLimit,
        () => room.order?.limits[name],
        (number, show) => room.do("set_limits", { [name]: number }).catch(show),
      );
    return [
      make(
        "section",
        null,
        make("h3", null, words.deadline, order.deadline && make("small", null, words.until(clock(order.deadline)))),
        make(
          "div.ways",
          null,
          ...minutes.map((count) =>
            button(words.inMinutes(count), () => act("set_deadline", { deadline: Date.now() + count * 60_000 })())
          ),
          button(words.noDeadline, act("set_deadline", { deadline: null })),
        ),
      ),
      rule(
        words.orderThen,
        order.limits.atDeadline === "finalize",
        (isOn) => ({ atDeadline: isOn ? "finalize" : "expire" }),
      ),
      rule(words.onlyOwn, order.editing === "own", (isOn) => ({ editing: isOn ? "own" : "everyone" })),
      limit(words.perPerson, "maxPerPerson"),
      make(
        "details.limits",
        null,
        make("summary", null, words.moreLimits),
        limit(words.maxTotal, "maxTotal"),
        limit(words.maxParticipants, "maxParticipants"),
        limit(words.maxItems, "maxItems"),
      ),
      isPossible && make(
        "div.ways",
        null,
        button([icon("bell"), words.tellMeWhen], () => chooseNotices(session)),
      ),
      others.length > 0 && make(
        "ul.crew",
        null,
        ...others.map((person) =>
          make(
            "li",
            null,
            face(person),
            make("span.who", null, person.name),
            button(words.handOver, act("transfer_ownership", { participantId: person.id })),
            make("button.round", {
              type: "button",
              "aria-label": `${words.remove}: ${person.name}`,
              onclick: act("remove_participant", { participantId: person.id, removeItems: !isLocked }),
            }, icon("cross")),
          )
        ),
      ),
      make(
        "div.ways",
        null,
        button(isLocked ? words.openCart : words.closeCart, act(isLocked ? "unlock" : "lock")),
        button(words.cancelOrder, () => close(true), "danger"),
      ),
    ];
  });
  if (!isOver) return;
  const isSure = await sheet(words.cancelOrder, (/** @type {(isSure?: boolean) => void} */ close) => [
    make("p", null, words.sureToCancel(order.items.length)),
    make(
      "div.ways",
      null,
      button(words.cancelOrder, () => close(true), "danger"),
      button(words.keepWaiting, () => close(), "main"),
    ),
  ]);
  if (isSure) room.do("cancel");
}
