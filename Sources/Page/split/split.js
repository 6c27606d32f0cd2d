import { onlookers } from "../client/bill.js";
import { bill, missing, shares, toMajor, toMinor } from "../client/stonepot.js";
import { face } from "../people/people.js";
import { button, list, make, write } from "../shared/dom.js";
import { fieldText, groupsByPoints, typedNumber } from "../shared/number.js";
import { whyNot } from "../shared/session.js";
import { say, sheet } from "../shared/sheet.js";
import { money, percent, words } from "../shared/text.js";

/**
 * @import { Order } from "../client/stonepot.d.ts"
 * @import { Session } from "../shared/session.js"
 */

/** @typedef {"itemized" | "equal" | "custom" | "percentage" | "shares"} Kind */

const kinds = /** @type {const} */ (["itemized", "equal", "custom", "percentage", "shares"]);

/** The fields of an `update_split`. */
const parts = /** @type {const} */ ({ custom: "amounts", percentage: "percentages", shares: "shares" });

/**
 * @typedef {object} Person
 * @property {string} id
 * @property {string} name
 * @property {number} [amount] Their share; missing while the shares do not add up.
 * @property {string} [payerId] Who pays for them.
 * @property {boolean} [isOnlooker]
 */

/**
 * A bill that can be divided: that of an order, or of all rounds at a table.
 *
 * @typedef {object} Divisible
 * @property {string} me
 * @property {() => Pick<Order, "currency" | "total" | "splitType" | "splitDetails"> & { people: Person[] }} state
 * @property {(data: any) => Promise<unknown>} split Takes the data of an `update_split`.
 * @property {(id: string, isPaying: boolean) => Promise<unknown>} payFor
 * @property {(error: any) => string} why
 * @property {(draw: () => void) => () => void} follow Returns a function that ends it.
 */

/**
 * Who pays what of an order.
 *
 * @param {Session} session
 */
export const divide = ({ room, me }) =>
  showSplit({
    me: me.id,
    state: () => {
      const order = /** @type {Order} */ (room.order);
      const { currency, splitType, splitDetails } = order;
      const owed = new Map(shares(order).map(({ participantId, amount }) => [participantId, amount]));
      const excluded = onlookers(order).map(({ id }) => id);
      const people = order.participants.map(({ id, name }) => ({
        id,
        name,
        amount: missing(order) === 0 ? toMajor(owed.get(id) ?? 0, currency) : undefined,
        payerId: order.payers?.find(({ participantId }) => participantId === id)?.payerId,
        isOnlooker: excluded.includes(id),
      }));
      return { currency, total: toMajor(bill(order).total, currency), splitType, splitDetails, people };
    },
    split: (data) => room.do("update_split", data),
    payFor: (participantId, paying) => room.do("pay_for", { participantId, paying }),
    why: whyNot,
    follow: (draw) => room.on("change", draw),
  });

/**
 * Five ways to divide a bill, and two shortcuts.
 *
 * @param {Divisible} divisible
 */
export async function showSplit(divisible) {
  const form = new SplitForm(divisible);
  const end = divisible.follow(() => form.draw());
  await sheet(words.split, () => [form.element]);
  end();
  // A second tap opens no sheet.
  if (form.element.parentNode && form.lack() !== 0) say(words.splitStays);
}

