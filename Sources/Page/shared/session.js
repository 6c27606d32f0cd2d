import { speech } from "../client/dictation.js";
import { hasEnded, Room } from "../client/stonepot.js";
import { DietaryNote } from "./dietary.js";
import { itemOf } from "./dishes.js";
import { pending } from "./dom.js";
import { introduce, keep, ofRoom, ownName, tableOf, token } from "./entry.js";
import { reason, Refused, withAffinity } from "./http.js";
import { region } from "./region.js";
import { hush, say } from "./sheet.js";
import { words } from "./text.js";

/**
 * @import { Speech } from "../client/dictation.js"
 * @import { Item } from "../client/stonepot.d.ts"
 * @import { Choice, Dish } from "./dishes.js"
 * @import { Entry } from "./entry.js"
 * @import { Restaurant, Shop } from "./restaurant.js"
 */

/**
 * The reason for a refusal, in the reader's language if possible.
 *
 * @param {import("../client/stonepot.d.ts").RoomError} error
 */
export const whyNot = ({ code, message }) =>
  /** @type {Record<string, string>} */ (words.refusals)[code] ??
    `${words.refusedDish}: ${reason(new Refused({ code, detail: message }))}`;

/** A room whose operations keep the page pending until they are acknowledged or refused. */
class PageRoom extends Room {
  /** @override @type {Room["do"]} */
  do(type, data) {
    const result = super.do(type, data);
    pending(Promise.allSettled([result]));
    return result;
  }
}

/** @param {Entry} entry @returns {{ id: string, name?: string }} */
const participantOf = (entry) => ({ id: entry.participantId, name: ownName() });

/** Connects to the room of a place. @param {Entry} entry */
export function openRoom(entry, participant = participantOf(entry)) {
  const url = new URL(entry.roomUrl, location.href);
  url.search = withAffinity("");
  return new PageRoom(url, { participant, token: () => token(entry) });
}

/**
 * An order and this browser's part in it.
 *
 * @implements {Shop}
 */
export class Session {
  /** @type {Promise<boolean> | undefined} */
  #entering;
  /** @type {Promise<Speech> | undefined} */
  #speech;

  /**
   * @param {Restaurant} restaurant
   * @param {Entry} entry
   */
  constructor(restaurant, entry) {
    this.restaurant = restaurant;
    this.entry = entry;
    region.country = restaurant.country;
    /** Whether the host is placing the order. */
    this.isPlacing = false;
    /** Whether the host has removed this person. */
    this.isOut = false;
    /** Whether somebody was removed, who still has the link. */
    this.hasRemoved = false;
    /** Whether they have come from another page to talk to the voice agent. */
    this.wantsToTalk = false;
    /** Dishes that came too late. @type {string[]} */
    this.missed = [];
    /** For the host, the members of the order's circle who have not come. @type {{ id: string, name: string }[]} */
    this.absent = [];
    /** A circle of the reader's that orders beside their own cart. @type {{ text: string, join: () => void } | undefined} */
    this.familyOrder = undefined;
    this.me = participantOf(entry);
    this.room = openRoom(entry, this.me);
    this.dietaryNote = new DietaryNote(restaurant.tenant, this.room, entry);
    pending(this.whenKnown());
    this.room.on("refused", ({ operation, error }) => {
      // The host's own dialog asks again.
      if (this.isPlacing && operation.type === "finalize") return;
      say(error.code === "order_changed" ? words.hasChanged : whyNot(error));
    });
  }

  get currency() {
    return this.room.order?.currency ?? this.restaurant.menu.currency;
  }

  get mine() {
    return this.room.order?.items.filter(({ addedBy }) => addedBy === this.me.id) ?? [];
  }

  get isHost() {
    return this.room.me?.role === "owner";
  }

  get hasEnded() {
    const { order } = this.room;
    return order !== null && hasEnded(order);
  }

  /** The table's name, if the order is at one. */
  get table() {
    return this.entry.table ?? this.entry.invitation?.table ?? tableOf(this.entry.sessionId);
  }

  /** Whether the order is a round of a sitting, which has the split and the bill. */
  get isRound() {
    const { about, payments, defaultTablesPay } = this.restaurant;
    const usual = payments && payments.kitchenBegins !== "finalized" ? "eachRound" : "atEnd";
    return this.table !== undefined && (about.service?.tablesPay ?? defaultTablesPay ?? usual) === "atEnd";
  }

