import { defaultService } from "../../client/fulfilment.js";
import { button, icon, list, make, searchField, write } from "../../shared/dom.js";
import { loaded } from "../../shared/sheet.js";
import { readStorage } from "../../shared/text.js";
import { may, restaurant } from "../data/api.js";
import { after, previous } from "../data/orders.js";
import { hasEnded, isCalling, isLater, movedAt, startOf, stillToMake, surpriseOf } from "../data/schedule.js";
import { keepSettings, settings } from "../data/settings.js";
import { words } from "../data/words.js";
import { refill } from "../parts/refill.js";
import { Card, searchText } from "./card.js";
import { Pause } from "./pause.js";
import { Steps } from "./steps.js";
import { waitingOrders } from "./waiting.js";
import { Wall } from "./wall.js";

/**
 * @import { Status } from "../../client/placed.js"
 * @import { Member } from "../data/api.js"
 * @import { Bills } from "../data/bills.js"
 * @import { Orders, PlacedOrder } from "../data/orders.js"
 * @import { Settings } from "../data/settings.js"
 * @import { Bell } from "./bell.js"
 * @import { CardActions } from "./card.js"
 */

const piles = /** @type {const} */ (["open", "later", "ended"]);

/** @typedef {typeof piles[number]} Pile */

/** How often times are shown anew, and orders for later come up, in milliseconds. */
const beat = 10_000;

const storageKey = `stonepot:desk-seen:${restaurant.tenant}`;

