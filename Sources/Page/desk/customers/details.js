import { button, make } from "../../shared/dom.js";
import { reason } from "../../shared/http.js";
import { pagedList } from "../../shared/paged-list.js";
import { loaded, say, sheet } from "../../shared/sheet.js";
import { ask, may } from "../data/api.js";
import { addressOf, pathOf } from "../data/customers.js";
import { nameOf } from "../data/orders.js";
import { words } from "../data/words.js";
import { circleRow } from "./circles.js";
import { pastRow } from "./past-row.js";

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
        circles(now, member),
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

/** The circles are read when they are needed. @param {Customer} customer @param {Member} member */
function circles(customer, member) {
  const place = make("section.customers", { hidden: true });
  ask(`${pathOf(customer)}/circles?page_size=50`).then(({ circles }) => {
    if (circles.length === 0) return;
    const rows = circles.map((/** @type {import("../../client/api.d.ts").Circle} */ circle) =>
      circleRow(circle, member)
    );
    place.append(make("h3", null, words.circles), make("ul", null, rows));
    place.hidden = false;
  }).catch((error) => say(reason(error)));
  return place;
}

/** @param {Customer} customer */
function orders(customer) {
  const labels = { nothing: words.noPastOrders, more: words.olderOrders };
  const list = pagedList("ul.past", ask, `${pathOf(customer)}/orders?page_size=10`, "orders", past, labels);
  return make("section", null, make("h3", null, words.pastOrders), list);
}

/** @param {PlacedOrder} order */
const past = (order) => pastRow(nameOf(order), order, words[`status_${order.status}`]);