  /** Whether nobody else takes part or is expected to. Then the page says nothing about groups. */
  get isAlone() {
    const { order } = this.room;
    const { id: me } = this.me;
    if (order?.participants.some(({ id }) => id !== me) || order?.items.some(({ addedBy }) => addedBy !== me)) {
      return false;
    }
    const { circle, circleName } = this.entry;
    return this.hasEnded || !circle && !circleName && !sessionStorage.getItem(this.#invitedKey);
  }

  /** Whether it is a running cart with nobody else in it, also if others are invited. */
  get isOwnCart() {
    const hasOthers = this.room.order?.participants.some(({ id }) => id !== this.me.id);
    return !hasOthers && !this.hasEnded && !this.entry.circle && !this.table;
  }

  /** Whether the cart shows who pays what. */
  get hasSplit() {
    return !this.isAlone && !this.isRound;
  }

  expectOthers() {
    sessionStorage.setItem(this.#invitedKey, "true");
    // Their link must still lead here after the reader has opened another order.
    keep(Object.assign(this.entry, { isSeparate: true }));
  }

  get #invitedKey() {
    return `stonepot:invited:${this.entry.sessionId}`;
  }

  /**
   * Joins, and asks for a name if necessary.
   *
   * @returns {Promise<boolean>} Whether they take part.
   */
  enter() {
    // Ask once, even if somebody taps on two dishes.
    return this.#entering ??= this.#comeIn().finally(() => this.#entering = undefined);
  }

  async #comeIn() {
    const { room } = this;
    if (room.me) return true;
    if (room.status === "refused" || this.isOut) return this.#staysOut();
    const name = this.me.name ?? await (await pending(import("./ask-name.js"))).askName(this.isAlone);
    if (!name) return false;
    this.me.name = ownName(name);
    // The server must first say which order there is and how it is divided.
    await this.whenKnown();
    if (!room.isKnown) return this.#staysOut();
    // An order started here has its room as its circle. Others may be for members and their guests.
    const introducing = room.order && room.order.circleId !== room.name && introduce(this.entry, name);
    const isFirst = !room.order;
    const join = () =>
      room.join({ tenantId: this.restaurant.tenant, circleId: room.order?.circleId ?? room.name, name });
    // The join is not awaited: the next operation follows it in any case.
    if (introducing) {
      this.dietaryNote.waitFor(introducing.then(join));
      await introducing;
    } else join();
    if (isFirst) this.shareByDish();
    return true;
  }

  /** Waits until the room's state is known, or access is refused. */
  whenKnown() {
    const { room } = this;
    return new Promise((/** @type {(value?: void) => void} */ resolve) => {
      const look = () => {
        if (!room.isKnown && room.status !== "refused") return;
        ends.forEach((end) => end());
        resolve();
      };
      const ends = [room.on("change", look), room.on("status", look)];
      look();
    });
  }

  #staysOut() {
    say(this.isOut ? words.takenOut : words.askForLink);
    return false;
  }

  /**
   * Reloads the menu and the restaurant's rules, because they change. Without a network it stays as it is.
   *
   * @returns {Promise<Dish[]>} The dishes before.
   */
  async renewMenu() {
    const { menu, path } = this.restaurant;
    try {
      const response = await pending(fetch(path, { signal: AbortSignal.timeout(3000) }));
      const page = new DOMParser().parseFromString(await pending(response.text()), "text/html");
      const restaurant = JSON.parse(page.getElementById("restaurant")?.textContent ?? "null");
      if (restaurant) {
        this.restaurant.menu = restaurant.menu;
        this.restaurant.payments = restaurant.payments;
        this.restaurant.about = restaurant.about;
      }
    } catch {
      // The room uses the present prices, whatever is shown.
    }
    return menu.dishes;
  }

  /**
   * What the server does with speech. It is asked once, and again after a failure.
   *
   * @returns {Promise<Speech>}
   */
  speech() {
    return this.#speech ??= speech(ofRoom(this.entry)).catch((error) => {
      this.#speech = undefined;
      throw error;
    });
  }

  /** Friends pay for their own items by default. */
  shareByDish() {
    this.room.do("update_split", { splitType: "itemized" });
  }

  /**
   * @param {Dish} dish
   * @param {Choice} choice
   * @returns {Promise<string | boolean>} Whether it is in the cart, or the code of a refusal.
   */
  async add(dish, choice) {
    hush();
    if (!await this.enter()) return false;
    choice = { ...choice, note: this.dietaryNote.takeFrom(choice.note) };
    const answer = await this.room.addItem(itemOf(dish, choice)).then(() => true, ({ code }) => code);
    if (!choice.note || !["invalid_price", "invalid_item", "dish_unavailable"].includes(answer)) return answer;
    await this.renewMenu();
    // If the dish is as it was, the room has found an extra in the note. Nobody pays for what they have not ticked.
    if (!this.restaurant.menu.dishes.some((one) => JSON.stringify(one) === JSON.stringify(dish))) return answer;
    hush();
    const warning = answer === "dish_unavailable" ? words.noteSoldOut : words.noteHasExtra;
    return (await pending(import("./choose-dish.js"))).chooseDish(this, dish, choice, warning);
  }

  /**
   * @param {Item} item
   * @param {number} quantity
   */
  setQuantity(item, quantity) {
    hush();
    if (quantity > 0) {
      this.room.setQuantity(item.id, quantity);
    } else {
      this.room.removeItem(item.id);
      say(words.removed(item.dishName), { label: words.undo, act: () => this.room.do("undo") });
    }
  }

  /** @param {Pick<Item, "addedBy">} item */
  mayChange(item) {
    const { order, me } = this.room;
    return order?.status === "active" && me !== undefined &&
      (item.addedBy === me.id || order.editing === "everyone" || me.role === "owner");
  }
}
