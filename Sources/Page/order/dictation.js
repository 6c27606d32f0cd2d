/**
 * The menu's field beyond its own search: the server's search, and orders that are said or typed.
 *
 * @module
 */

import { speech } from "../client/dictation.js";
import { addWords, words } from "../shared/all-words.js";
import { countOf, Dictation } from "../shared/dictation/dictation.js";
import { DietaryNote } from "../shared/dietary.js";
import { button } from "../shared/dom.js";
import { ofRoom } from "../shared/entry.js";
import { ofRestaurant, WiderSearch } from "../shared/search.js";
import { hush, say, sheet } from "../shared/sheet.js";
import english from "../words/en/dictation.js";
import { begin, endings } from "./begin.js";

/**
 * @import { Send } from "../client/requests.js"
 * @import { OrderMenu } from "../menu/menu.js"
 * @import { Offer } from "../shared/dictation/dictation.js"
 * @import { Restaurant } from "../shared/restaurant.js"
 * @import { Session } from "../shared/session.js"
 */

/** How long the sheet waits for the room's answers, in milliseconds. Without a network they come much later. */
const patience = 1500;

/** @type {MenuDictation | undefined} */
let only;

/** @param {ConstructorParameters<typeof MenuDictation>} page */
export async function dictationOf(...page) {
  await addWords({ dictation: english });
  return only ??= new MenuDictation(...page);
}

class MenuDictation {
  /** @type {(() => void) | undefined} */
  #close;
  /** Whether the lines are those that the restaurant's page has handed over. */
  #isResuming = false;
  #restaurant;
  #session;
  #running;
  #dictation;

  /**
   * @param {OrderMenu} menu
   * @param {Restaurant} restaurant
   * @param {Session} [session] There is none on the restaurant's page.
   * @param {string} [running] The room of the order to which that page adds.
   */
  constructor(menu, restaurant, session, running) {
    this.#restaurant = restaurant;
    this.#session = session;
    this.#running = running;
    // In open mode people can name a room, of which the server then knows no restaurant.
    const place = session?.entry.at ? session : undefined;
    const send = place ? ofRoom(place.entry) : ofRestaurant(restaurant.tenant);
    this.#dictation = new Dictation({
      send,
      speech: () => place?.speech() ?? speech(send),
      talk: (isTalking) => session?.room.me && session.room.speak(isTalking),
      menu: () => restaurant.menu,
      addDietaryNote: (text) => (session?.dietaryNote ?? new DietaryNote(restaurant.tenant)).add(text),
      add: (offers) => this.#add(offers),
    });
    this.#watch(menu, send);
  }

  async open() {
    if (this.#close) return;
    await sheet(words.sayOrder, (close) => {
      this.#close = close;
      this.#dictation.open(words.sayOrder);
      return [this.#dictation.element];
    });
    this.#close = undefined;
    this.#dictation.close();
  }

  /** @param {ReturnType<Dictation["pack"]>} draft */
  async resume(draft) {
    this.#isResuming = true;
    await this.#dictation.resume(draft);
    this.#isResuming = false;
  }

  /** Several words that are in no dish's text may be an order. @param {OrderMenu} menu @param {Send} send */
  #watch(menu, send) {
    const { field } = menu;
    const dishes = () => this.#restaurant.menu.dishes;
    let shown = "";
    // The menu is not drawn again under a finger for dishes that it shows already.
    const widen = () => {
      const ids = dishes().filter((dish) => wider.ids.has(dish.id) && !menu.hasText(dish)).map(({ id }) => id);
      if (ids.join() !== shown) menu.alsoShow(new Set(ids));
      shown = ids.join();
    };
    const wider = new WiderSearch(send, widen);
    const offer = button("", () => {
      const text = field.value.trim();
      field.value = "";
      field.dispatchEvent(new Event("input"));
      // The sheet gives the focus back to it.
      /** @type {HTMLElement} */ (field.nextElementSibling).focus();
      this.open();
      this.#dictation.read(text);
    }, "main.as-order");
    const look = () => {
      const text = field.value.trim();
      wider.look(text);
      widen();
      offer.hidden = !/\s/.test(text) || dishes().some(menu.hasText);
      offer.textContent = words.readAsOrder(text);
    };
    field.addEventListener("input", look);
    field.addEventListener("keydown", (event) => {
      if (event.key !== "Enter" || event.isComposing || offer.hidden) return;
      // Or the key would press the button that has the focus next.
      event.preventDefault();
      offer.click();
    });
    menu.ways.after(offer);
    look();
  }

  /** @param {Offer[]} offers @returns {Promise<unknown>} */
  async #add(offers) {
    const [dictation, session] = [this.#dictation, this.#session];
    if (!session) return begin(this.#restaurant, { spoken: dictation.pack(offers) }, this.#running);
    if (!await session.enter()) return void this.open();
    // From here on the room's outbox has them, and applies each once.
    dictation.take(offers);
    /** @type {Offer[]} */
    const late = [];
    let added = countOf(offers);
    /** @type {Promise<unknown> | undefined} */
    let renewing;
    const answers = Promise.all(offers.map(async (offer) => {
      const answer = await session.add(offer.dish, offer.choice);
      if (answer === true) return;
      added -= offer.choice.quantity;
      if (endings.has(`${answer}`)) late.push(offer);
      const refusal = /** @type {Record<string, string>} */ (words.refusals)[`${answer}`];
      // The line says it, instead of the room's message.
      if (refusal) hush();
      await (renewing ??= session.renewMenu());
      dictation.giveBack(offer, refusal ?? words.notAdded);
    }));
    const stay = () => {
      dictation.tell(added > 0 ? words.itemsAdded(added) : "");
      this.open();
    };
    const isResuming = this.#isResuming;
    const followed = answers.then(async () => {
      // The running order has ended meanwhile, so they go into the next one.
      if (isResuming && late.length > 0 && await begin(this.#restaurant, { spoken: dictation.pack(late) })) return;
      if (renewing) stay();
    });
    await Promise.race([followed, new Promise((resolve) => setTimeout(resolve, patience))]);
    if (renewing) return;
    if (!dictation.isSettled) return stay();
    this.#close?.();
    say([words.itemsAdded(added), ...dictation.takeUnclear()].join(" "));
  }
}
