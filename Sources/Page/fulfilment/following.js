import { fulfilment, holdTime, setFulfilment } from "../client/fulfilment.js";
import { hasEnded } from "../client/stonepot.js";
import { ofRoom } from "../shared/entry.js";
import { reason, Refused, refusedField } from "../shared/http.js";
import { keepContact, ownContact } from "../shared/remembered.js";
import { attempt, say } from "../shared/sheet.js";
import { names, words } from "../shared/text.js";

/**
 * @import { Contact, Fulfilment } from "../client/fulfilment.js"
 * @import { Session } from "../shared/session.js"
 * @import { Change, Plan, PlanOfOrder } from "./plan.js"
 */

/** The refusals after which another time may work. */
export const timeRefusals = new Set(["time_full", "time_unavailable", "restaurant_closed", "orders_paused"]);

/** How long the server keeps an order's place. */
const holdMillis = 3 * 60_000;

/**
 * Keeps a plan and its order the same. The host's plan goes into the order as soon as there is one, and from then on
 * everybody's plan follows the order.
 *
 * @implements {PlanOfOrder}
 */
export class Following {
  isForeign = false;
  /** @type {Contact | undefined} */
  contact;
  /** @type {Contact | undefined} */
  borrowed;
  /** @type {Fulfilment["addressSharing"]} */
  sharing;
  #plan;
  #session;
  #send;
  /** Requests go one after the other, because each builds on the last. @type {Promise<unknown>} */
  #last = Promise.resolve();
  #isHosting = false;
  #heldUntil = 0;
  #shown = "";

