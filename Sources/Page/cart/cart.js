import { onlookers } from "../client/bill.js";
import { bill, shares, toMajor, toMinor } from "../client/stonepot.js";
import { face, ownFirst, talkers } from "../people/people.js";
import { dietMark, dishStepper } from "../shared/dishes.js";
import { button, icon, list, make, write } from "../shared/dom.js";
import { byRate, linesOf } from "../shared/lines.js";
import { loaded } from "../shared/sheet.js";
import { money, names, wishes, words } from "../shared/text.js";
import { unavailable } from "./unavailable.js";

/**
 * @import { Item, Order } from "../client/stonepot.d.ts"
 * @import { Line } from "../shared/lines.js"
 * @import { Session } from "../shared/session.js"
 * @import { Unavailable } from "./unavailable.js"
 */

/**
 * One person's items.
 *
 * @typedef {object} Plate
 * @property {string} id
 * @property {string} name
 * @property {boolean} isMine
 * @property {Item[]} items
 */

/** The cart by person with its charges, and the reader's share with how it is calculated. */
export class OrderCart extends HTMLElement {
  /** @type {Session | undefined} */
  #session;
  #empty = make("p.nothing", null, words.emptyCart);
  /** Beside the title, where it moves nothing. */
  #talkers = make("p.talkers", { hidden: true }, icon("microphone"), make("span"));
  #plates = make("div.plates");
  #onlookers = make("p.hint");
  #share = make(
    "section.share",
    { "aria-label": words.yourShare },
    make("h3", null, words.yourShare, make("output")),
    make("dl"),
    this.#onlookers,
  );
  #divide = button(
    words.split,
    async () => (await import("../split/split.js")).divide(/** @type {Session} */ (this.#session)),
    "quiet",
  );
  #updateDietaryNote = () => {};
  #short = make("p.warning");
  #costs = make("div.costs");
  #paying = make("p.hint", null, words.payHere);
  /** @type {Map<string, Plate>} */
  #known = new Map();

  /** @param {Session} session */
  open(session) {
    this.#session = session;
    const dietary = session.dietaryNote.button();
    this.#updateDietaryNote = dietary.update;
    this.append(
      make(
        "header",
        null,
        make("h2", null, words.cart),
        this.#talkers,
        make("button.round.closing", {
          type: "button",
          "aria-label": words.close,
          onclick: () => this.dispatchEvent(new Event("close")),
        }, icon("cross")),
      ),
      this.#empty,
      this.#plates,
      dietary.element,
      this.#short,
      this.#costs,
      this.#share,
      this.#paying,
      this.#divide,
    );
  }

  /** The reader's share as text; undefined if they owe nothing yet, or the cart has no split. */
  get share() {
    return this.#share.hidden ? undefined : this.#share.querySelector("output")?.textContent;
  }

  update() {
    const session = /** @type {Session} */ (this.#session);
    const { order } = session.room;
    const isEmpty = !order?.items.length;
    const hadFocus = this.contains(document.activeElement);
    const talking = talkers(session).map(({ name }) => name);
    this.#talkers.hidden = talking.length === 0;
    if (talking.length > 0) write(this.#talkers.lastChild, words.areTalking(names(talking), talking.length));
    this.#updateDietaryNote();
    this.#empty.hidden = !isEmpty;
    this.#costs.hidden = isEmpty;
    this.#share.hidden = isEmpty || !session.hasSplit;
    this.#paying.hidden = isEmpty || !session.restaurant.payments || session.isRound;
    write(this.#short, order ? shortfall(order) : "");
    this.#divide.hidden = this.#share.hidden || order?.status !== "active" || !session.room.me;
    const plates = order ? this.#arrange(order) : [];
    list(
      this.#plates,
      plates,
      ({ id }) => id,
      () => this.#plate(),
      (row, plate) => this.#fill(row, plate),
    );
    for (const [index, { id }] of plates.entries()) {
      this.#plates.children[index].classList.toggle("fixed", !session.mayChange({ addedBy: id }));
    }
    this.#mark(session, plates);
    // The row with the focus has been removed.
    if (hadFocus && !this.contains(document.activeElement)) {
      /** @type {HTMLElement | null} */ (this.querySelector(".stepper button"))?.focus({ preventScroll: true });
    }
    if (!order || isEmpty) return;
    showCosts(this.#costs, order, session);
    if (session.hasSplit) this.#explain(order);
  }

  /**
   * Marks what cannot be ordered any more, and offers to change or remove it.
   *
   * @param {Session} session
   * @param {Plate[]} plates
   */
  #mark(session, plates) {
    const gone = new Map(unavailable(session).map((one) => [one.item.id, one]));
    if (gone.size === 0 && !this.#plates.querySelector(".lacking")) return;
    for (const [index, { items }] of plates.entries()) {
      const lines = this.#plates.children[index].querySelectorAll("li.item");
      for (const [place, { id }] of items.entries()) {
        const one = gone.get(id);
        const shown = /** @type {HTMLElement | null} */ (lines[place].querySelector(".lacking"));
        if (shown?.dataset.name === one?.name) continue;
        shown?.remove();
        lines[place].classList.toggle("unavailable", one !== undefined);
        if (one) lines[place].append(lack(session, one));
      }
    }
  }

  /**
   * One plate for each person with items, the reader's first. Unchanged plates are the same objects.
   *
   * @param {Order} order
   * @returns {Plate[]}
   */
  #arrange(order) {
    const me = /** @type {Session} */ (this.#session).me.id;
    const items = Map.groupBy(order.items, ({ addedBy }) => addedBy);
    const ids = ownFirst([...items.keys()], (id) => id === me);
    const plates = ids.map((id) => {
      const own = /** @type {Item[]} */ (items.get(id));
      const name = order.participants.find((person) => person.id === id)?.name ?? own[0].addedByName;
      const known = this.#known.get(id);
      const isSame = known?.name === name && known.items.length === own.length &&
        known.items.every((item, index) => item === own[index]);
      return isSame ? known : { id, name, isMine: id === me, items: own };
    });
    this.#known = new Map(plates.map((plate) => [plate.id, plate]));
    return plates;
  }

  #plate() {
    return make("section.plate", null, make("header", null, make("h3"), make("span.sum")), make("ul"));
  }

  /**
   * @param {HTMLElement} row
   * @param {Plate} plate
   */
  #fill(row, plate) {
    const session = /** @type {Session} */ (this.#session);
    const [heading, sum] = /** @type {HTMLElement} */ (row.firstElementChild).children;
    const name = plate.isMine ? words.you : plate.name;
    if (heading.lastElementChild?.textContent !== name) heading.replaceChildren(face(plate), make("span", null, name));
    const units = plate.items.reduce((sum, { itemTotal }) => sum + Math.round(itemTotal * 1000), 0);
    write(sum, money(units / 1000, session.currency));
    list(
      /** @type {Element} */ (row.lastElementChild),
      plate.items,
      ({ id }) => id,
      (item) => this.#line(item),
      (line, item) => {
        const [mark, text, count, price] = line.children;
        const details = wishes(item);
        if (!mark.firstElementChild) {
          // Only the menu knows whether `non-veg` was said of a dish.
          const dish = session.restaurant.menu.dishes.find(({ name }) => name === item.dishName);
          const type = item.dishType;
          mark.append(dietMark(dish?.type === type ? dish : { type, unmarked: type !== "veg" && !dish }));
        }
        write(text.children[0], item.dishName);
        write(text.children[1], details);
        write(count.children[1], `${item.quantity}`);
        write(price, money(item.itemTotal, session.currency));
        line.classList.toggle("pending", item.isPending === true);
      },
    );
  }

  /** @param {Item} item */
  #line({ id, dishName }) {
    const session = /** @type {Session} */ (this.#session);
    /** @param {number} step */
    const turn = (step) => {
      const item = session.room.order?.items.find((item) => item.id === id);
      if (item) session.setQuantity(item, item.quantity + step);
    };
    return make(
      "li.item",
      null,
      make("span"),
      make("span.text", null, make("span"), make("small")),
      dishStepper(dishName, turn),
      make("span.price"),
    );
  }

  /** @param {Order} order */
  #explain(order) {
    const share = shares(order).find(({ participantId }) =>
      participantId === /** @type {Session} */ (this.#session).me.id
    );
    this.#share.hidden = !share;
    if (!share) return;
    const excluded = onlookers(order);
    const isExcluded = excluded.some(({ id }) => id === share.participantId);
    this.#onlookers.hidden = excluded.length === 0;
    write(this.#onlookers, isExcluded ? words.youLookOn : words.paysNothing(names(excluded.map(({ name }) => name))));
    write(/** @type {Element} */ (this.#share.querySelector("output")), inMoney(share.amount, order));
    const lines = share.lines.flatMap((line) => {
      const name = order.participants.find(({ id }) => id === line.with)?.name ?? "";
      const word = words[line.kind];
      const whole = { key: `${line.kind} ${line.with}`, text: typeof word === "string" ? word : word(name), ...line };
      return line.kind === "tax" ? byRate(order, line.amount) : [whole];
    });
    showLines(/** @type {Element} */ (this.#share.querySelector("dl")), lines, order);
  }
}

customElements.define("order-cart", OrderCart);

/** @param {number} units @param {Order} order */
const inMoney = (units, { currency }) => money(toMajor(units, currency), currency);

/** @param {Element} place @param {Line[]} lines @param {Order} order */
const showLines = (place, lines, order) =>
  list(place, lines, ({ key }) => key, () => make("div", null, make("dt"), make("dd")), (row, { text, amount }) => {
    write(row.children[0], text);
    write(row.children[1], inMoney(amount, order));
  });

/**
 * Shows an order's total, and above it each charge.
 *
 * @param {Element} place Empty at first.
 * @param {Order} order
 * @param {Session} session
 */
export function showCosts(place, order, { restaurant }) {
  if (!place.firstChild) place.append(make("dl"), make("p.total", null, make("span"), make("output")));
  const [lines, total] = place.children;
  const costs = bill(order);
  const charges = linesOf(order, order.items, costs, costs.total);
  const items = { key: "items", text: words.itemTotal, amount: costs.items };
  showLines(lines, charges.length > 0 ? [items, ...charges] : [], order);
  write(total.children[0], restaurant.menu.includedTaxes ? words.totalWithTaxes : words.total);
  write(total.children[1], money(order.total, order.currency));
}

/** What the dishes lack to a delivery's minimum; empty if nothing. @param {Order} order */
export function shortfall(order) {
  const minimum = toMinor(order.fulfilment?.minimum ?? 0, order.currency);
  const lack = minimum && minimum - bill(order).items;
  return lack > 0 ? words.belowMinimum(inMoney(lack, order), inMoney(minimum, order)) : "";
}

/**
 * @param {Session} session
 * @param {Unavailable} what
 */
function lack(session, { item: { id, addedBy }, name, rest }) {
  const remove = () => session.room.removeItem(id);
  const change = async () => {
    const file = await loaded(import("../shared/choose-dish.js"));
    const item = session.room.order?.items.find((item) => item.id === id);
    const dish = session.restaurant.menu.dishes.find(({ id }) => id === rest?.dish.id);
    if (file && item && dish && await file.chooseDish(session, dish, file.chooseAgain(dish, item))) remove();
  };
  return make(
    "p.lacking",
    { "data-name": name },
    make("strong", null, rest ? words.partSoldOut(rest.part) : words.soldOut),
    rest && addedBy === session.me.id && button(words.changeDish, change),
    make("button", { type: "button", "aria-label": `${words.remove}: ${name}`, onclick: remove }, words.remove),
  );
}

/**
 * A dish in a list of ordered dishes.
 *
 * @param {Pick<Item, "quantity" | "dishName">} item
 * @param {string} details
 * @param {string} cost
 */
export const dishLine = ({ quantity, dishName }, details, cost) =>
  make(
    "li",
    null,
    make("span", null, `${quantity} × ${dishName}`, details && make("small", null, details)),
    make("span", null, cost),
  );
