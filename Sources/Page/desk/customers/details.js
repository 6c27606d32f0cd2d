import { button, icon, make } from "../../shared/dom.js";
import { reason } from "../../shared/http.js";
import { loaded, say, sheet } from "../../shared/sheet.js";
import { dayAndTime, money } from "../../shared/text.js";
import { ask, may } from "../data/api.js";
import { addressOf, pathOf } from "../data/customers.js";
import { nameOf } from "../data/orders.js";
import { words } from "../data/words.js";
import { dishLine } from "../parts/dish-line.js";

/**
 * @import { Member } from "../data/api.js"
 * @import { Customer } from "../data/customers.js"
 * @import { PlacedOrder } from "../data/orders.js"
 */

/**
 * Shows a customer with everything that can be done for them.
 *
 * @param {Customer} customer
 * @param {Member} member
 */
export async function show(customer, member) {
  /** @typedef {typeof import("./edit.js")} Changes */
  /**
   * Does something with the customer and shows the result.
   *
   * @param {(changes: Changes) => Promise<Customer | "erased" | undefined>} act
   */
  const change = (act) => async () => {
    const changes = await loaded(import("./edit.js"));
    const result = changes && await act(changes);
    if (!result) return;
    close();
    if (result !== "erased") next = result;
  };
  /** @type {() => void} */
  let close = () => {};
  /** @type {Customer | undefined} */
  let next = customer;
  while (next) {
    const now = next;
    next = undefined;
    await sheet(now.name, (closeSheet) => {
      close = closeSheet;
      return [
        facts(now),
        button(words.counterOrder, async () => {
          close();
          (await loaded(import("../parts/new-order.js")))?.newOrder(member, now);
        }, "main"),
        make(
          "div.ways",
          null,
          button(words.correct, change(({ edit }) => edit(now))),
          button(words.personalLink, async () => (await loaded(import("./edit.js")))?.link(now)),
          button(words.revokeLinks, async () => (await loaded(import("./edit.js")))?.revoke(now)),
        ),
        circles(now),
        orders(now),
        may(member, "manager") && make(
          "div.ways",
          null,
          button(words.newNumber, change(({ renumber }) => renumber(now))),
          button(words.exportData, async () => (await loaded(import("./edit.js")))?.save(now)),
          button(words.erase, change(({ erase }) => erase(now)), "danger"),
        ),
      ];
    });
  }
}

/** @param {Customer} customer */
const facts = (customer) =>
  make(
    "dl.customer",
    null,
    make("dt", null, words.phone),
    make("dd", null, make("a", { href: `tel:${customer.phone}` }, customer.phone)),
    customer.email && [
      make("dt", null, words.email),
      make("dd", null, make("a", { href: `mailto:${customer.email}` }, customer.email)),
    ],
    make("dt", null, words.address),
    make("dd", null, addressOf(customer) || words.noAddress),
  );

/** The circles are read when they are needed. @param {Customer} customer */
function circles(customer) {
  const place = make("section", { hidden: true });
  ask(`${pathOf(customer)}/circles?page_size=50`).then(({ circles }) => {
    if (circles.length === 0) return;
    const names = circles.map((/** @type {{ name: string }} */ { name }) => make("li", null, name));
    place.append(make("h3", null, words.circles), make("ul", null, ...names));
    place.hidden = false;
  }).catch((error) => say(reason(error)));
  return place;
}

/** @param {Customer} customer */
function orders(customer) {
  const rows = make("ul.past");
  const nothing = make("p.hint", { hidden: true }, words.noPastOrders);
  let token = "";
  const read = async () => {
    try {
      const page = await ask(`${pathOf(customer)}/orders?page_size=10${token}`);
      rows.append(...page.orders.map(past));
      nothing.hidden = rows.childElementCount > 0;
      older.hidden = !page.nextPageToken;
      token = `&page_token=${encodeURIComponent(page.nextPageToken)}`;
    } catch (error) {
      // Can be tried again.
      older.hidden = false;
      say(reason(error));
    }
  };
  const older = make("button.quiet", { type: "button", hidden: true, onclick: read }, words.olderOrders);
  read();
  return make("section", null, make("h3", null, words.pastOrders), nothing, rows, older);
}

/** @param {PlacedOrder} order */
const past = (order) =>
  make(
    "li",
    null,
    make(
      "details.bag",
      null,
      make(
        "summary",
        null,
        make("b", null, nameOf(order)),
        make("span", null, dayAndTime(order.createdAt)),
        make("span", null, money(order.total, order.currency)),
        make("small", null, words[`status_${order.status}`]),
        icon("more"),
      ),
      make("ul", null, ...order.items.map(dishLine)),
    ),
  );
