import { understand } from "../../client/dictation.js";
import { sum } from "../../client/money.js";
import { words } from "../all-words.js";
import { askChoice, chooseAgain, missingChoices, openGroup } from "../choose-dish.js";
import { dishStepper, price } from "../dishes.js";
import { button, icon, list, make, write } from "../dom.js";
import { money, wishes } from "../text.js";
import { SpokenField } from "./field.js";
import { removeFromNote } from "./notes.js";

/**
 * @import { ProposedLine, Unclear } from "../../client/dictation.js"
 * @import { Choice, Dish } from "../dishes.js"
 * @import { Surroundings } from "./field.js"
 */

/**
 * Where the lines go.
 *
 * @typedef {object} Cart
 * @property {() => { currency: string, dishes: Dish[] }} menu
 * @property {(confirmed: Offer[]) => unknown} add Calls `take` for those that it adds. Others stay proposed.
 * @property {(text: string) => boolean} [addDietaryNote] For an allergy that comes without a dish. Returns whether it is kept.
 */

/** A line as it is shown. @typedef {{ key: string, line: ProposedLine, dish: Dish, choice: Choice }} Offer */

/** All that is not in a cart yet. @typedef {{ lines: ProposedLine[], unclear: Unclear[], text: string }} Draft */

/** The largest quantity that a stepper reaches. */
const most = 99;

/** An order that is said or typed: its field, the lines that it proposes, and what is unclear. Its page adds its texts. */
export class Dictation {
  /** @type {Map<string, { line: ProposedLine, refusal?: string }>} */
  #lines = new Map();
  /** @type {Map<string, Unclear>} */
  #unclear = new Map();
  /** The lines that can be added, with the prices that are shown. @type {Offer[]} */
  #offers = [];
  #count = 0;
  #isAdding = false;
  #rows = make("ul.proposed", { tabIndex: -1 });
  #questions = make("ul.unclear", { "aria-live": "polite" });
  #news = make("p.unseen", { role: "status" });
  #added = make("p", { role: "status" });
  #add = button("", () => this.#confirm(this.#offers), "main");
  #end = make("div.end", null, this.#add);
  #cart;
  #field;

