import { button, list, make, searchField, write } from "../../shared/dom.js";
import { reason } from "../../shared/http.js";
import { loaded } from "../../shared/sheet.js";
import { ask } from "../data/api.js";
import { addressOf } from "../data/customers.js";
import { words } from "../data/words.js";

/**
 * @import { Member } from "../data/api.js"
 * @import { Customer } from "../data/customers.js"
 * @import { View } from "../parts/view.js"
 */

/** The server finds at most this many. */
const most = 50;

/** In milliseconds: whoever types gets the result of the last letter. */
const pause = 200;

/** Finds customers. @param {Member} member @returns {View} */
export function open(member) {
  const found = make("ul");
  const said = make("p.hint", { role: "status" }, words.findHint);
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  let typing;
  let searches = 0;

  const look = async () => {
    const text = search.value.trim();
    const number = ++searches;
    /** @type {Customer[]} */
    let customers = [];
    let note = words.findHint;
    if (text) {
      try {
        ({ customers } = await ask("/customers/search", { body: { text } }));
        note = customers.length === 0 ? words.noCustomer : customers.length < most ? "" : words.mostShown;
      } catch (error) {
        // What was found before stays.
        if (number === searches) write(said, reason(error));
        return;
      }
    }
    if (number !== searches) return;
    write(said, note);
    list(found, customers, ({ phone }) => phone, () => make("li", null, make("button", { type: "button" })), fill);
  };

  /** @param {HTMLElement} row @param {Customer} customer */
  const fill = (row, customer) => {
    const label = [
      make("b", null, customer.name),
      make("span", null, customer.phone),
      make("small", null, addressOf(customer)),
    ];
    row.replaceChildren(button(label, async () => {
      await (await loaded(import("./details.js")))?.show(customer, member);
      look();
    }));
  };

  const search = searchField(words.findCustomer, () => {
    clearTimeout(typing);
    typing = setTimeout(look, pause);
  });
  const circles = button(words.allCircles, async () => (await loaded(import("./circles.js")))?.showAll(member));
  const element = make("div.customers", null, make("search.find", null, search), said, found, circles);
  return { element, open: () => matchMedia("(pointer: fine)").matches && search.focus() };
}
