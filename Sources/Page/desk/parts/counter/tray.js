import { speech } from "../../../client/dictation.js";
import { sum } from "../../../client/money.js";
import { askChoice, chooseAgain, missingChoices } from "../../../shared/choose-dish.js";
import { Dictation } from "../../../shared/dictation/dictation.js";
import { folded, itemOf, price } from "../../../shared/dishes.js";
import { button, icon, list, make, stepper, write } from "../../../shared/dom.js";
import { say, sheet } from "../../../shared/sheet.js";
import { money, names, wishes } from "../../../shared/text.js";
import { ask } from "../../data/api.js";
import { words } from "../../data/words.js";
import { dishList, quickChoice } from "../pick-dish.js";

/**
 * @import { Line } from "../../../client/placed.js"
 * @import { Choice, Dish } from "../../../shared/dishes.js"
 * @import { Menu } from "../pick-dish.js"
 */

/** @typedef {{ key: string, dish: Dish, choice: Choice }} Entry */

/** The dishes of an order that staff take. */
export class Tray {
  /** @type {Entry[]} */
  #entries = [];
  #count = 0;
  #rows = make("ul.tray");
  #gone = make("p.warning", { role: "status" });
  #sum = make("p.hint", { role: "status" });
  #add = button([icon("plus"), words.addDishes], () => this.#pick());
  dictation = new Dictation({
    send: ask,
    speech: () => speech(ask),
    menu: () => this.menu,
    add: (offers) => {
      this.dictation.take(offers);
      for (const { dish, choice } of offers) this.#put(dish, choice);
      this.#add.focus();
    },
  });
  #spoken = make("div.spoken-order", null, make("b", null, words.sayCallersOrder), this.dictation.element);
  element = make("section", null, this.#rows, this.#gone, this.#sum, this.#add, this.#spoken);

  /** @param {Menu} menu */
  constructor(menu) {
    this.menu = menu;
    this.#update();
  }

  get items() {
    return this.#entries.map(({ dish, choice }) => {
      const { dishName, quantity, size, options, customization } = itemOf(dish, choice);
      return { dishName, quantity, size, options, customization };
    });
  }

  /** Adds an earlier order's dishes, and names those that cannot be had now. @param {Line[]} lines */
  repeat(lines) {
    const gone = [];
    for (const line of lines) {
      const dish = this.menu.dishes.find(({ name }) => folded(name) === folded(line.dishName));
      const choice = dish?.available && chooseAgain(dish, line);
      const missing = choice ? missingChoices(line, choice) : [];
      if (choice && missing.length === 0) this.#put(dish, choice);
      else gone.push(choice ? `${line.dishName} (${missing.join(", ")})` : line.dishName);
    }
    write(this.#gone, gone.length > 0 ? words.gone(names(gone)) : "");
    this.#add.focus();
  }

  #pick() {
    sheet(words.addDishes, (close) => [
      dishList(this.menu, async (dish) => {
        const choice = await quickChoice(this.menu, dish, { quantity: 1, options: [] });
        if (choice) say(`${this.#put(dish, choice)} × ${dish.name}`);
      }),
      make("div.end", null, button(words.dishesDone, () => close(), "main")),
    ]);
  }

  /** @param {Dish} dish @param {Choice} choice @returns {number} How many of them there are now. */
  #put(dish, choice) {
    const same = this.#entries.find((entry) => entry.dish === dish && described(entry.choice) === described(choice));
    const quantity = Math.min(99, (same?.choice.quantity ?? 0) + choice.quantity);
    if (same) this.#change(same.key, () => ({ ...choice, quantity }));
    else this.#entries.push({ key: `${this.#count++}`, dish, choice });
    this.#update();
    return quantity;
  }

  /** @param {string} key @param {(choice: Choice) => Choice} change */
  #change(key, change) {
    const before = this.#entries.length;
    this.#entries = this.#entries.map((entry) => entry.key === key ? { ...entry, choice: change(entry.choice) } : entry)
      .filter(({ choice }) => choice.quantity > 0);
    if (this.#entries.length < before) this.#add.focus();
    this.#update();
  }

  /** @param {Entry} entry */
  #row({ key, dish }) {
    const edit = async () => {
      const choice = await askChoice(this.menu, dish, this.#entries.find((entry) => entry.key === key)?.choice);
      if (choice) this.#change(key, () => choice);
    };
    return make(
      "li",
      null,
      button([make("b", null, dish.name), make("small")], edit),
      stepper(
        { fewer: `${words.fewer}: ${dish.name}`, more: `${words.oneMore}: ${dish.name}` },
        (step) => this.#change(key, (choice) => ({ ...choice, quantity: Math.min(99, choice.quantity + step) })),
      ),
    );
  }

  #update() {
    const { currency } = this.menu;
    /** @param {Entry} entry */
    const cost = ({ dish, choice }) => sum(Array(choice.quantity).fill(price(dish, choice)), currency);
    list(this.#rows, this.#entries, ({ key }) => key, (entry) => this.#row(entry), (row, entry) => {
      const details = [money(cost(entry), currency), described(entry.choice) || words.addNote];
      write(row.querySelector("small"), details.join(" · "));
      write(row.querySelector("output"), `${entry.choice.quantity}`);
    });
    const isEmpty = this.#entries.length === 0;
    this.#rows.hidden = isEmpty;
    write(this.#sum, isEmpty ? "" : words.dishesComeTo(money(sum(this.#entries.map(cost), currency), currency)));
  }
}

/** @param {Choice} choice */
const described = ({ size, options, note }) => wishes({ size, options, customization: note });
