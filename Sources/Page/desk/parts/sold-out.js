import { folded } from "../../shared/dishes.js";
import { button, make, write } from "../../shared/dom.js";
import { Refused } from "../../shared/http.js";
import { loaded, sheet } from "../../shared/sheet.js";
import { names, readStorage, wishes } from "../../shared/text.js";
import { ask, restaurant } from "../data/api.js";
import { nameOf } from "../data/orders.js";
import { words } from "../data/words.js";
import { refill } from "./refill.js";

/**
 * @import { Line } from "../../client/placed.js"
 * @import { Dish } from "../../shared/dishes.js"
 * @import { Orders } from "../data/orders.js"
 */

const unfinished = /** @type {const} */ (["pending", "confirmed", "preparing"]);

const storageKey = `stonepot:desk-enough:${restaurant.tenant}`;

/** @param {{ id: string }} order @param {Line} line */
const keyOf = ({ id }, line) => [id, line.dishName, line.addedBy, line.quantity, wishes(line)].join("\n");

/** It is stored on the device, so it has no name or note. @param {{ order: { id: string }, line: Line }} one */
const dishIn = ({ order, line }) => `${order.id} ${line.dishName}`;

/** A bar for every desk when open orders have a dish that was marked as sold out: cooks mark it, and the till changes it. */
export class SoldOut {
  #text = make("p", { role: "status" });
  element = make(
    "div.warning.sold-out",
    { hidden: true },
    this.#text,
    button(words.showOrders, () => this.#show()),
    button(words.kitchenHasEnough, () => this.#dismiss(), "quiet"),
  );
  #rows = make("ul.affected");
  #close = () => {};
  /** @type {Set<string>} */
  #gone = new Set();
  /** The last portions may be for these very orders. @type {Set<string>} */
  #dismissed = new Set(JSON.parse(readStorage(() => localStorage.getItem(storageKey)) ?? "[]"));
  #version = 0;

  /** @param {Orders} orders */
  constructor(orders) {
    this.orders = orders;
  }

  /** The store may have lost changes, so the next menu counts. */
  doubt() {
    this.#version = 0;
  }

  /** Call it when the menu may have changed. */
  async read() {
    /** @type {{ dishes: Dish[], version: number } | undefined} */
    const menu = await ask("/menu", { unless: this.#version }).catch((error) => {
      if (error instanceof Refused && error.code === "menu_not_found") return { dishes: [], version: this.#version };
      throw error;
    });
    if (!menu || menu.version < this.#version) return;
    this.#version = menu.version;
    this.#gone = new Set(menu.dishes.filter(({ available }) => !available).map(({ name }) => folded(name)));
    this.update();
  }

  #lines() {
    if (this.#gone.size === 0) return [];
    return unfinished.flatMap((status) => this.orders.in(status)).sort((a, b) => a.createdAt - b.createdAt)
      .flatMap((order) => order.items.map((line, index) => ({ order, line, index, key: keyOf(order, line) })))
      .filter(({ line }) => !line.isDone && this.#gone.has(folded(line.dishName)))
      .filter((one) => !this.#dismissed.has(dishIn(one)));
  }

  /** Call it when an order has changed. */
  update() {
    const lines = this.#lines();
    this.element.hidden = lines.length === 0;
    if (lines.length === 0) return this.#close();
    const dishes = new Set(lines.map(({ line }) => line.dishName));
    write(this.#text, words.soldOutIn(names([...dishes]), new Set(lines.map(({ order }) => order.id)).size));
    refill(
      this.#rows,
      lines.map(({ order, line, key }) => {
        const whose = [nameOf(order), order.table && words.atTable(order.table), line.addedBy ?? order.customerName]
          .filter(Boolean).join(" · ");
        return make(
          "li",
          null,
          make("span", null, make("b", null, whose), `${line.quantity} × ${line.dishName}`),
          button([words.changeIt, make("span.unseen", null, whose)], () => this.#change(key)),
        );
      }),
    );
  }

  /** A row stays while its text does, so its order may be newer by now. @param {string} key */
  async #change(key) {
    const file = await loaded(import("./change-line.js"));
    const found = this.#lines().find((one) => one.key === key);
    if (found) file?.changeLine(found.order, found.index, this.orders);
  }

  #show() {
    sheet(words.soldOutOrders, (close) => {
      this.#close = close;
      return [this.#rows];
    });
  }

  #dismiss() {
    for (const one of this.#lines()) this.#dismissed.add(dishIn(one));
    readStorage(() => localStorage.setItem(storageKey, JSON.stringify([...this.#dismissed].slice(-200))));
    this.update();
  }
}