/** The kitchen's orders, the oldest first. A card keeps its place from step to step. */
export class Board {
  element = make("div.board");
  /** @type {WeakMap<Element, Card>} */
  #cards = new WeakMap();
  #wall = new Wall();
  #heading = make("h2.unseen");
  #nothing = make("p.nothing", null, words.empty);
  #tally = make("ul.tally", { tabIndex: 0, "aria-label": words.stillToMake });
  #unfold = make("button.round", {
    type: "button",
    "aria-label": words.allDishes,
    "aria-expanded": "false",
    onclick: () => this.#unfold.ariaExpanded = `${this.#unfold.ariaExpanded === "false"}`,
  }, icon("more"));
  #search = searchField(words.search, () => this.update());
  /** @type {Pile} */
  #pile = "open";
  #tabs = piles.map((pile) => button("", () => this.#turnTo(pile)));
  /** Changes and cancellations that were acknowledged on this device. @type {Set<string>} */
  #seen = new Set(JSON.parse(readStorage(() => localStorage.getItem(storageKey)) ?? "[]"));
  /** The surprises and the new orders for later for which the bell has rung. @type {Set<string>} */
  #heard = new Set();
  #bell;
  #pause;
  #steps;

  /**
   * @param {Orders} orders
   * @param {Bills} bills Empty for the kitchen.
   * @param {Member} member
   * @param {Bell} bell
   */
  constructor(orders, bills, member, bell) {
    this.orders = orders;
    this.bills = bills;
    this.member = member;
    this.#bell = bell;
    this.#steps = new Steps(orders, () => this.update());
    this.#pause = new Pause(member, (found) => this.takeSettings(found));
    this.element.append(
      make(
        "div.tools",
        null,
        make("div.piles", { role: "group", "aria-label": words.orders }, ...this.#tabs),
        make("search.find", null, this.#search),
        may(member, "till") && button(words.counterOrder, () => this.#takeOrder(), "main"),
        this.#pause.element,
      ),
      waitingOrders(bills),
      make("div.overview", null, this.#tally, this.#unfold, this.#wall.beyond),
      make("section", null, this.#heading, this.#nothing, this.#wall.element),
    );
    setInterval(() => this.update(), beat);
    bills.listen(() => this.update());
    this.update();
  }

  /** How long cooking and delivering take. */
  get pace() {
    return settings.service ?? defaultService;
  }

  /** @param {Settings} found The restaurant's. */
  takeSettings(found) {
    keepSettings(found);
    this.update();
  }

  update() {
    const now = Date.now();
    const all = [...this.orders.all.values()].sort((a, b) => startOf(a) - startOf(b));
    const surprises = all.flatMap((order) => this.#surprise(order, now) ?? []);
    const { open = [], later = [], ended = [] } = Object.fromEntries(
      Map.groupBy(all, (order) => this.#pileOf(order, now)),
    );
    ended.sort((a, b) => movedAt(b) - movedAt(a));
    const isRinging = open.some((order) => isCalling(order, now));
    this.#bell.ring("order", isRinging);
    const unanswered = later.filter(({ status }) => status === "pending").map(({ id }) => id);
    if (surprises.some((key) => !this.#heard.has(key))) this.#bell.ringOnce("change");
    else if (unanswered.some((id) => !this.#heard.has(id))) this.#bell.ringOnce("order");
    this.#heard = new Set([...surprises, ...unanswered]);

    const search = this.#search.value.trim().toLocaleLowerCase();
    const counts = { open: open.length, later: later.length, ended: 0 };
    const calls = { open: isRinging || surprises.length > 0, later: unanswered.length > 0 };
    for (const [index, pile] of piles.entries()) {
      const tab = this.#tabs[index];
      tab.ariaPressed = `${!search && pile === this.#pile}`;
      tab.classList.toggle("calling", pile !== "ended" && calls[pile]);
      refill(tab, [
        make("span", null, words[`pile_${pile}`]),
        counts[pile] > 0 && make("span.count", null, counts[pile]),
      ]);
    }
    write(this.#heading, search ? words.orders : words[`pile_${this.#pile}`]);
    this.#pause.show(settings.pausedUntil);
    refill(
      this.#tally,
      stillToMake(this.#pile === "later" && !search ? later : open)
        .map(({ name, count }) => make("li", null, make("b", null, count), ` ${name}`)),
    );
    this.#showCards(
      search
        ? [...open, ...later, ...ended].filter((order) => searchText(order).includes(search))
        : { open, later, ended }[this.#pile],
      now,
    );
  }

  /** @param {PlacedOrder[]} some @param {number} now */
  #showCards(some, now) {
    this.#nothing.hidden = some.length > 0;
    const create = (/** @type {PlacedOrder} */ order) => {
      const card = new Card(order, this.#actions);
      this.#cards.set(card.element, card);
      this.#wall.measure(card.element);
      return card.element;
    };
    list(this.#wall.element, some, ({ id }) => id, create, () => {});
    const sittings = Map.groupBy(this.orders.all.values(), ({ sittingId }) => sittingId);
    for (const [index, element] of [...this.#wall.element.children].entries()) {
      const order = some[index];
      this.#cards.get(element)?.show(order, {
        now,
        pace: this.pace,
        bill: this.bills.of(order),
        rounds: order.sittingId && sittings.get(order.sittingId) || [],
        isSurprise: this.#surprise(order, now) !== undefined,
        tap: this.#steps.tapOn(order),
      });
    }
    this.#wall.look();
  }

  /** @param {PlacedOrder} order @param {number} now @returns {Pile} */
  #pileOf(order, now) {
    if (isLater(order, now)) return "later";
    return hasEnded(order) && !this.#surprise(order, now) ? "ended" : "open";
  }

  /** A name for a change or a cancellation, unless it was acknowledged here. @param {PlacedOrder} order @param {number} now */
  #surprise(order, now) {
    const time = surpriseOf(order, now);
    const key = `${order.id} ${time}`;
    return time && !this.#seen.has(key) ? key : undefined;
  }

  /** @param {Pile} pile */
  #turnTo(pile) {
    this.#pile = pile;
    this.#search.value = "";
    this.update();
  }

  async #takeOrder() {
    const order = await (await loaded(import("../parts/new-order.js")))?.newOrder(this.member);
    if (!order) return;
    this.orders.take(order);
    this.#turnTo(this.#pileOf(order, Date.now()));
  }

  /** @type {CardActions} */
  #actions = {
    forward: (order) => this.#steps.move(order, /** @type {Status} */ (after[order.status])),
    back: (order) => this.moveBack(order),
    more: async (order) => (await loaded(import("./details.js")))?.show(order, this),
    delay: (order, minutes) => this.delay(order, minutes),
    acknowledge: (order) => this.acknowledge(order),
    tick: (order, index, isDone) => this.#steps.tick(order, index, isDone),
  };

  /** @param {PlacedOrder} order */
  acknowledge(order) {
    const key = this.#surprise(order, Date.now());
    if (!key) return;
    this.#seen = new Set([...this.#seen, key].slice(-200));
    readStorage(() => localStorage.setItem(storageKey, JSON.stringify([...this.#seen])));
    this.update();
  }

  /** @param {PlacedOrder} order @param {number} minutes */
  delay(order, minutes) {
    return this.#steps.delay(order, minutes, this.pace);
  }

  /** @param {PlacedOrder} order */
  async moveBack(order) {
    const moved = await this.#steps.move(order, previous(order), { takeBack: true });
    if (moved) this.#turnTo(this.#pileOf(moved, Date.now()));
  }

  /** @param {PlacedOrder} order @param {string} reason May be empty. */
  async cancel(order, reason) {
    const moved = await this.#steps.move(order, "cancelled", { reason: reason || undefined });
    if (moved) this.acknowledge(moved);
  }
}
