import { bill, missing, shares, toMajor, toMinor } from "../client/stonepot.js";
import { face } from "../people/people.js";
import { button, list, make, write } from "../shared/dom.js";
import { typedNumber } from "../shared/number.js";
import { whyNot } from "../shared/session.js";
import { say, sheet } from "../shared/sheet.js";
import { money, words } from "../shared/text.js";

/**
 * @import { Order, Participant } from "../client/stonepot.d.ts"
 * @import { Session } from "../shared/session.js"
 */

/** @typedef {"itemized" | "equal" | "custom" | "percentage" | "shares"} Kind */

const kinds = /** @type {const} */ (["itemized", "equal", "custom", "percentage", "shares"]);

/** The fields of an `update_split`. */
const parts = /** @type {const} */ ({ custom: "amounts", percentage: "percentages", shares: "shares" });

/**
 * Who pays what: five ways to divide the bill, and two shortcuts.
 *
 * @param {Session} session
 */
export async function divide(session) {
  const form = new SplitForm(session);
  const end = session.room.on("change", () => form.draw());
  await sheet(words.split, () => [form.element]);
  end();
  // A second tap opens no sheet.
  if (form.element.parentNode && form.lack() !== 0) say(words.splitStays);
}

class SplitForm {
  #rest = make("p.rest", { role: "status" });
  #people = make("ul.payers");
  #refused = make("p.warning", { role: "alert", hidden: true });

  /** @param {Session} session */
  constructor(session) {
    this.session = session;
    const { splitType, splitDetails } = this.#order;
    /** @type {Kind} */
    this.kind = splitType;
    /** Numbers as typed. @type {Map<string, string>} */
    this.typed = new Map(
      splitDetails?.map((part) => [part.participantId, `${part.amount ?? part.percentage ?? part.shares}`]),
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
      button(words.payForAll, () => this.#payForAll()),
    );
    this.draw();
  }

  get #order() {
    return /** @type {Order} */ (this.session.room.order);
  }

  /** @param {object} data */
  #send(data) {
    this.#refused.hidden = true;
    this.session.room.do("update_split", data).catch((error) => {
      this.#refused.hidden = false;
      write(this.#refused, whyNot(error));
    });
  }

  #numbers() {
    const people = this.#order.participants.filter(({ id }) => this.typed.has(id));
    return Object.fromEntries(people.map(({ id }) => [id, typedNumber(this.typed.get(id) ?? "") || 0]));
  }

  /** What is missing to the total, in the unit of the chosen way. */
  #left() {
    const order = this.#order;
    const sum = Object.values(this.#numbers()).reduce((sum, number) => sum + Math.round(number * 1000), 0) / 1000;
    if (this.kind === "percentage") return Math.round((100 - sum) * 100) / 100;
    if (this.kind === "custom") return toMajor(bill(order).total - toMinor(sum, order.currency), order.currency);
    return this.kind === "shares" && sum === 0 ? 1 : 0;
  }

  /** The same, but zero before anything is typed, and for rounding errors. */
  lack() {
    const [rest, { size }] = [this.#left(), this.typed];
    return size === 0 || Math.abs(rest) <= (this.kind === "percentage" ? size / 100 : 0) ? 0 : rest;
  }

  #showLack() {
    const lack = this.lack();
    const percent = this.kind === "percentage" ? `${Math.abs(lack)} %` : "";
    const amount = this.kind === "custom" ? money(Math.abs(lack), this.#order.currency) : percent;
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
    const [order, me] = [this.#order, this.session.me.id];
    const owed = new Map(shares(order).map(({ participantId, amount }) => [participantId, amount]));
    const isTyped = this.kind in parts;
    /** @param {string} id */
    const nameOf = (id) => order.participants.find((person) => person.id === id)?.name ?? "";
    this.#showLack();
    // New objects, because the shares may have changed.
    const payers = order.participants.map((person) => ({ ...person }));
    list(this.#people, payers, ({ id }) => id, (person) => this.#row(person), (row, { id, name }) => {
      const [, who, field, treat, amount] = row.children;
      write(who.children[0], id === me ? words.you : name);
      const payer = order.payers?.find(({ participantId }) => participantId === id)?.payerId;
      write(who.children[1], payer ? (payer === me ? words.youPay : words.paidBy(nameOf(payer))) : "");
      treat.hidden = isTyped || id === me;
      treat.setAttribute("aria-pressed", `${payer === me}`);
      field.hidden = !isTyped;
      field.value = this.typed.get(id) ?? "";
      write(amount, missing(order) === 0 ? money(toMajor(owed.get(id) ?? 0, order.currency), order.currency) : "…");
    });
  }

  /** @param {Participant} person */
  #row(person) {
    const field = make("input", {
      inputMode: "decimal",
      "aria-label": person.name,
      oninput: () => {
        this.typed.set(person.id, field.value);
        this.#settle();
      },
    });
    const onclick = () => {
      const paying = treat.getAttribute("aria-pressed") !== "true";
      this.session.room.do("pay_for", { participantId: person.id, paying });
    };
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
    this.typed.set(this.session.me.id, "1");
    this.draw();
    this.#settle();
  }
}
