import { addressText } from "../../shared/address.js";
import { zones } from "../../shared/days.js";
import { button, icon, list, make, write } from "../../shared/dom.js";
import { locale, money, wishes } from "../../shared/text.js";
import { isAllergy, otherAllergies } from "../data/allergies.js";
import { missingFor, pendingPayer } from "../data/balance.js";
import { hasTestMoney, when } from "../data/bill-facts.js";
import { after, nameOf, phoneOf, placeOf } from "../data/orders.js";
import {
  estimateOf,
  hasEnded,
  isCalling,
  isLater,
  isUnfinished,
  minute,
  minutesLate,
  movedAt,
  startOf,
} from "../data/schedule.js";
import { words } from "../data/words.js";
import { stateOf } from "../parts/bill-shares.js";
import { refill } from "../parts/refill.js";

/**
 * @import { Line, LineChange } from "../../client/placed.js"
 * @import { Bill } from "../../pay/bill.js"
 * @import { PlacedOrder } from "../data/orders.js"
 * @import { Pace } from "../data/schedule.js"
 */

/**
 * What a card can ask for.
 *
 * @typedef {object} CardActions
 * @property {(order: PlacedOrder) => void} forward
 * @property {(order: PlacedOrder) => void} back
 * @property {(order: PlacedOrder) => void} more
 * @property {(order: PlacedOrder, minutes: number) => void} delay
 * @property {(order: PlacedOrder) => void} acknowledge
 * @property {(order: PlacedOrder, index: number, isDone: boolean) => Promise<void>} tick
 */

/**
 * What changes on a card without its order.
 *
 * @typedef {object} Circumstances
 * @property {number} now
 * @property {Pace} pace
 * @property {Bill} [bill] Missing if guests pay as they like.
 * @property {PlacedOrder[]} rounds Those of its sitting.
 * @property {boolean} isSurprise Whether it has a change or a cancellation that nobody here has acknowledged.
 * @property {{ text?: string }} [tap] A step that has not taken effect. Without a text it is still under way.
 */

/** By how many minutes a tap moves an estimate. */
export const step = 5;

/** @type {Map<string, Intl.DateTimeFormat>} */
const clocks = new Map();

/** Such as `7:45`. A card has no room for more. @param {number} time */
function shortTime(time) {
  const timeZone = zones.shown || undefined;
  const key = `${locale} ${timeZone}`;
  const clock = clocks.get(key) ?? new Intl.DateTimeFormat(locale, { timeStyle: "short", timeZone });
  clocks.set(key, clock);
  return clock.formatToParts(time).filter(({ type }) => type !== "dayPeriod").map(({ value }) => value).join("").trim();
}

/** @param {Line} line */
const lineText = (line) =>
  [`${line.quantity} × ${line.dishName}`, wishes({ ...line, customization: "" })].filter(Boolean).join(" · ");

/** @param {LineChange} change */
const changeRow = ({ before, after, reason }) =>
  make(
    "li",
    null,
    make("del", null, lineText(before)),
    make("ins", null, after ? `→ ${lineText(after)}` : words.lineRemoved),
    after?.price === 0 && before.price > 0 && make("small", null, words.till.free),
    reason && make("small", null, words.commonReason(reason)),
  );

/** @param {string} note @param {string | false} [name] */
const noteOf = (note, name) =>
  make(isAllergy(note) ? "strong.wish.allergic" : "strong.wish", null, name ? `${name}: ${note}` : note);

/** When and where an order is wanted, and how to reach its guests. A table says it all. @param {PlacedOrder} order */
function contactOf(order) {
  const { orderType, table, wantedAt, customerName, contact: { name = customerName, deliveryAddress, note } = {} } =
    order;
  const texts = [
    !table && name,
    orderType !== "dine-in" && phoneOf(order),
    orderType === "delivery" && addressText({ ...deliveryAddress, city: undefined, state: undefined }),
    !isAllergy(note) && note,
  ];
  return [
    wantedAt && make("b", null, words.wantedFor(when(wantedAt))),
    ...texts.map((text) => text && make("span", null, text)),
  ];
}