class SplitForm {
  #rest = make("p.rest", { role: "status" });
  #people = make("ul.payers");
  #refused = make("p.warning", { role: "alert", hidden: true });
  /** The radio button may be checked already. */
  #amongAll = button(words.splitAmongAll, () => {
    this.element.querySelector("[value=equal]").checked = true;
    this.#choose("equal");
  });
  #bill;

  /** @param {Divisible} divisible */
  constructor(divisible) {
    this.#bill = divisible;
    const { splitType, splitDetails } = divisible.state();
    /** @type {Kind} */
    this.kind = splitType;
    /** Numbers as typed. @type {Map<string, string>} */
    this.typed = new Map(
      splitDetails?.map((part) => [part.participantId, fieldText(part.amount ?? part.percentage ?? part.shares ?? "")]),
    );
    const choices = kinds.map((value) => {
      const radio = { type: "radio", name: "kind", value, defaultChecked: value === splitType };
      const input = make("input", { ...radio, onchange: () => this.#choose(value) });
      return make("label", null, input, make("span", null, words[`split_${value}`]));
    });
    this.element = make(
      "div.split",
      null,
      make("fieldset.kinds", null, make("legend.unseen", null, words.split), choices),
      this.#people,
      this.#rest,
      this.#refused,
      this.#amongAll,
      button(words.payForAll, () => this.#payForAll()),
    );
    this.draw();
  }

  /** @param {Promise<unknown>} answer */
  #await(answer) {
    this.#refused.hidden = true;
    answer.catch((error) => {
      this.#refused.hidden = false;
      write(this.#refused, this.#bill.why(error));
    });
  }

  /** @param {object} data */
  #send(data) {
    this.#await(this.#bill.split(data));
  }

  #numbers() {
    const people = this.#bill.state().people.filter(({ id }) => this.typed.has(id));
    const byPoints = this.kind === "custom" && groupsByPoints();
    return Object.fromEntries(people.map(({ id }) => [id, typedNumber(this.typed.get(id) ?? "", byPoints) || 0]));
  }

  /** What is missing to the total, in the unit of the chosen way. */
  #left() {
    const { total, currency } = this.#bill.state();
    const sum = Object.values(this.#numbers()).reduce((sum, number) => sum + Math.round(number * 1000), 0) / 1000;
    if (this.kind === "percentage") return Math.round((100 - sum) * 100) / 100;
    if (this.kind === "custom") return toMajor(toMinor(total, currency) - toMinor(sum, currency), currency);
    return this.kind === "shares" && sum === 0 ? 1 : 0;
  }

  /** The same, but zero before anything is typed, and for rounding errors. */
  lack() {
    const [rest, { size }] = [this.#left(), this.typed];
    return size === 0 || Math.abs(rest) <= (this.kind === "percentage" ? size / 100 : 0) ? 0 : rest;
  }

  #showLack() {
    const lack = this.lack();
    const share = this.kind === "percentage" ? percent(Math.abs(lack)) : "";
    const amount = this.kind === "custom" ? money(Math.abs(lack), this.#bill.state().currency) : share;
    write(this.#rest, lack === 0 ? "" : lack > 0 ? words.missing(amount) : words.tooMuch(amount));
  }

  #settle() {
    this.#showLack();
    if (this.lack() !== 0) return;
    const values = this.#numbers();
    // The first one gets the rounding difference.
    const first = Object.keys(values).find((id) => values[id] > 0);
    if (first && this.kind === "percentage") values[first] = Math.round((values[first] + this.#left()) * 100) / 100;
    this.#send({ splitType: this.kind, [parts[/** @type {keyof parts} */ (this.kind)]]: values });
  }

  draw() {
    const [{ people, currency }, me] = [this.#bill.state(), this.#bill.me];
    const isTyped = this.kind in parts;
    /** @param {string} id */
    const nameOf = (id) => people.find((person) => person.id === id)?.name ?? "";
    this.#showLack();
    this.#amongAll.hidden = !people.some(({ isOnlooker }) => isOnlooker);
    list(this.#people, people, ({ id }) => id, (person) => this.#row(person), (row, person) => {
      const { id, name, payerId: payer } = person;
      const [, who, field, treat, amount] = row.children;
      write(who.children[0], id === me ? words.you : name);
      const note = person.isOnlooker ? words.isOnlooker : "";
      write(who.children[1], payer ? (payer === me ? words.youPay : words.paidBy(nameOf(payer))) : note);
      treat.hidden = isTyped || id === me;
      treat.setAttribute("aria-pressed", `${payer === me}`);
      field.hidden = !isTyped;
      field.value = this.typed.get(id) ?? "";
      write(amount, person.amount === undefined ? "…" : money(person.amount, currency));
    });
  }

  /** @param {Person} person */
  #row(person) {
    const field = make("input", {
      inputMode: "decimal",
      "aria-label": person.name,
      oninput: () => {
        this.typed.set(person.id, field.value);
        this.#settle();
      },
    });
    const onclick = () => this.#await(this.#bill.payFor(person.id, treat.getAttribute("aria-pressed") !== "true"));
    const treat = make(
      "button.treat",
      { type: "button", "aria-label": words.treatOne(person.name), onclick },
      words.treat,
    );
    return make(
      "li",
      null,
      face(person),
      make("span.who", null, make("span"), make("small")),
      field,
      treat,
      make("output"),
    );
  }

  /** @param {Kind} kind */
  #choose(kind) {
    this.kind = kind;
    this.typed.clear();
    if (kind === "itemized" || kind === "equal") this.#send({ splitType: kind });
    this.draw();
  }

  #payForAll() {
    this.element.querySelector("[value=shares]").checked = true;
    this.#choose("shares");
    this.typed.set(this.#bill.me, "1");
    this.draw();
    this.#settle();
  }
}
