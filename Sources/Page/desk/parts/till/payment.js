import { sum, toMajor, toMinor } from "../../../client/money.js";
import { button, make, stepper, write } from "../../../shared/dom.js";
import { Refused } from "../../../shared/http.js";
import { wholeTable } from "../../../shared/party.js";
import { sheet } from "../../../shared/sheet.js";
import { money } from "../../../shared/text.js";
import { payable } from "../../data/bill-facts.js";
import { words } from "../../data/words.js";
import { choice } from "../choice.js";
import { withoutDoubleTaps } from "../double-taps.js";
import { labelled, numberInput } from "../fields.js";
import { sendForm } from "../form.js";
import { symbol, typed } from "../price-field.js";
import { inCash, methodsIn } from "./cash.js";

/**
 * @import { Bill } from "../../../pay/bill.js"
 * @import { Bills } from "../../data/bills.js"
 */

const texts = words.till;

/** Takes any part of a bill and a tip, or only a tip, and shows the change. @param {string} id @param {Bills} bills */
export async function takePayment(id, bills) {
  const form = new PaymentForm(id, bills);
  await sheet(texts.title, (close) => [form.status, form.element, button(words.sitting.done, () => close())]);
}

/** It stays open for the next payer. */
class PaymentForm {
  status = make("p.change-due", { role: "status" });
  #bills;
  /** As staff have seen it. The server refuses a payment if it has changed since. @type {Bill} */
  #bill;
  /** @type {"cash" | "card" | "upi"} */
  #method = "cash";
  /** Into how many equal parts the rest is split. */
  #parts = 1;
  #payer = make("select", { onchange: () => this.#propose() });
  #payerField = labelled(texts.payer, this.#payer);
  #counter = stepper({ fewer: words.fewer, more: words.oneMore }, (step) => {
    this.#parts = Math.min(99, Math.max(1, this.#parts + step));
    this.#propose();
  });
  #even = make("div.even", { role: "group", "aria-label": texts.evenly }, texts.evenly, this.#counter);
  #result = make("p.change-due", { "aria-live": "polite" });
  #amount;
  #tip;
  #tendered;

  /** @param {string} id @param {Bills} bills */
  constructor(id, bills) {
    this.#bills = bills;
    const { currency } = this.#bill = /** @type {Bill} */ (bills.get(id));
    // A later tip is most likely for the last payment.
    const last = this.#bill.owed > 0 ? undefined : this.#bill.payments.findLast(({ status }) => status === "paid");
    if (last) this.#method = methodsIn(currency).find((method) => method === last.way) ?? "card";
    const field = (/** @type {string} */ label) => numberInput(label, 0, new Text(symbol(currency)));
    this.#amount = field(texts.amount);
    this.#tip = field(words.tip);
    this.#tendered = field(texts.tendered);
    Object.assign(this.#amount.input, { name: "part", required: true });
    const names = Object.fromEntries(methodsIn(currency).map((method) => [method, words[`method_${method}`]]));
    const content = [
      this.#payerField,
      this.#even,
      choice(texts.method, names, this.#method, (method) => {
        this.#method = /** @type {"cash" | "card" | "upi"} */ (method);
        this.#draw();
      }),
      make("div.fields", null, this.#amount.element, this.#tip.element, this.#tendered.element),
      this.#result,
    ];
    this.element = sendForm("form.till", content, texts.take, () => this.#send());
    withoutDoubleTaps(/** @type {HTMLElement} */ (this.element.lastElementChild));
    this.element.addEventListener("input", () => this.#draw());
    this.#reset(last?.participantId);
  }

  get #owed() {
    const shares = payable(this.#bill).filter(({ participantId }) => [participantId, ""].includes(this.#payer.value));
    return sum(shares.map(({ owed }) => owed), this.#bill.currency);
  }

  /** What pays shares. Who owes nothing can only add a tip. */
  get #part() {
    return this.#owed > 0 && this.#amount.read() || 0;
  }

  /** With the tip, and rounded if it is cash for all the rest: of the payer's share, or of the bill. */
  get #due() {
    const { currency } = this.#bill;
    const due = sum([this.#part, this.#tip.read() || 0], currency);
    const rests = [this.#owed, sum(payable(this.#bill).map(({ owed }) => owed), currency)];
    return this.#method === "cash" && this.#part > 0 && rests.includes(this.#part) ? inCash(due, this.#bill) : due;
  }

  get #change() {
    const tendered = this.#method === "cash" && this.#tendered.read();
    return tendered ? sum([tendered, -this.#due], this.#bill.currency) : 0;
  }

  /** @param {number} amount */
  #money = (amount) => money(amount, this.#bill.currency);

  /** @param {string} [chosen] The payer. */
  #reset(chosen = this.#payer.value) {
    const owing = payable(this.#bill);
    const shares = this.#bill.shares.filter((share) =>
      owing.includes(share) || share.paid > 0 && share.participantId !== wholeTable
    );
    this.#payer.replaceChildren(
      new Option(words.everybody, ""),
      ...shares.map(({ participantName, participantId: id }) => new Option(participantName, id, false, id === chosen)),
    );
    this.#payerField.hidden = this.#bill.shares.length < 2;
    this.#tip.write(0);
    this.#tendered.write(0);
    this.#propose();
  }

  #propose() {
    const isOnlyTip = this.#owed === 0;
    this.#even.hidden =
      this.#amount.element.hidden =
      this.#amount.input.disabled =
      this.#tip.input.required =
        isOnlyTip;
    const part = toMajor(Math.ceil(toMinor(this.#owed, this.#bill.currency) / this.#parts), this.#bill.currency);
    const amount = this.#parts > 1 ? Math.min(this.#owed, inCash(part, this.#bill) || part) : part;
    this.#amount.input.value = typed(amount, this.#bill.currency);
    this.#amount.input.setCustomValidity("");
    write(this.#counter.children[1], `${this.#parts}`);
    this.#draw();
  }

  #draw() {
    this.#tendered.element.hidden = this.#tendered.input.disabled = this.#method !== "cash";
    write(this.#result, [texts.due(this.#money(this.#due)), ...this.#changeText].join(" · "));
  }

  get #changeText() {
    return this.#change > 0 ? [texts.change(this.#money(this.#change))] : [];
  }

  async #send() {
    if (this.#change < 0) throw new Refused({ detail: texts.short(this.#money(-this.#change)) });
    const { orderId } = this.#bill;
    const who = this.#payer.value ? { participantId: this.#payer.value } : { all: true };
    const body = {
      ...who,
      method: this.#method,
      amount: this.#owed,
      part: this.#part,
      tip: this.#tip.read() || undefined,
      limitTip: true,
    };
    const done = [words.allPaid(this.#money(this.#due)), ...this.#changeText];
    try {
      this.#bill = await this.#bills.change(`/bills/${encodeURIComponent(orderId)}/payments`, body);
    } catch (error) {
      if (!(error instanceof Refused) || !["amount_changed", "nothing_owed"].includes(error.code)) throw error;
      this.#bill = await this.#bills.read(orderId);
      write(this.status, texts.changed(this.#money(this.#bill.owed)));
      return this.#next();
    }
    write(
      this.status,
      [...done, this.#bill.owed > 0 ? words.missing(this.#money(this.#bill.owed)) : words.isPaid].join(" · "),
    );
    this.#parts = Math.max(1, this.#parts - 1);
    this.#next();
  }

  /** Goes on with the same payer only while they owe something. */
  #next() {
    const owing = payable(this.#bill);
    this.element.hidden = owing.length === 0;
    this.#reset(owing.find(({ participantId }) => participantId === this.#payer.value)?.participantId ?? "");
  }
}
