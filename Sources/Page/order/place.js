import { unavailable } from "../cart/unavailable.js";
import { bill, hasEnded, missing, toMajor } from "../client/stonepot.js";
import { rulesForHost } from "../pay/rules.js";
import { countOf } from "../shared/dishes.js";
import { button, make, write } from "../shared/dom.js";
import { numberField, typedNumber } from "../shared/number.js";
import { say, sheet } from "../shared/sheet.js";
import { money, names, words } from "../shared/text.js";

/**
 * @import { Order, Participant, RoomError } from "../client/stonepot.d.ts"
 * @import { Session } from "../shared/session.js"
 */

/**
 * Places the order, after showing who and what is missing.
 *
 * @param {Session} session
 * @returns {Promise<void>}
 */
export async function place(session) {
  const { room } = session;
  /** What the host saw last. */
  let order = /** @type {Order} */ (room.order);
  if (hasEnded(order)) return;
  /** @typedef {"order" | "split"} Answer */
  const answer = await sheet(words.placeTitle, (/** @type {(answer?: Answer) => void} */ close) => {
    const warnings = make("div.placing");
    const { payments } = session.restaurant;
    const dishes = make("span");
    const total = make("output");
    const orderNow = button(words.orderNow, () => close("order"), "main");
    const draw = () => {
      order = /** @type {Order} */ (room.order);
      warnings.replaceChildren(...warningsOf(session, order, () => close("split"), draw));
      write(dishes, words.dishes(countOf(order.items)));
      write(total, money(order.total, order.currency));
      orderNow.hidden = missing(order) !== 0 || order.items.length === 0 || unavailable(session).length > 0;
    };
    draw();
    return [
      warnings,
      tipField(session, draw),
      make("p.total", null, dishes, total),
      payments && make(
        "section.hint",
        null,
        ...rulesForHost(payments).map((rule) => make("p", null, rule)),
        button(words.split, () => close("split"), "quiet"),
      ),
      make(
        "div.ways",
        null,
        orderNow,
        button(words.keepWaiting, () => close()),
      ),
    ];
  });
  if (answer === "split") return (await import("../split/split.js")).divide(session);
  if (!answer) return;
  const seen = contentsOf(order);
  const end = Date.now() + 60_000;
  session.isPlacing = true;
  try {
    // Ask again if the order or the shares have changed since, but not because somebody has joined or is done, and not
    // forever.
    while (room.order && contentsOf(room.order) === seen) {
      if (room.status !== "online" || Date.now() > end) return say(words.comingBack);
      try {
        await room.finalize();
        return;
      } catch (error) {
        const { code, message } = /** @type {RoomError} */ (error);
        if (code === "order_changed") continue;
        if (code !== "dish_unavailable") return;
        await session.renewMenu();
        if (unavailable(session).length > 0) break;
        return say(`${words.refusedDish}: ${message}`);
      }
    }
  } finally {
    session.isPlacing = false;
  }
  say(words.hasChanged);
  return place(session);
}

/**
 * What the host should know before placing the order.
 *
 * @param {Session} session
 * @param {Order} order
 * @param {() => void} split
 * @param {() => void} redraw
 * @returns {Node[]}
 */
function warningsOf(session, order, split, redraw) {
  const { notChosen, notDone, overLimit, notPaying } = waitingFor(order);
  const gone = unavailable(session);
  const removeGone = async () => {
    const { room } = session;
    const isLocked = order.status === "locked";
    await Promise.allSettled([
      isLocked && room.do("unlock"),
      ...gone.map(({ item }) => room.removeItem(item.id)),
      isLocked && room.do("lock"),
    ]);
    redraw();
  };
  const lack = toMajor(missing(order), order.currency);
  const remind = async () => (await import("../invite/invite.js")).remind(session);
  /** @param {string | false} text @param {string} [label] @param {() => void} [act] */
  const warning = (text, label, act) =>
    text &&
    make("p.warning", { role: "alert" }, text, act && label && button(label, act));
  return [
    warning(gone.length > 0 && words.gone(names([...new Set(gone.map(({ name }) => name))])), words.remove, removeGone),
    warning(
      lack !== 0 && (lack > 0 ? words.missing : words.tooMuch)(money(Math.abs(lack), order.currency)),
      words.split,
      split,
    ),
    warning(notPaying.length > 0 && words.paysNothing(names(notPaying)), words.split, split),
    warning(notChosen.length > 0 && words.notChosen(names(notChosen)), words.remind, remind),
    warning(overLimit.length > 0 && words.overLimit(names(overLimit))),
    warning(notDone.length > 0 && words.notDone(names(notDone))),
  ].filter((part) => part !== false);
}

/**
 * An amount, or a percentage of the dishes.
 *
 * @param {Session} session
 * @param {() => void} redraw
 */
function tipField({ room }, redraw) {
  /** @param {string} text */
  const read = (text) => {
    const order = /** @type {Order} */ (room.order);
    const [, percent] = text.match(/^(.*)%\s*$/) ?? [];
    if (!percent) return typedNumber(text);
    return toMajor(Math.round(bill(order).items * typedNumber(percent) / 100) || 0, order.currency);
  };
  /** @param {number} tip @param {() => void} show */
  const set = (tip, show) => {
    const done = () => [show, redraw].forEach((draw) => draw());
    return room.do("set_charges", { tip }).then(done, done);
  };
  return numberField(words.tip, "0", () => room.order?.charges?.tip?.amount, set, read);
}

/**
 * What is missing before the order is placed.
 *
 * @param {Order} order
 */
function waitingFor(order) {
  const eaters = new Set(order.items.map(({ addedBy }) => addedBy));
  /** @param {(person: Participant) => boolean} isSo */
  const namesOf = (isSo) => order.participants.filter(isSo).map(({ name }) => name);
  const { maxPerPerson = Infinity } = order.limits;
  /** @param {string} id */
  const cost = (id) => order.items.reduce((sum, item) => sum + (item.addedBy === id ? item.itemTotal : 0), 0);
  const agreed = new Set(order.splitDetails?.map(({ participantId }) => participantId));
  return {
    // They joined after custom parts were agreed on. If one person pays for everybody, that is intended.
    notPaying: agreed.size < 2 ? [] : namesOf(({ id }) => eaters.has(id) && !agreed.has(id)),
    overLimit: namesOf(({ id }) => cost(id) > maxPerPerson),
    notChosen: namesOf(({ id }) => !eaters.has(id)),
    notDone: namesOf(({ id, ready, role }) => eaters.has(id) && !ready && role !== "owner"),
  };
}

/**
 * Everything that affects the payment, except the tip, which only the host changes.
 *
 * @param {Order} order
 */
const contentsOf = ({ items, charges, splitType, splitDetails, payers }) => {
  const dishes = items.map((
    { id, dishName, quantity, price, size, options, customization, addedBy },
  ) => [id, dishName, quantity, price, size, options?.map(({ name }) => name), customization, addedBy]);
  return JSON.stringify([dishes, { ...charges, tip: 0 }, splitType, splitDetails, payers]);
};
