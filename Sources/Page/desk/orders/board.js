import { list, make, searchField, write } from "../../shared/dom.js";
import { reason, Refused, Unanswered } from "../../shared/http.js";
import { say } from "../../shared/sheet.js";
import { after, nameOf, previous } from "../data/orders.js";
import { words } from "../data/words.js";
import { Card, searchText } from "../parts/card.js";
import { waitingOrders } from "./waiting.js";

/**
 * @import { PlacedStatus } from "../../shared/entry.js"
 * @import { Member } from "../data/api.js"
 * @import { Bills } from "../data/bills.js"
 * @import { Orders, PlacedOrder } from "../data/orders.js"
 */

const columns = /** @type {const} */ (["pending", "confirmed", "preparing", "ready", "delivered"]);

/** All orders by status. On a phone it is one list. */
export class Board {
  element = make("div.board");
  /** @type {WeakMap<Element, Card>} */
  #cards = new WeakMap();
  /** @type {Map<PlacedStatus, { count: HTMLElement, list: HTMLElement, nothing: HTMLElement }>} */
  #columns = new Map();
  #search = "";
  /**
   * Steps that were tapped and have not taken effect, by order. Without a text they are still under way.
   *
   * @type {Map<string, { version: number, text?: string }>}
   */
  #taps = new Map();

  /**
   * @param {Orders} orders
   * @param {Bills} bills Empty for the kitchen.
   * @param {Member} member
   */
  constructor(orders, bills, member) {
    this.orders = orders;
    this.bills = bills;
    this.member = member;
    const search = searchField(words.search, () => {
      this.#search = search.value.trim().toLocaleLowerCase();
      this.update();
    });
    this.element.append(make("search.find", null, search), waitingOrders(bills));
    const all = make("div.columns");
    for (const status of columns) {
      const heading = `column-${status}`;
      const count = make("span.count");
      const cards = make("div.cards");
      const nothing = make("p.nothing", null, words.empty);
      this.#columns.set(status, { count, list: cards, nothing });
      all.append(make(
        `section.column.${status}`,
        { "aria-labelledby": heading },
        make("h2", { id: heading }, words[`status_${status}`], count),
        nothing,
        cards,
      ));
    }
    this.element.append(all);
    setInterval(() => this.#tick(), 20_000);
    bills.listen(() => this.update());
    this.update();
  }

  update() {
    for (const [status, column] of this.#columns) {
      const some = this.orders.in(status).filter((order) => !this.#search || searchText(order).includes(this.#search));
      // The kitchen begins with the oldest. Of those that are served the last one counts.
      some.sort((a, b) => status === "delivered" ? b.updatedAt - a.updatedAt : a.createdAt - b.createdAt);
      write(column.count, some.length > 0 ? `${some.length}` : "");
      column.nothing.hidden = some.length > 0;
      list(
        column.list,
        some,
        ({ id }) => id,
        () => {
          const card = new Card({
            forward: (order) => this.#move(order, /** @type {PlacedStatus} */ (after[order.status])),
            back: (order) => this.#move(order, previous(order), true),
            more: async (order) => (await import("./details.js")).show(order, this),
          });
          this.#cards.set(card.element, card);
          return card.element;
        },
        (element, order) => this.#cards.get(element)?.show(order),
      );
      // A bill changes without its order.
      for (const [index, order] of some.entries()) {
        this.#cards.get(column.list.children[index])?.pay(this.bills.of(order));
        this.#showTap(column.list.children[index], order);
      }
    }
  }

  /**
   * Marks a card until its order changes. Cooks look away after a tap, and would miss a message that goes by itself.
   *
   * @param {Element} card
   * @param {PlacedOrder} order
   */
  #showTap(card, { id, version }) {
    if (this.#taps.get(id)?.version !== version) this.#taps.delete(id);
    const tap = this.#taps.get(id);
    card.ariaBusy = tap && !tap.text ? "true" : null;
    const mark = card.querySelector(".lost");
    if (!tap?.text) mark?.remove();
    else if (!mark) card.append(make("p.warning.lost", null, tap.text));
  }

  /** @param {PlacedOrder} order */
  cancel = (order) => this.#move(order, "cancelled");

  /**
   * @param {PlacedOrder} order
   * @param {PlacedStatus} status
   * @param {boolean} [takeBack]
   */
  async #move(order, status, takeBack = false) {
    const { id, version } = order;
    // A second tap would be taken for somebody else's change.
    if (this.#taps.has(id) && !this.#taps.get(id)?.text) return;
    this.#taps.set(id, { version });
    this.update();
    try {
      const isMoved = await this.orders.move(order, status, takeBack);
      this.#taps.delete(id);
      if (!isMoved) return say(words.changedElsewhere(nameOf(order)));
    } catch (error) {
      if (error instanceof Refused && error.code === "forbidden") {
        this.#taps.delete(id);
        return say(words.tillCancels);
      }
      const isUnsent = error instanceof Unanswered && !error.isLate;
      this.#taps.set(id, { version, text: error instanceof Refused ? words.refusedDish : words.tapLost });
      return say(isUnsent ? words.nothingChanged : reason(error));
    } finally {
      this.update();
    }
    const moved = this.orders.all.get(order.id);
    say(
      words.moved(nameOf(order), words[`status_${status}`]),
      !takeBack && moved ? { label: words.undo, act: () => this.#move(moved, order.status, true) } : undefined,
    );
  }

  #tick() {
    for (const { list } of this.#columns.values()) {
      for (const element of list.children) this.#cards.get(element)?.tick();
    }
  }
}