  /** @param {Cart & Surroundings} cart */
  constructor(cart) {
    this.#rows.ariaLabel = words.proposedItems;
    this.#cart = cart;
    this.#field = new SpokenField(cart, (text) => this.#understand(text), () => this.#drawButton());
    const parts = [this.#field.element, this.#added, this.#rows, this.#questions, this.#news, this.#end];
    /** @type {HTMLElement} */
    this.element = make("div.dictation", null, parts);
  }

  /** Whether nothing waits for a decision. Words for which there is no choice do not. */
  get isSettled() {
    const isAsking = [...this.#unclear.values()].some(({ choices }) => choices.length > 0);
    return this.#lines.size === 0 && !isAsking && !this.#field.text && !this.#field.isBusy;
  }

  /** Must be called whenever the element is shown. @param {string} label The field's. */
  open(label) {
    const some = this.#cart.menu().dishes.filter(({ available }) => available);
    this.#field.open(label, some.length > 0 ? words.orderExample(some[0].name, some.slice(1).at(-1)?.name) : "");
    this.#draw();
  }

  /** Must be called when the element is not shown any more. What is proposed stays. */
  close() {
    this.#field.close();
    this.tell("");
  }

  /** Says what has become of lines that are no longer shown. @param {string} text */
  tell(text) {
    write(this.#added, text);
  }

  /** Takes text that was typed elsewhere. @param {string} text */
  read(text) {
    this.#field.append(text);
    return this.#field.submit();
  }

  /** Removes lines that are on their way into the cart, so that none is added twice. @param {Offer[]} offers */
  take(offers) {
    for (const { key } of offers) this.#lines.delete(key);
  }

  /** Proposes a line again that the cart has refused. @param {Offer} offer @param {string} refusal */
  giveBack({ key, line }, refusal) {
    this.#lines.set(key, { line, refusal });
    this.#draw();
  }

  /** Removes what is unclear. @returns {string[]} A sentence for each. */
  takeUnclear() {
    const sentences = [...this.#unclear.values()].map(sentence);
    this.#unclear.clear();
    return sentences;
  }

  /** For another page. @param {Offer[]} confirmed @returns {Draft & { confirmed: ProposedLine[] }} */
  pack(confirmed) {
    const others = [...this.#lines].filter(([key]) => !confirmed.some((offer) => offer.key === key));
    return {
      confirmed: confirmed.map(({ line }) => line),
      lines: others.map(([, { line }]) => line),
      unclear: [...this.#unclear.values()],
      text: this.#field.text,
    };
  }

  /** Goes on where another page has stopped: adds what was confirmed there. @param {ReturnType<Dictation["pack"]>} draft */
  resume({ confirmed, lines, unclear, text }) {
    this.#field.append(text);
    this.#propose([...confirmed, ...lines], unclear);
    return this.#confirm(this.#offers.filter(({ line }) => confirmed.includes(line)));
  }

  /** @param {string} text @returns {Promise<string | undefined>} Why the text must be changed. */
  async #understand(text) {
    const { lines, unclear, dietaryNote } = await understand(this.#cart.send, text);
    // With a line, the guest confirms it when they add that.
    const isNoted = lines.length === 0 && dietaryNote && this.#cart.addDietaryNote?.(dietaryNote);
    if (isNoted) {
      this.tell(words.dietaryNoteIs(dietaryNote));
      return void this.#propose(
        [],
        unclear.filter((one) =>
          one.choices.length > 0 || !one.text.includes(dietaryNote) && !dietaryNote.includes(one.text)
        ),
      );
    }
    if (lines.length === 0 && unclear.every(({ choices }) => choices.length === 0)) {
      const isUnknown = unclear.every(({ reason }) => reason === "unknown");
      return isUnknown ? words.nothingUnderstood : unclear.map(sentence).join(" · ");
    }
    this.tell("");
    this.#propose(lines, unclear);
    // At the desk the lines may be below the form's own button.
    this.#end.scrollIntoView({ block: "nearest" });
    write(this.#news, lines.map(described).join(", "));
  }

  /** @param {ProposedLine[]} lines @param {Unclear[]} [unclear] */
  #propose(lines, unclear = []) {
    for (const line of lines) this.#lines.set(`${this.#count++}`, { line });
    for (const one of unclear) this.#unclear.set(`${this.#count++}`, one);
    this.#draw();
  }

  /** @param {Offer[]} offers */
  async #confirm(offers) {
    if (this.#isAdding || this.#field.isBusy) return;
    this.#isAdding = true;
    this.#drawButton();
    try {
      await this.#cart.add(offers);
    } finally {
      this.#isAdding = false;
      this.#draw();
    }
  }

  /** @param {string} key @param {Partial<ProposedLine>} change */
  #change(key, change) {
    const before = this.#lines.get(key)?.line;
    if (!before || this.#isAdding) return;
    const line = { ...before, ...change };
    if (line.quantity > 0) this.#lines.set(key, { line });
    else this.#lines.delete(key);
    this.#draw();
  }

  /** A line by the menu of this page, which may differ from the server's. @param {ProposedLine} line */
  #onMenu(line) {
    const dish = this.#cart.menu().dishes.find(({ id }) => id === line.dishId);
    if (!dish?.available) return { problem: words.gone(line.dishName) };
    const choice = chooseAgain(dish, line);
    return {
      dish,
      choice,
      problem: missingChoices(line, choice).length === 0 && !openGroup(dish, choice) ? undefined : words.choicesChanged,
    };
  }

  /** @param {string} key */
  async #edit(key) {
    const line = this.#lines.get(key)?.line;
    const { dish, choice } = line ? this.#onMenu(line) : {};
    const chosen = dish && await askChoice(this.#cart.menu(), dish, choice, { label: words.saveDetails });
    if (!chosen) return;
    const { quantity, size, options, note } = chosen;
    this.#change(key, { quantity, size, options, customization: note });
  }

  /** @param {string} key @param {string} name */
  #row(key, name) {
    /** @param {1 | -1} step */
    const turn = (step) => {
      const quantity = this.#lines.get(key)?.line.quantity ?? 0;
      if (step < 0 || quantity < most) this.#change(key, { quantity: quantity + step });
    };
    const text = button([make("b", null, name), make("small")], () => this.#edit(key));
    text.title = words.changeProposed(name);
    return make("li", null, text, dishStepper(name, turn), make("p.warning", { role: "alert" }));
  }

  /** Takes a question's words out of the notes of the other dishes. @param {string} note */
  #removeNote(note) {
    const waiting = [...this.#lines.values()].map(({ line }) => line);
    for (const line of [...waiting, ...[...this.#unclear.values()].flatMap(({ choices }) => choices)]) {
      line.customization = removeFromNote(line.customization, note);
    }
  }

  /** Dismissing it leaves its words in the notes. @param {string} key @param {Unclear} unclear */
  #question(key, unclear) {
    const { text, choices, note, reason } = unclear;
    /** @param {ProposedLine[]} lines */
    const answer = (...lines) => {
      if (!this.#unclear.delete(key)) return;
      if (note) this.#removeNote(note);
      this.#propose(lines);
    };
    const correct = () => {
      this.#field.append(text);
      this.#field.focus();
      answer();
    };
    const dismiss = button(icon("cross"), () => this.#unclear.delete(key) && this.#draw(), "round");
    dismiss.ariaLabel = words.leaveOut(text);
    const ways = choices.map((line) => button("", () => answer(line)));
    if (choices.length === 0 || reason === "uncertain") ways.push(button(words.correctWords, correct));
    return make("li.warning", null, make("p", null, sentence(unclear)), dismiss, make("div.ways", null, ways));
  }

  #draw() {
    const hadFocus = this.element.contains(document.activeElement);
    const { currency } = this.#cart.menu();
    const lines = [...this.#lines].map(([key, entry]) => ({ key, ...entry, ...this.#onMenu(entry.line) }));
    this.#offers = lines.flatMap(({ key, line, dish, choice, problem }) =>
      dish && !problem ? [{ key, line, dish, choice }] : []
    );
    list(this.#rows, lines, ({ key }) => key, ({ key, line }) => this.#row(key, line.dishName), (row, entry) => {
      const { line, dish, choice, problem, refusal } = entry;
      const cost = times(line.quantity, dish && !problem ? price(dish, choice) : line.price, currency);
      write(row.querySelector("small"), [wishes(line), money(cost, currency)].filter(Boolean).join(" · "));
      write(row.querySelector("output"), `${line.quantity}`);
      write(row.lastChild, problem ?? refusal ?? "");
    });
    list(
      this.#questions,
      [...this.#unclear],
      ([key]) => key,
      ([key, one]) => this.#question(key, one),
      (row, entry) => {
        // Their notes change with the answers to other questions.
        entry[1].choices.forEach((line, place) => {
          const cost = money(times(line.quantity, line.price, currency), currency);
          write(row.querySelectorAll(".ways button")[place], `${described(line)} · ${cost}`);
        });
      },
    );
    const costs = this.#offers.map(({ dish, choice }) => times(choice.quantity, price(dish, choice), currency));
    write(this.#add, words.addItemsFor(countOf(this.#offers), money(sum(costs, currency), currency)));
    this.#end.hidden = this.#offers.length === 0;
    this.#drawButton();
    // The button that was tapped is gone. The field would bring up a phone's keyboard.
    if (hadFocus && !this.element.contains(document.activeElement)) this.#rows.focus();
  }

  /** Nothing is added while more lines may come, which nobody would have seen. */
  #drawButton() {
    this.#add.ariaDisabled = `${this.#isAdding || this.#field.isBusy}`;
  }
}

/** @param {Offer[]} offers */
export const countOf = (offers) => offers.reduce((count, { choice }) => count + choice.quantity, 0);

/** @param {number} quantity @param {number} amount @param {string} currency */
const times = (quantity, amount, currency) => sum(Array(quantity).fill(amount), currency);

/** @param {ProposedLine} line */
const described = (line) => [`${line.quantity} × ${line.dishName}`, wishes(line)].filter(Boolean).join(" · ");

/** A newer server may have other reasons. @param {Unclear} unclear */
const sentence = ({ reason, text }) => (words.unclearWords[reason] ?? words.unclearWords.unknown)(text);
