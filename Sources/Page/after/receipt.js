import { sum } from "../client/money.js";
import { offerOfOrder } from "../notices/offer.js";
import { busyButton, keepFocus } from "../pay/act.js";
import { OrderMissing } from "../pay/missing.js";
import { OrderPayment } from "../pay/payment.js";
import { BillWatch } from "../pay/watch.js";
import { marker } from "../shared/dietary.js";
import { copiedId } from "../shared/dishes.js";
import { button, make, write } from "../shared/dom.js";
import { loaded } from "../shared/sheet.js";
import { dayAndTime, names, words } from "../shared/text.js";
import { comeBack } from "../circles/offer.js";
import { changeList, showChanges } from "./changes.js";
import { billLines, dishLines, plates } from "./costs.js";
import { Heading } from "./heading.js";
import { PlacedWatch } from "./placed.js";
import { slowest } from "./steps.js";

/**
 * @import { Item, Order } from "../client/stonepot.d.ts"
 * @import { Entry } from "../shared/entry.js"
 * @import { Session } from "../shared/session.js"
 */

/** Starts the next order with these dishes in its cart. All of a group get the same. @typedef {(items: import("../shared/remembered.js").Again[]) => Promise<unknown>} Restore */

/** @param {Entry} entry @returns {HTMLElement} */
export const invoiceButton = (entry) =>
  button(words.viewInvoice, async () => (await loaded(import("./invoice.js")))?.showInvoices(entry));

/**
 * The result of an order: how far it is, who had what and who owes what. It fits on a sheet of paper. For a round at a
 * table it is only the first part, because the sitting has the rest.
 */
export class OrderReceipt extends HTMLElement {
  #session;
  #order;
  #placed;
  /** @type {BillWatch | undefined} */
  #watch;
  #heading;
  #late = make("p.warning", { role: "alert", hidden: true });
  #changes = changeList();
  #restore = make("div.restore");
  #notices;
  #dishes = make("ul");
  #bill = make("dl.bill");
  #date;
  #invoice;
  #ways;
  /** Saving these people, and the way to other orders. @type {HTMLElement | undefined} */
  #comeBack;
  /** The cart that is shown, as JSON. */
  #shown = "";
  /** @type {ReturnType<typeof plates>} */
  #plates = [];

