import { outcome } from "../client/placed.js";
import { Follower } from "../pay/follow.js";
import { pauses } from "../pay/poll.js";
import { ofRoom } from "../shared/entry.js";

/**
 * @import { Outcome, Placed } from "../client/placed.js"
 * @import { Session } from "../shared/session.js"
 */

/** How long a cancelled order is asked for, in milliseconds, because staff can take a mistake back. */
const regret = 120_000;

/** How often it is asked quickly. The records get an order a moment after it is final. */
const attempts = 5;

/** Follows what becomes of a final order. Each answer is a `change`. */
export class PlacedWatch extends EventTarget {
  /** @type {Outcome} */
  outcome = { orders: [] };
  #session;
  #follower;
  #attempts = 0;
  /** What a sitting has last said about the order. While it is followed, it says when to ask. @type {string | undefined} */
  #told;

  /** @type {WeakMap<Session, PlacedWatch>} */
  static #known = new WeakMap();

  /** The one that the receipt and the table's sitting share. @param {Session} session */
  static of(session) {
    const watch = this.#known.get(session) ?? new this(session);
    this.#known.set(session, watch);
    return watch;
  }

  /** @param {Session} session */
  constructor(session) {
    super();
    this.#session = session;
    this.#follower = new Follower(session.room, ({ outcome }) => this.#take(outcome), () => this.#ask());
  }

  /** Whether a sitting has its bill. The restaurant may have had other rules when the order began. */
  get isRound() {
    const { orders, status } = this.outcome;
    return this.#session.isRound && (!status && orders.length === 0 || orders.some(({ sittingId }) => sittingId));
  }

  /** Whether its table is still ordering. */
  get isSittingOpen() {
    return this.#told !== undefined;
  }

  get isCancelled() {
    const { orders, status } = this.outcome;
    return status === "cancelled" || orders.length > 0 && orders.every(({ status }) => status === "cancelled");
  }

  /** Whether the food is there, or will not come. */
  get isOver() {
    const { orders } = this.outcome;
    return this.isCancelled || orders.length > 0 && orders.every(isDone);
  }

  look() {
    if (this.#session.room.order?.status === "finalized") this.#follower.look();
  }

  /** @param {object | undefined} summary The order as its sitting shows it; undefined if that says nothing any more. */
  hear(summary) {
    const [before, now] = [this.#told, summary && JSON.stringify(summary)];
    this.#told = now;
    if (now !== before) this.look();
    this.dispatchEvent(new Event("change"));
  }

  /** @param {Outcome} outcome */
  #take(outcome) {
    this.outcome = outcome;
    this.dispatchEvent(new Event("change"));
  }

  async #ask() {
    const found = await outcome(ofRoom(this.#session.entry));
    // What was heard meanwhile may be newer.
    if (this.#follower.isLive) return undefined;
    this.#take(found);
    const { orders, status } = this.outcome;
    // Without orders, the bill says when the kitchen has got them.
    if (orders.length === 0 && status) return undefined;
    if (orders.length === 0) return ++this.#attempts < attempts ? pauses.soon : pauses.usual;
    const mayReturn = orders.some(({ status, updatedAt }) => status === "cancelled" && Date.now() < updatedAt + regret);
    return this.isSittingOpen || this.isOver && !mayReturn ? undefined : pauses.usual;
  }
}

/** @param {Placed} order */
const isDone = ({ status }) => status === "delivered" || status === "cancelled";
