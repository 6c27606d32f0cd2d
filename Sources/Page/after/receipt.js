import { dishLine } from "../cart/cart.js";
import { bill, shares, toMajor, toMinor } from "../client/stonepot.js";
import { OrderMissing } from "../pay/missing.js";
import { followOutcome, keepFocus } from "../pay/outcome.js";
import { OrderPayment } from "../pay/payment.js";
import { followShare, totalOf } from "../pay/share.js";
import { BillWatch } from "../pay/watch.js";
import { face, ownFirst } from "../people/people.js";
import { button, make, write } from "../shared/dom.js";
import { linesOf } from "../shared/lines.js";
import { dayAndTime, money, names, wishes, words } from "../shared/text.js";
import { progress } from "./progress.js";

/**
 * @import { Order } from "../client/stonepot.d.ts"
 * @import { Session } from "../shared/session.js"
 */

const endings = /** @type {const} */ ({ finalized: "placed", cancelled: "cancelled", expired: "expired" });

/** The result of an order: who had what and who owes what. It fits on a sheet of paper. */
export class OrderReceipt extends HTMLElement {
  #late = make("p.warning", { role: "alert", hidden: true });

  /** @param {string[]} dishes Dishes that came too late. */
  regret(dishes) {
    this.#late.hidden = dishes.length === 0;
    write(this.#late, words.tooLate(names(dishes)));
  }

  /** @param {Session} session */
  show(session) {
    const { entry, room, me, restaurant } = session;
    const order = /** @type {Order} */ (room.order);
    const say = (/** @type {number} */ amount) => money(amount, order.currency);
    const costs = bill(order);
    const nameOf = (/** @type {string} */ id) =>
      order.shares?.find((share) => share.participantId === id)?.participantName ?? "";
    /** Who pays for this participant, or for whom they pay. @param {string} id */
    const payment = (id) => {
      const payers = order.payers ?? [];
      const payer = payers.find(({ participantId }) => participantId === id);
      if (payer) return words.paidBy(nameOf(payer.payerId));
      const others = payers.filter(({ payerId }) => payerId === id).map(({ participantId }) => nameOf(participantId));
      return others.length > 0 ? words.paysFor(names(others)) : "";
    };
    const isFinal = order.status === "finalized";
    const watch = isFinal && restaurant.payments ? new BillWatch(entry) : undefined;
    const title = make("h2", { tabIndex: -1 }, words[endings[/** @type {keyof endings} */ (order.status)]]);
    const hint = make("span", null, isFinal ? words.placedHint : "");
    if (watch) keepFocus(watch, title);
    const cook = () => this.#late.after(progress(entry, () => watch?.rest()));
    // At a table, the next order starts with the table's code.
    const next = entry.invitation?.table ? entry.invitation.url : restaurant.letsGuestsBegin && restaurant.path;
    const here = new Set(order.shares?.map(({ participantId }) => participantId));
    /** Items of removed participants are the host's. @param {string} id */
    const dishesOf = (id) =>
      order.items.filter(({ addedBy }) => addedBy === id || id === order.ownerId && !here.has(addedBy));
    const parts = isFinal ? shares(order) : [];
    /** What makes somebody's share of their dishes. @param {string} id @param {number} amount */
    const chargesOf = (id, amount) => {
      const lines = parts.find(({ participantId }) => participantId === id)?.lines ?? [];
      const charges = lines.map(({ kind, amount }) => [kind, kind === "discount" ? -amount : amount]);
      return linesOf(order, dishesOf(id), Object.fromEntries(charges), toMinor(amount, order.currency));
    };
    /** @param {Order["items"][number]} item */
    const whose = ({ dishName, addedBy, addedByName }) =>
      `${dishName} (${addedBy === me.id ? words.you : addedByName})`;
    this.replaceChildren(...[
      make(
        "header",
        null,
        title,
        make("p.hint", null, hint, ` ${restaurant.name}, ${dayAndTime(order.finalizedAt ?? order.updatedAt)}`),
      ),
      this.#late,
      order.leftOut && make("p.warning", { role: "alert" }, words.leftOut(names(order.leftOut.map(whose)))),
      watch && new OrderPayment(entry, watch),
      watch && new OrderMissing(session, watch),
      isFinal && make(
        "ul.owed",
        null,
        ...ownFirst(order.shares ?? [], ({ participantId }) => participantId === me.id).map((
          { participantId: id, participantName: name, amount },
        ) => {
          const line = {
            face: face({ id, name }),
            how: make("small", null, payment(id)),
            amount: make("output", null, say(amount)),
          };
          const who = make("span.who", null, id === me.id ? words.you : name, line.how);
          const header = make("header", null, line.face, who, line.amount);
          if (watch) followShare(watch, entry, id, line);
          return make(
            "li",
            null,
            header,
            make(
              "ul",
              null,
              ...dishesOf(id).map((item) => {
                const details = [wishes(item), item.addedBy !== id && item.addedByName].filter(Boolean).join(" · ");
                return dishLine(item, details, say(item.itemTotal));
              }),
              ...chargesOf(id, amount).map(({ text, amount }) =>
                make(
                  "li.charge",
                  null,
                  make("span", null, text),
                  make("span", null, say(toMajor(amount, order.currency))),
                )
              ),
            ),
          );
        }),
      ),
      isFinal && make(
        "dl.bill",
        null,
        ...linesOf(order, order.items, costs, costs.total)
          .map(({ text, amount }) =>
            make("div", null, make("dt", null, text), make("dd", null, say(toMajor(amount, order.currency))))
          ),
        ...totalOf(watch, order.total, order.currency),
      ),
      make(
        "div.ways",
        null,
        next && make("a.button.main", { href: next }, words.newOrder),
        isFinal && button(words.print, () => print()),
      ),
    ].filter((part) => part));
    if (watch && restaurant.payments) followOutcome(watch, restaurant.payments, me.id, { title, hint }, cook);
    else if (isFinal) cook();
  }
}

customElements.define("order-receipt", OrderReceipt);