/** An order on the board. Its buttons and lines stay when the order changes, so that no tap and no focus is lost. */
export class Card {
  #place = make("b");
  #number = make("span");
  #state = make("span");
  #wait = make("time");
  #allergy = make("p.allergy");
  #news = make("div.news");
  #lines = make("ul.lines");
  #contact = make("span.contact");
  #paid = make("span.paid");
  #lost = make("p.warning.lost");
  #estimate = button("", () => this.#actions.delay(this.#order, step), "estimate");
  #next = button("", (/** @type {MouseEvent} */ event) => this.#go(event), "main");
  #more = button(icon("dots"), () => this.#actions.more(this.#order), "round");
  element = make(
    "article.card",
    null,
    make("h3", null, this.#place, " ", this.#number),
    make("p.state", null, this.#state, this.#wait),
    this.#allergy,
    this.#news,
    this.#lines,
    make("p.facts", null, this.#contact, this.#paid),
    this.#lost,
    make("footer", null, this.#estimate, this.#next, this.#more),
  );
  #actions;
  #order;
  /** @type {PlacedOrder | undefined} */
  #drawn;
  #isSurprise = false;

  /** @param {PlacedOrder} order @param {CardActions} actions */
  constructor(order, actions) {
    this.#order = order;
    this.#actions = actions;
  }

  /** @param {PlacedOrder} order @param {Circumstances} circumstances */
  show(order, { now, pace, bill, rounds, isSurprise, tap }) {
    this.#order = order;
    if (order !== this.#drawn || isSurprise !== this.#isSurprise) {
      [this.#drawn, this.#isSurprise] = [order, isSurprise];
      this.#draw();
    }
    const late = minutesLate(order, pace, now);
    this.#showTimes(now, pace, late);
    this.#showAllergies(rounds);
    this.#showBill(bill);
    write(this.#lost, tap?.text ?? "");
    this.element.ariaBusy = tap && !tap.text ? "true" : null;
    this.element.className = [
      `card ${order.status} ${order.orderType}`,
      isCalling(order, now) && "calling",
      late > 0 && "late",
      isSurprise && "surprise",
      !this.#allergy.hidden && "has-allergy",
    ].filter(Boolean).join(" ");
  }

  #draw() {
    const order = this.#order;
    const { status, changes = [] } = order;
    const name = nameOf(order);
    const isCancelled = status === "cancelled";
    write(this.#place, placeOf(order));
    write(this.#number, name);
    this.#news.hidden = !isCancelled && changes.length === 0;
    refill(this.#news, [
      make("b", null, isCancelled ? words.status_cancelled : words.orderChanged),
      isCancelled
        ? make("p", null, words.commonReason(order.reason ?? ""))
        : make("ul", null, ...changes.map(changeRow)),
      this.#isSurprise && !isCancelled &&
      button([words.gotIt, make("span.unseen", null, name)], () => this.#actions.acknowledge(this.#order)),
    ]);
    this.#drawLines();
    refill(this.#contact, contactOf(order));
    const next = isCancelled && this.#isSurprise
      ? words.gotIt
      : after[status]
      ? words[/** @type {"next_pending"} */ (`next_${status}`)]
      : words.recall;
    write(this.#next, next);
    this.#next.ariaLabel = `${next} ${name}`;
    this.#more.ariaLabel = `${words.more}: ${name}`;
  }

  #drawLines() {
    const order = this.#order;
    const isGroup = new Set(order.items.map(({ addedBy }) => addedBy)).size > 1;
    list(
      this.#lines,
      order.items.map((line, index) => ({ line, index })),
      ({ line, index }) => `${index} ${lineText(line)} ${line.customization} ${line.addedBy} ${isGroup}`,
      ({ line, index }) => {
        const name = isGroup && line.addedBy;
        const choices = wishes({ ...line, customization: "" });
        return make(
          "li",
          null,
          make(
            "label",
            null,
            make("input", { type: "checkbox", onchange: (/** @type {any} */ { target }) => this.#tick(target, index) }),
            make("b", null, line.quantity),
            " ",
            make("span", null, line.dishName, " ", choices && make("em", null, choices)),
            name && make("small", null, name),
          ),
          line.customization && noteOf(line.customization, name),
        );
      },
      (row, { line }) => {
        const box = /** @type {HTMLInputElement} */ (row.querySelector("input"));
        box.disabled = hasEnded(order);
        if (!this.#ticking.get(box)) box.checked = Boolean(line.isDone);
      },
    );
  }

  /** How many taps on a line are under way. Until they have arrived, it shows the last one. @type {WeakMap<Element, number>} */
  #ticking = new WeakMap();

  /** @param {HTMLInputElement} box @param {number} index */
  async #tick(box, index) {
    const count = (/** @type {number} */ more) => this.#ticking.set(box, (this.#ticking.get(box) ?? 0) + more);
    count(1);
    await this.#actions.tick(this.#order, index, box.checked);
    count(-1);
    this.#drawLines();
  }

  /** @param {MouseEvent} event */
  #go({ detail }) {
    // The second half of a double tap would hit the next step, or the card that has moved here.
    if (detail > 1) return;
    const order = this.#order;
    if (order.status === "cancelled" && this.#isSurprise) this.#actions.acknowledge(order);
    else if (hasEnded(order)) this.#actions.back(order);
    else this.#actions.forward(order);
  }

  /** @param {number} now @param {Pace} pace @param {number} late In minutes. */
  #showTimes(now, pace, late) {
    const order = this.#order;
    const isDue = order.startAt && isCalling(order, now);
    const state = isDue ? words.startNow : words[`status_${order.status}`];
    write(this.#state, order.round ? `${words.roundNumber(order.round)} · ${state}` : state);
    const since = order.status === "ready" ? movedAt(order) : startOf(order);
    write(
      this.#wait,
      hasEnded(order)
        ? when(movedAt(order))
        : isLater(order, now)
        ? words.startAt(when(startOf(order)))
        : late > 0
        ? words.lateBy(words.waiting(late))
        : words.waiting(Math.max(0, Math.floor((now - since) / minute))),
    );
    this.#estimate.hidden = !isUnfinished(order);
    const time = shortTime(estimateOf(order, pace));
    refill(this.#estimate, [make("b", null, time), make("small", null, words.moreMinutes(step))]);
    this.#estimate.ariaLabel = `${words.expected} ${time} ${words.moreMinutes(step)}: ${nameOf(order)}`;
  }

  /** @param {PlacedOrder[]} rounds */
  #showAllergies(rounds) {
    const others = otherAllergies(this.#order, rounds);
    this.#allergy.hidden = others.length === 0 && !this.#order.items.some((line) => isAllergy(line.customization));
    refill(
      this.#allergy,
      this.#allergy.hidden ? [] : [
        make("b", null, icon("alert"), words.allergy),
        ...others.map(({ note, name }) => noteOf(note, name)),
      ],
    );
  }

  /** @param {Bill} [bill] */
  #showBill(bill) {
    // A table pays when it leaves.
    this.#paid.hidden = !bill || bill.status === "cancelled" || Boolean(this.#order.sittingId);
    if (!bill || this.#paid.hidden) return;
    const rest = missingFor(bill, this.#order);
    const payer = pendingPayer(bill, this.#order);
    const isTest = hasTestMoney(bill);
    this.#paid.classList.toggle("missing", rest > 0 || isTest || Boolean(payer));
    const done = bill.writtenOff ? stateOf(bill) : isTest ? words.testMode : words.isPaid;
    const state = payer ? words.paidBy(payer.participantName ?? "") : done;
    write(this.#paid, rest > 0 ? words.missing(money(rest, bill.currency)) : state);
  }
}

/** The text in which the search looks. @param {PlacedOrder} order */
export const searchText = (order) =>
  [
    nameOf(order),
    order.customerName,
    order.contact?.name,
    phoneOf(order),
    placeOf(order),
    addressText(order.contact?.deliveryAddress),
    ...order.items.flatMap(({ dishName, addedBy }) => [dishName, addedBy]),
  ].filter(Boolean).join(" ").toLocaleLowerCase();
