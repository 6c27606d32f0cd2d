import { billOf, check } from "./bill.js";
import { Follower } from "./follow.js";
import { pauses, Poll } from "./poll.js";
import { standing } from "./standing.js";
import { chosenPayment } from "./ways.js";

/**
 * @import { Diner } from "../client/sitting.js"
 * @import { Progress } from "../client/stonepot.d.ts"
 * @import { Session } from "../shared/session.js"
 * @import { Bill } from "./bill.js"
 */

/** How long a payment is awaited after the return from its provider's page, in milliseconds. */
const patience = 60_000;

/** How often a missing bill is requested. The records get an order a moment after it is final. */
const attempts = 5;

/** A bill leaves out who has never had a share. */
const nothing = { share: 0, paid: 0, refunded: 0, owed: 0 };

/** Keeps a bill up to date. Each answer is a `change`, also that there is no bill. */
export class BillWatch extends EventTarget {
  /** @type {Bill | undefined} */
  bill;
  /** Whether there is none. */
  isMissing = false;
  #entry;
  #attempts = 0;
  #isDelivered = false;
  /** When the reader came to this page, perhaps from a provider's. */
  #cameAt = 0;
  #diners;
  #follower;
  /** Whether the provider was asked since then. Later the server hears from it, and tells the page. */
  #hasChecked = false;
  #checking = new Poll(() => this.#check().then(() => undefined));

  /**
   * @param {Session} session
   * @param {() => Diner[]} [diners] For the bill of a sitting, which says when it has changed, and who pays for whom.
   */
  constructor({ entry, room }, diners) {
    super();
    this.#entry = entry;
    this.#diners = diners;
    this.#follower = new Follower(room, (progress, isFresh) => this.#hear(progress, isFresh), () => this.#ask());
    // The browser's back button may show this page as it was left.
    addEventListener("pageshow", ({ persisted }) => persisted && this.#arrive());
    this.#arrive();
  }

  #arrive() {
    this.#cameAt = Date.now();
    this.#hasChecked = false;
    setTimeout(() => this.#follower.isLive && this.look(), patience + 100);
    this.look();
  }

  /** How it stands with the reader's share. */
  get standing() {
    const isBack = Date.now() < this.#cameAt + patience;
    return this.bill && standing(this.bill, this.#entry.participantId, chosenPayment(this.#entry), isBack);
  }

  /** @param {boolean} isDelivered Whether the food is there, or will not come. Then there may be refunds. */
  rest(isDelivered) {
    if (isDelivered === this.#isDelivered) return;
    this.#isDelivered = isDelivered;
    this.look();
  }

  /** @param {Bill} bill An answer; an older one may come later. */
  take(bill) {
    if (this.bill && bill.version < this.bill.version) return;
    const shares = this.#diners?.().map(({ participantId, participantName, paidBy }) => ({
      participantId,
      participantName,
      ...nothing,
      ...bill.shares.find((share) => share.participantId === participantId),
      coveredBy: paidBy,
    }));
    this.bill = shares ? { ...bill, shares } : bill;
    this.dispatchEvent(new Event("change"));
  }

  look() {
    this.#follower.look();
    // The standing also depends on the time, and on the payment that the reader has chosen.
    if (this.#follower.isLive && this.bill) this.#show(this.bill);
  }

  /** @param {Progress} progress @param {boolean} isFresh */
  #hear({ bill, outcome }, isFresh) {
    if (isFresh) this.bill = undefined;
    // The records get an order and its bill together.
    this.isMissing = !bill && outcome.status !== undefined;
    if (bill) this.#show(bill);
    else this.dispatchEvent(new Event("change"));
  }

  /** @param {Bill} bill */
  #show(bill) {
    this.take(bill);
    if (this.#hasChecked || this.standing?.kind !== "awaited") return;
    this.#hasChecked = true;
    this.#checking.look();
  }

  async #check() {
    const { kind, payment } = this.standing ?? {};
    if (kind === "awaited" && payment) this.take(await check(this.#entry, payment));
  }

  async #ask() {
    const bill = await billOf(this.#entry);
    if (!bill) {
      if (++this.#attempts < attempts) return pauses.soon;
      this.isMissing = true;
      this.dispatchEvent(new Event("change"));
      return undefined;
    }
    this.take(bill);
    await this.#check();
    if (this.standing?.kind === "awaited") return pauses.soon;
    if (this.#diners || this.#isOver) return undefined;
    return this.bill?.status === "open" ? pauses.usual : pauses.long;
  }

  /** Whether nothing can change any more. */
  get #isOver() {
    const { status, shares = [], payments = [] } = this.bill ?? {};
    return (status === "cancelled" || status === "settled" && this.#isDelivered) &&
      shares.every(({ paid, share }) => paid <= share) &&
      !payments.some(({ status }) => status === "claimed" || status === "open" && this.standing?.kind === "cancelled");
  }
}
