import { sum } from "../client/money.js";
import { make, write } from "../shared/dom.js";
import { clock, money, names, words } from "../shared/text.js";
import { actButton } from "./act.js";
import { latePayment } from "./standing.js";
import { askForReference } from "./upi.js";
import { pay, payBy } from "./ways.js";

/**
 * @import { Entry } from "../shared/entry.js"
 * @import { Bill, Payment, Refund } from "./bill.js"
 * @import { Kind } from "./standing.js"
 * @import { BillWatch } from "./watch.js"
 */

/** What decides the words. @typedef {{ isAlone: boolean, isDelivery?: boolean, isAtTable?: boolean }} Setting */

/** The reader's share, and the button that pays it. */
export class OrderPayment extends HTMLElement {
  #watch;
  #me;
  #share = make("output");
  #setting;
  #title = make("span");
  #heading = make("h3", null, this.#title, this.#share);
  #with = make("p.hint");
  #said = make("p", { role: "status" });
  #back = make("p");
  #refer;
  #pay;
  /** What the reader still has to pay. */
  #owed = 0;

  /**
   * @param {Entry} entry
   * @param {BillWatch} watch
   * @param {Setting} setting
   */
  constructor(entry, watch, setting) {
    super();
    this.#setting = setting;
    this.#watch = watch;
    this.#me = entry.participantId;
    this.#refer = actButton("button.main", "", watch, (bill) => {
      const late = latePayment(bill, this.#me);
      return late ? askForReference(entry, late) : payBy("upi", entry, bill.currency);
    });
    this.#pay = actButton("button", "", watch, (bill) => pay(entry, bill, this.#owed, this.#isAtDoor(bill)));
    this.append(
      this.#heading,
      this.#with,
      this.#said,
      this.#back,
      this.#refer,
      this.#pay,
    );
    this.hidden = true;
    watch.addEventListener("change", () => this.#draw());
  }

  /** A kitchen that waits for the money cannot get it from the rider. @param {Bill} bill */
  #isAtDoor({ isPlaced }) {
    return isPlaced && this.#setting.isDelivery === true;
  }

  /**
   * @param {Kind} kind
   * @param {Bill} bill
   * @param {string} name Whoever pays the reader's share.
   */
  #sentence(kind, bill, name) {
    const { isAlone, isAtTable } = this.#setting;
    if (kind === "till" && this.#isAtDoor(bill)) return words.payAtDoor;
    if (kind === "till" && isAlone) return words.payAtCounter;
    if (kind === "owes" && isAtTable) return words.payWhenReady;
    // Only a kitchen that waits makes the time matter to somebody who has nobody to take their share over.
    const dueAt = !bill.hasDeadline || isAlone && bill.isPlaced ? undefined : bill.dueAt;
    if (kind === "owes" && !dueAt && this.#isAtDoor(bill) && bill.ways.includes("till")) {
      return bill.ways.length > 1 ? words.payNowOrAtDoor : words.payAtDoor;
    }
    return words.shareIs[kind](name, dueAt ? clock(dueAt) : undefined);
  }

  #draw() {
    const { bill, standing } = this.#watch;
    if (!bill || !standing) return;
    const { shares, refunds, currency } = bill;
    const late = latePayment(bill, this.#me);
    const { amount } = standing;
    // To go on with UPI would begin another payment.
    const kind = late && standing.kind === "upi" ? "owes" : standing.kind;
    const own = shares.find(({ participantId }) => participantId === this.#me);
    const payer = shares.find(({ participantId }) => participantId === own?.coveredBy);
    const others = shares.filter(({ coveredBy }) => coveredBy === this.#me);
    this.#owed = amount;
    this.classList.toggle("due", amount > 0);
    this.#heading.hidden = kind === "cancelled";
    write(this.#title, this.#setting.isAlone ? words.yourBill : words.yourShare);
    write(this.#share, money(own?.share ?? 0, currency));
    write(this.#with, others.length > 0 ? words.withShareOf(names(others.map((one) => one.participantName))) : "");
    const said = this.#sentence(kind, bill, (payer ?? own)?.participantName ?? "");
    write(this.#said, [said, late && aboutLate(late, currency)].filter(Boolean).join(" "));
    const returned = refunds.filter(({ participantId }) => participantId === this.#me);
    write(this.#back, back(returned, currency));
    // Who has only come to pay for a table has no share yet.
    this.hidden = kind === "cancelled" && returned.length === 0 && !late || !own && Boolean(this.#setting.isAtTable);

    // The money may be on its way, and only the reference is missing.
    const lacksReference = kind === "upi" || kind === "notFound";
    const isBegun = lacksReference || kind === "till";
    this.#refer.hidden = !lacksReference && (!late || late.status === "claimed");
    write(this.#refer, kind === "upi" ? words.goOnWithUPI : words.enterReference);
    this.#pay.hidden = amount === 0 || isBegun && bill.ways.length < 2;
    this.#pay.classList.toggle("main", !isBegun && kind !== "awaited");
    const label = isBegun ? words.payOtherwise : kind === "awaited" ? words.notPaidYet : undefined;
    write(this.#pay, label ?? words.pay(money(amount, currency)));
  }
}

/** @param {Payment} payment One that the reader may have made too late. @param {string} currency */
function aboutLate({ status, amount }, currency) {
  if (status === "open") return words.paidLate(money(amount, currency));
  return words.shareIs[status === "claimed" ? "claimed" : "notFound"]("");
}

/**
 * What happens to money that the reader gets back, with one sentence for all refunds that are as far.
 *
 * @param {readonly Refund[]} refunds
 * @param {string} currency
 */
function back(refunds, currency) {
  const kinds = Map.groupBy(
    refunds,
    ({ status, byHand, isPaidByHand }) => byHand ? "byHand" : status === "done" && !isPaidByHand ? "sent" : status,
  );
  return [...kinds].map(([kind, refunds]) => {
    const amount = sum(refunds.flatMap(({ amount, rounding = 0 }) => [amount, rounding]), currency);
    return words[`refund_${kind}`](money(amount, currency));
  }).join(" ");
}

customElements.define("order-payment", OrderPayment);