  /**
   * @param {Session} session
   * @param {Restore} [restore] Missing if the reader cannot start an order.
   */
  constructor(session, restore) {
    super();
    const { entry, room, me, restaurant } = session;
    const order = /** @type {Order} */ (room.order);
    this.#session = session;
    this.#order = order;
    this.#placed = PlacedWatch.of(session);
    this.#heading = new Heading(session);
    this.#notices = offerOfOrder(session);
    this.#invoice = invoiceButton(entry);
    this.#date = make("p.hint.date", null, `${restaurant.name}, ${dayAndTime(order.finalizedAt ?? order.updatedAt)}`);
    // At a table, the next order starts with the table's code.
    const next = session.table ? entry.invitation?.url : restaurant.letsGuestsBegin && restaurant.path;
    this.#ways = make(
      "div.ways",
      null,
      next && make("a.button.main", { href: next }, words.newOrder),
      this.#invoice,
      order.status === "finalized" && button(words.print, () => print()),
    );
    /** @param {Item} item */
    const whose = ({ dishName, addedBy, addedByName }) =>
      session.isAlone ? dishName : `${dishName} (${addedBy === me.id ? words.you : addedByName})`;
    if (restore) this.#offerCart(restore);
    this.append(
      ...this.#isOutside && order.status === "finalized" ? [make("p.warning", null, words.placedWithoutYou)] : [],
      ...this.#heading.elements,
      this.#late,
      ...order.leftOut ? [make("p.warning", { role: "alert" }, words.leftOut(names(order.leftOut.map(whose))))] : [],
      this.#changes,
      this.#restore,
      this.#notices,
      this.#dishes,
      this.#bill,
      this.#date,
      this.#ways,
    );
    this.#followOrders();
    this.#draw();
  }

  /** @param {string[]} dishes Dishes that came too late. */
  regret(dishes) {
    this.#late.hidden = dishes.length === 0;
    write(this.#late, words.tooLate(names(dishes)));
  }

  /** Whether the reader has opened the link too late. At a table they join the next round. */
  get #isOutside() {
    const { room, mine, table } = this.#session;
    return !room.me && mine.length === 0 && !table;
  }

  /** The order with the restaurant's changes. @returns {Order} */
  get #present() {
    const { cart, shares = this.#order.shares } = this.#placed.outcome;
    return { ...this.#order, ...cart, shares };
  }

  /** Everybody brings their own dishes, so that they keep their shares. @param {Restore} restore */
  #offerCart(restore) {
    const { isAlone, isHost, mine, me } = this.#session;
    /** @param {Item} item */
    const restored = (item) => {
      const note = item.addedBy === me.id ? undefined : this.#present.dietaryNotes?.[item.addedBy];
      const id = copiedId(this.#order.sessionId, item.id);
      return { ...item, restored: { id, allergy: note?.replace(/^/gm, marker) } };
    };
    /** @param {string} kind @param {string} label @param {(item: Item) => boolean} isWanted */
    const offer = (kind, label, isWanted) =>
      busyButton(kind, label, () => {
        // The restaurant may have removed all of them.
        const left = this.#present.items.filter(isWanted);
        return restore((left.length > 0 ? left : this.#order.items.filter(isWanted)).map(restored));
      });
    const own = mine.length > 0 && offer("button.main", words.restoreCart, ({ addedBy }) => addedBy === me.id);
    const all = isHost && mine.length < this.#order.items.length && offer("button", words.restoreAll, () => true);
    if (!own && !all) return;
    this.#restore.append(
      make("div.ways", null, own, all),
      make("p.hint", null, own && !isAlone && words.restoreTogether),
    );
  }

  #followOrders() {
    const placed = this.#placed;
    let known = "";
    placed.addEventListener("change", () => {
      const now = JSON.stringify([
        placed.outcome.shares,
        placed.outcome.orders.map(({ status }) => status === "cancelled"),
      ]);
      if (known && now !== known) this.#watch?.look();
      known = now;
      this.#draw();
      this.#watch?.rest(placed.isOver);
    });
    placed.look();
  }

  #followBill() {
    const session = this.#session;
    const watch = this.#watch = new BillWatch(session);
    keepFocus(watch, this.#heading.title);
    const setting = { isAlone: session.isAlone, isDelivery: this.#order.fulfilment?.orderType === "delivery" };
    if (!this.#isOutside) {
      this.#restore.before(new OrderPayment(session.entry, watch, setting), new OrderMissing(session, watch));
    }
    let known = "";
    watch.addEventListener("change", () => {
      const { isPlaced, status, total } = watch.bill ?? {};
      const now = JSON.stringify([isPlaced, status, total]);
      const isWaiting = this.#placed.outcome.status === "waiting" && (isPlaced || status === "cancelled");
      if (known ? now !== known : isWaiting) this.#placed.look();
      known = now;
      this.#draw();
    });
  }

  #draw() {
    const { isAlone, restaurant } = this.#session;
    const { isRound, outcome: { orders } } = this.#placed;
    const hasBill = this.#order.status === "finalized" && !isRound;
    if (hasBill && restaurant.payments && !this.#watch) this.#followBill();
    const state = this.#heading.draw(this.#placed, this.#watch);
    const status = slowest(orders)?.status;
    const bill = this.#watch?.bill;
    showChanges(this.#changes, isRound || state === "cancelled" ? [] : orders, isAlone);
    this.#restore.hidden = state !== "cancelled";
    const isThere = status === "ready" || status === "delivered";
    this.#notices.hidden = state !== "placed" || isThere && !this.#placed.isSittingOpen;
    const wasPaid = bill?.isPlaced && bill.total > 0 && bill.status === "settled";
    this.#invoice.hidden = status !== "delivered" && !wasPaid;
    this.#date.hidden = this.#ways.hidden = isRound;
    this.#dishes.hidden = this.#bill.hidden = !hasBill;
    if (hasBill && state === "placed") this.#comeBack ??= this.appendChild(comeBack(this.#session));
    if (hasBill) this.#drawCosts(state === "cancelled");
  }

  /** @param {boolean} isCancelled */
  #drawCosts(isCancelled) {
    const { isAlone, entry, restaurant } = this.#session;
    const order = this.#present;
    const { orders } = this.#placed.outcome;
    const cancelled = orders.filter(({ status }) => status === "cancelled").map(({ total }) => -total);
    const left = isCancelled ? 0 : sum([order.total, ...cancelled], order.currency);
    const total = Math.min(left, this.#watch?.bill?.total ?? left);
    const includesTaxes = Boolean((orders[0] ?? restaurant.menu).includedTaxes);
    const shown = JSON.stringify([order.items, order.shares, total, includesTaxes]);
    if (shown !== this.#shown) {
      this.#shown = shown;
      this.#plates = isAlone ? [] : plates(order, entry, this.#watch);
      this.#dishes.className = isAlone ? "ordered" : "owed";
      this.#dishes.replaceChildren(
        ...isAlone ? dishLines(order.items, order.currency) : this.#plates.map(({ row }) => row),
      );
      this.#bill.replaceChildren(...billLines(order, total, includesTaxes));
    }
    for (const { draw } of this.#plates) draw?.();
  }
}

customElements.define("order-receipt", OrderReceipt);