  /** @param {Plan} plan @param {Session} session */
  constructor(plan, session) {
    this.#plan = plan;
    this.#session = session;
    this.#send = ofRoom(session.entry);
    plan.order = this;
    session.room.on("change", () => this.#follow());
    session.room.on("status", () => this.#follow());
    this.#follow();
  }

  get #order() {
    return this.#session.room.order;
  }

  get exists() {
    return this.#order !== null;
  }

  get isHost() {
    return this.#session.isHost;
  }

  get isChosen() {
    return this.#order?.fulfilment !== undefined;
  }

  get isHeld() {
    return Date.now() < this.#heldUntil;
  }

  get isComplete() {
    return this.#order?.fulfilment?.isComplete ?? this.#plan.orderType === "dine-in";
  }

  get isAtRisk() {
    return !this.isComplete && this.#order?.limits.atDeadline === "finalize";
  }

  get terms() {
    return { fee: this.#order?.charges?.delivery?.amount ?? 0, minimum: this.#order?.fulfilment?.minimum ?? 0 };
  }

  get sharingText() {
    const { authorName, sharedWith = [] } = this.sharing ?? {};
    if (authorName) return words.addressOf(authorName);
    return sharedWith.length > 0 ? words.addressSeenBy(names(sharedWith)) : "";
  }

  #follow() {
    const [plan, order, { room, table }] = [this.#plan, this.#order, this.#session];
    const isOpen = room.isKnown && room.status !== "refused" && !table && !(order && hasEnded(order));
    const shown = JSON.stringify([isOpen, this.exists, this.isHost, this.isAtRisk, this.terms, order?.fulfilment]);
    if (shown !== this.#shown) {
      this.#shown = shown;
      plan.applies = isOpen;
      if (order?.fulfilment) {
        plan.orderType = order.fulfilment.orderType;
        plan.wantedAt = order.fulfilment.wantedAt;
      }
      plan.tell();
      plan.renew();
    }
    const isHosting = isOpen && this.isHost && room.status === "online" && plan.hasQuestions;
    if (isHosting && !this.#isHosting) attempt(() => this.#inTurn(() => this.#host()));
    this.#isHosting = isHosting;
  }

  /** Reads the order's contact, and gives a new order what its host has chosen before. */
  async #host() {
    const plan = this.#plan;
    const present = await fulfilment(this.#send);
    this.#learn(present);
    if (this.isChosen) {
      // A circle's order begins with the last one's type and address, and the host may have chosen a time before.
      const wantedAt = plan.keptTime;
      plan.keepTime();
      return wantedAt && !this.#order?.fulfilment?.wantedAt ? this.#set({ wantedAt }) : plan.tell();
    }
    // A circle's order may have been started with a type.
    const isGiven = present.orderType !== "dine-in" && plan.types.includes(present.orderType);
    /** @type {Change} */
    let change = { orderType: isGiven ? present.orderType : plan.orderType };
    plan.keepTime();
    // What is refused is left out, so that the rest applies.
    for (;;) {
      try {
        return await this.#set(change);
      } catch (error) {
        const code = error instanceof Refused ? error.code : "";
        if (timeRefusals.has(code) && change.wantedAt !== null) change = { ...change, wantedAt: null };
        else if (refusedField(error)?.path.at(-1) === "phone" && ownContact()?.phone) {
          // A number that is remembered would be sent again with each change of the type.
          keepContact({ ...ownContact(), phone: undefined });
        } else if (/^(invalid_|outside_area)/.test(code) && !change.contact) change = { ...change, contact: {} };
        else throw error;
        say(reason(error));
      }
    }
  }

  async readContact() {
    if (!this.isHost || !this.#plan.applies) return;
    const read = async () => {
      this.#learn(await fulfilment(this.#send));
      this.#plan.tell();
    };
    // Without an answer the last one stays.
    await this.#inTurn(read).catch(() => {});
  }

  /** Ends when this browser's order has the change. @param {Change} change */
  set(change) {
    return this.#inTurn(() => this.#set(change));
  }

  /** @param {Change} change */
  async #set({ orderType = this.#plan.orderType, wantedAt = this.#plan.wantedAt, contact }) {
    const isSame = orderType === this.#order?.fulfilment?.orderType;
    const keepsContact = !contact && (isSame || this.isForeign);
    const answer = await setFulfilment(this.#send, {
      orderType,
      wantedAt: wantedAt ?? undefined,
      ...keepsContact ? { keepsContact } : { contact: this.#plan.contactFor(orderType, contact) },
    });
    this.#heldUntil = 0;
    if (!keepsContact) this.isForeign = false;
    this.#learn(answer);
    await this.#hear(answer);
    this.#plan.tell();
  }

  /** @param {Fulfilment} answer */
  #learn({ orderType, isComplete, contact, addressSharing }) {
    this.sharing = addressSharing;
    if (addressSharing?.authorName) this.borrowed = contact;
    this.contact = contact;
    this.isForeign = !contact && (this.isForeign || isComplete && orderType !== "dine-in");
  }

  /** Waits for the room's message about a change, but not for long: the connection may be down. @param {Fulfilment} set */
  #hear({ orderType, wantedAt, isComplete, fee, minimum }) {
    const expected = JSON.stringify([orderType, wantedAt, isComplete, { fee, minimum }]);
    return new Promise((/** @type {(value?: void) => void} */ resolve) => {
      const end = () => {
        stop();
        clearTimeout(timer);
        resolve();
      };
      const look = () => {
        const { orderType, wantedAt, isComplete } = this.#order?.fulfilment ?? {};
        if (JSON.stringify([orderType, wantedAt, isComplete, this.terms]) === expected) end();
      };
      const stop = this.#session.room.on("change", look);
      const timer = setTimeout(end, 5000);
      look();
    });
  }

  /** Keeps the order's time for a few minutes, after all changes that are under way. */
  hold() {
    return this.#inTurn(async () => {
      if (!this.#plan.applies || !this.#plan.hasRules) return;
      if (!this.isChosen && this.#plan.hasQuestions) await this.#set({});
      this.#heldUntil = 0;
      await holdTime(this.#send);
      this.#heldUntil = Date.now() + holdMillis;
    });
  }

  /** @param {() => Promise<void>} deed */
  #inTurn(deed) {
    const done = this.#last.then(deed, deed);
    this.#last = done;
    return done;
  }
}
