import { button, icon, make, write } from "../../shared/dom.js";
import { money, wishes } from "../../shared/text.js";
import { hasTestMoney, missingFor } from "../data/bill-facts.js";
import { after, nameOf, phoneOf } from "../data/orders.js";
import { words } from "../data/words.js";

/**
 * @import { Bill } from "../../pay/bill.js"
 * @import { OrderItem, PlacedOrder } from "../data/orders.js"
 */

/**
 * What a card can ask for.
 *
 * @typedef {object} CardActions
 * @property {(order: PlacedOrder) => void} forward
 * @property {(order: PlacedOrder) => void} back
 * @property {(order: PlacedOrder) => void} more
 */

/** How long an order may wait before it is marked, in minutes. */
const patience = { some: 20, much: 40 };

/**
 * The dishes of each person, in the order in which they chose. One entry without a name if nobody is named.
 *
 * @param {PlacedOrder} order
 * @returns {{ name: string | undefined, items: OrderItem[] }[]}
 */
export const bags = ({ items }) =>
  [...Map.groupBy(items, ({ addedBy }) => addedBy)].map(([name, items]) => ({ name, items }));

/** @param {OrderItem} item */
export const dish = (item) => {
  const extra = wishes(item);
  return make(
    "li",
    null,
    make("b", null, `${item.quantity} ×`),
    make("span", null, item.dishName, extra && make("small", null, extra)),
  );
};

/**
 * The dishes of each person, with their names if there are several.
 *
 * @param {PlacedOrder} order
 * @param {"h2" | "h3" | "h4"} heading
 */
export const dishesByPerson = (order, heading) =>
  bags(order).map(({ name, items }, _, { length }) =>
    make(
      "section",
      null,
      length > 1 && make(heading, null, name ?? words.forAll),
      make("ul", null, ...items.map(dish)),
    )
  );

/** Where an order goes. @param {PlacedOrder} order */
export const place = ({ table, orderType }) => table ? words.atTable(table) : words[`type_${orderType}`];

/** An order on the board. */
export class Card {
  element = make("article.card");
  #wait = make("time");
  #paid = make("p.paid", { hidden: true });
  /** @type {PlacedOrder | undefined} */
  #order;

  /** @param {CardActions} actions */
  constructor(actions) {
    this.actions = actions;
  }

  /** @param {PlacedOrder} order */
  show(order) {
    this.#order = order;
    const { status } = order;
    const next = after[status];
    this.element.className = `card ${status}`;
    this.element.replaceChildren(
      make(
        "header",
        null,
        make("h3", null, nameOf(order)),
        make("p", null, make("b", null, order.customerName ?? ""), make("span", null, place(order))),
        this.#wait,
        this.#paid,
      ),
      ...dishesByPerson(order, "h4"),
      make(
        "footer",
        null,
        status !== "pending" && make(
          "button.round",
          { type: "button", "aria-label": `${words.back}: ${nameOf(order)}`, onclick: () => this.actions.back(order) },
          icon("back"),
        ),
        next &&
          button(
            [words[/** @type {"next_pending"} */ (`next_${status}`)], make("span.unseen", null, nameOf(order))],
            () => this.actions.forward(order),
            "main",
          ),
        make(
          "button.round",
          { type: "button", "aria-label": `${words.more}: ${nameOf(order)}`, onclick: () => this.actions.more(order) },
          icon("dots"),
        ),
      ),
    );
    this.tick();
  }

  /** Shows whether something is missing. @param {Bill | undefined} bill Undefined if guests pay as they like. */
  pay(bill) {
    const rest = bill && this.#order ? missingFor(bill, this.#order) : 0;
    this.#paid.hidden = !bill || bill.status === "cancelled";
    if (!bill) return;
    const isTest = hasTestMoney(bill);
    this.#paid.classList.toggle("missing", rest > 0 || isTest);
    write(this.#paid, rest > 0 ? words.missing(money(rest, bill.currency)) : isTest ? words.testMode : words.isPaid);
  }

  /** Shows how long the order has waited. */
  tick() {
    const order = this.#order;
    if (!order) return;
    const isOver = order.status === "delivered" || order.status === "cancelled";
    const minutes = Math.max(0, Math.floor(((isOver ? order.updatedAt : Date.now()) - order.createdAt) / 60_000));
    write(this.#wait, words.waiting(minutes));
    this.#wait.className = isOver || minutes < patience.some ? "" : minutes < patience.much ? "late" : "very late";
  }
}

/** The text in which the search looks. @param {PlacedOrder} order */
export const searchText = (order) =>
  [
    nameOf(order),
    order.customerName,
    phoneOf(order),
    order.table && words.atTable(order.table),
    ...order.items.map(({ addedBy }) => addedBy),
  ].filter(Boolean).join(" ").toLocaleLowerCase();
