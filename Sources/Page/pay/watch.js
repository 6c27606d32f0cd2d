import { billOf, check } from "./bill.js";
import { standing } from "./standing.js";
import { chosenPayment } from "./ways.js";

/**
 * @import { Entry } from "../shared/entry.js"
 * @import { Bill } from "./bill.js"
 */

/**
 * Milliseconds between two requests: after a provider's page and for a bill that is not there yet, while something is
 * unpaid, and until the food and all refunds have arrived.
 */
const pauses = { soon: 2000, open: 10_000, settled: 30_000 };

/** How long the provider is asked after the return from its page, in milliseconds. */
const patience = 60_000;

/** How often a missing bill is requested. The records get an order a moment after it is final. */
const attempts = 5;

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
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  #timer;

  /** @param {Entry} entry */
  constructor(entry) {
    super();
    this.#entry = entry;
    // The browser's back button may show this page as it was left.
    addEventListener("pageshow", ({ persisted }) => {
      if (!persisted) return;
      this.#cameAt = Date.now();
      this.look();
    });
    document.addEventListener("visibilitychange", () => {
      if (document.visibilityState === "visible" && this.#timer) this.look();
    });
    this.look();
  }

  /** How it stands with the reader's share. */
  get standing() {
    const isBack = Date.now() < this.#cameAt + patience;
    return this.bill && standing(this.bill, this.#entry.participantId, chosenPayment(this.#entry), isBack);
  }

  /** The food is there, or will not come. Then there may be refunds. */
  rest() {
    this.#isDelivered = true;
    this.look();
  }

  /** @param {Bill} bill An answer; an older one may come later. */
  take(bill) {
    if (this.bill && bill.version < this.bill.version) return;
    this.bill = bill;
    this.dispatchEvent(new Event("change"));
  }

  async look() {
    clearTimeout(this.#timer);
    let pause = pauses.open;
    try {
      const bill = await billOf(this.#entry);
      if (bill) this.take(bill);
      else if (++this.#attempts < attempts) pause = pauses.soon;
      else {
        this.isMissing = true;
        this.dispatchEvent(new Event("change"));
        return;
      }
      const { kind, payment } = this.standing ?? {};
      if (kind === "awaited" && payment) this.take(await check(this.#entry, payment));
    } catch {
      // Retried with the next request.
    }
    if (this.standing?.kind === "awaited") pause = pauses.soon;
    else if (this.bill && this.bill.status !== "open") pause = pauses.settled;
    clearTimeout(this.#timer);
    this.#timer = this.#isOver ? undefined : setTimeout(() => this.look(), pause);
  }

  /** Whether nothing can change any more. */
  get #isOver() {
    const { status, shares = [], payments = [] } = this.bill ?? {};
    return (status === "cancelled" || status === "settled" && this.#isDelivered) &&
      shares.every(({ paid, share }) => paid <= share) &&
      !payments.some(({ status }) => status === "claimed" || status === "open" && this.standing?.kind === "cancelled");
  }
}
