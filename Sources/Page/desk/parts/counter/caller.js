import { button, make, write } from "../../../shared/dom.js";
import { reason } from "../../../shared/http.js";
import { dayAndTime } from "../../../shared/text.js";
import { ask } from "../../data/api.js";
import { addressOf, pathOf } from "../../data/customers.js";
import { words } from "../../data/words.js";

/**
 * @import { Placed } from "../../../client/placed.js"
 * @import { Customer } from "../../data/customers.js"
 */

/** In milliseconds: whoever types gets the result of the last digit. */
const pause = 200;

/** @param {string} phone */
const ending = (phone) => phone.replace(/\D/g, "").slice(-10);

/** Who orders: a customer who is found by their number, a new one, or nobody. */
export class Caller {
  #phone = make("input", { name: "phone", type: "tel", autocomplete: "off", maxLength: 30, autofocus: true });
  #name = make("input", { name: "name", autocomplete: "off", maxLength: 120 });
  #said = make("p.hint", { role: "status" }, words.callerHint);
  #offers = make("div.offers");
  element = make(
    "section.caller",
    null,
    make("div.pair", null, make("label", null, words.phone, this.#phone), make("label", null, words.name, this.#name)),
    this.#said,
    this.#offers,
  );
  /** @type {Customer | undefined} */
  #customer;
  /** Counts what was asked, so that a late answer is ignored. */
  #turn = 0;

  /**
   * @param {(customer?: Customer) => void} found
   * @param {(last: Placed) => void} repeat
   */
  constructor(found, repeat) {
    this.found = found;
    this.repeat = repeat;
    this.#phone.addEventListener("input", () => {
      if (this.#customer) this.#forget();
      const turn = ++this.#turn;
      setTimeout(() => turn === this.#turn && this.#search(turn), pause);
    });
  }

  get wanted() {
    return { phone: this.#phone.value.trim() || undefined, name: this.#name.value.trim() || undefined };
  }

  #forget() {
    if (this.#name.value === this.#customer?.name) this.#name.value = "";
    this.#customer = undefined;
    this.#offers.replaceChildren();
    this.found();
  }

  /** @param {number} turn */
  async #search(turn) {
    const text = ending(this.#phone.value);
    try {
      /** @type {Customer[]} */
      const customers = text.length < 4 ? [] : (await ask("/customers/search", { body: { text } })).customers;
      if (turn !== this.#turn) return;
      const isWhole = text.length === 10;
      // Where numbers are longer, ten digits may be the beginning of somebody else's.
      const isFound = isWhole && customers.length === 1 && customers[0].phone.endsWith(text.replace(/^0/, ""));
      if (isFound) return this.take(customers[0]);
      write(this.#said, isWhole && customers.length === 0 ? words.newCaller : words.callerHint);
      this.#offers.replaceChildren(
        ...customers.slice(0, 4).map((customer) =>
          button(
            [make("b", null, `${customer.name} · ${customer.phone}`), make("small", null, addressOf(customer))],
            () => this.take(customer),
          )
        ),
      );
    } catch (error) {
      if (turn === this.#turn) write(this.#said, reason(error));
    }
  }

  /** @param {Customer} customer */
  async take(customer) {
    const turn = ++this.#turn;
    this.#customer = customer;
    [this.#phone.value, this.#name.value] = [customer.phone, customer.name];
    write(this.#said, words.knownCaller(customer.name));
    this.#offers.replaceChildren();
    this.found(customer);
    try {
      /** @type {{ orders: Placed[] }} */
      const { orders } = await ask(`${pathOf(customer)}/orders?page_size=10`);
      const last = orders.find(({ status, items }) => status !== "cancelled" && items.length > 0);
      if (!last || turn !== this.#turn) return;
      const dishes = last.items.map(({ quantity, dishName }) => `${quantity} × ${dishName}`).join(", ");
      const label = [
        make("b", null, words.repeatLast),
        make("small", null, `${dayAndTime(last.createdAt)} · ${dishes}`),
      ];
      this.#offers.append(button(label, () => {
        this.#offers.replaceChildren();
        this.repeat(last);
      }));
    } catch (error) {
      if (turn === this.#turn) write(this.#said, reason(error));
    }
  }
}
