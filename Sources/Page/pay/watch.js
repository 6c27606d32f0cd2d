import { billOf, check } from "./bill.js";
import { pauses, Poll } from "./poll.js";
import { standing } from "./standing.js";
import { chosenPayment } from "./ways.js";

/**
 * @import { Diner } from "../client/sitting.js"
 * @import { Entry } from "../shared/entry.js"
 * @import { Bill } from "./bill.js"
 */

/** How long the provider is asked after the return from its page, in milliseconds. */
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
  #cameAt = Date.now();
  #diners;
  #poll = new Poll(() => this.#ask());

  /**
   * @param {Entry} entry
   * @param {() => Diner[]} [diners] For the bill of a sitting, which says when it has changed, and who pays for whom.
   */
  constructor(entry, diners) {
    super();
    this.#entry = entry;
    this.#diners = diners;
    // The browser's back button may show this page as it was left.
    addEventListener("pageshow", ({ persisted }) => {
      if (!persisted) return;
      this.#cameAt = Date.now();
      this.look();
    });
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
    this.#poll.look();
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
    const { kind, payment } = this.standing ?? {};
    if (kind === "awaited" && payment) this.take(await check(this.#entry, payment));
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
