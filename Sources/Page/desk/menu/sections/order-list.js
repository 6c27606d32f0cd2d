import { button, icon, list, make, write } from "../../../shared/dom.js";
import { words } from "../../data/words.js";

/**
 * @import { Child } from "../../../shared/dom.js"
 * @import { Way } from "./moves.js"
 */

/**
 * @typedef {object} Entry
 * @property {string} key
 * @property {string} name
 * @property {string} [detail]
 * @property {boolean} [isFixed] It cannot be ticked.
 */

/** @type {Record<string, Way[]>} */
const keys = { ArrowUp: ["up", "top"], ArrowDown: ["down", "bottom"] };

/** A list whose ticked entries are moved. Its buttons are in a bar, so they stay below the finger. */
export class OrderList {
  /** @type {Set<string>} */
  #ticked = new Set();
  /** @type {Entry[]} */
  #entries = [];
  #rows = make("ul");
  #status = make("p.hint", { role: "status" });
  /** @type {(HTMLButtonElement | HTMLSelectElement)[]} */
  #controls;

  /**
   * @param {(keys: Set<string>, way: Way) => void} move Must call `show`.
   * @param {{ open?: (key: string) => void, more?: (HTMLButtonElement | HTMLSelectElement)[] }} [options] `more` are
   * further controls for what is ticked.
   */
  constructor(move, { open, more = [] } = {}) {
    this.move = move;
    this.open = open;
    /** @param {Way} way @param {Child} content */
    const mover = (way, content) =>
      make(
        `button.way-${way}`,
        { type: "button", "aria-label": words.moves[way], onclick: () => this.#move(way) },
        content,
      );
    const movers = /** @type {const} */ (["top", "up", "down", "bottom"]).map((way) => mover(way, icon("more")));
    this.#controls = [...movers, ...more];
    this.element = make(
      "div.order-list",
      { onkeydown: this.#press },
      this.#rows,
      make(
        "div.move-bar",
        null,
        this.#status,
        make("div", null, ...movers),
        more.length > 0 && make("div", null, ...more),
      ),
    );
  }

  get ticked() {
    return new Set(this.#ticked);
  }

  /** @param {Entry[]} entries */
  show(entries) {
    this.#entries = entries;
    this.#ticked = new Set(
      entries.filter(({ key, isFixed }) => !isFixed && this.#ticked.has(key)).map(({ key }) => key),
    );
    const focused = /** @type {HTMLElement} */ (document.activeElement);
    list(this.#rows, entries, ({ key }) => key, (entry) => this.#row(entry), (row, { key, name, detail, isFixed }) => {
      Object.assign(row.querySelector("input"), { checked: this.#ticked.has(key), disabled: isFixed });
      write(row.querySelector("b"), name);
      write(row.querySelector("small"), detail ?? "");
    });
    // A row that is moved loses the focus.
    if (this.#rows.contains(focused)) focused.focus({ preventScroll: true });
    this.#update();
  }

  /** @param {Entry} entry @returns {any} */
  #row({ key, name }) {
    const box = make("input", {
      type: "checkbox",
      value: key,
      onchange: () => {
        if (box.checked) this.#ticked.add(key);
        else this.#ticked.delete(key);
        this.#update();
      },
    });
    const { open } = this;
    return make(
      "li",
      null,
      make("label", null, box, make("span", null, make("b"), " ", make("small"))),
      open && button([words.editIt, make("span.unseen", null, ` ${name}`)], () => open(key), "quiet"),
    );
  }

  #update() {
    const { size } = this.#ticked;
    const all = this.#entries;
    const first = all.findIndex(({ key }) => this.#ticked.has(key));
    this.element.hidden = all.length === 0;
    for (const control of this.#controls) control.disabled = size === 0;
    const what = size === 1 ? all[first].name : words.ticked(size);
    write(this.#status, size === 0 ? words.tickToMove : words.placeOf(what, first + 1, all.length));
  }

  /** @param {Way} way */
  #move(way) {
    this.move(this.ticked, way);
    const boxes = [...this.#rows.querySelectorAll(":checked")];
    boxes.at(way === "top" || way === "up" ? 0 : -1)?.closest("li").scrollIntoView({ block: "nearest" });
  }

  /** @param {KeyboardEvent} event */
  #press = (event) => {
    const box = event.target;
    if (!event.altKey || !keys[event.key] || !(box instanceof HTMLInputElement)) return;
    event.preventDefault();
    if (!box.checked) this.#ticked = new Set([box.value]);
    this.#move(keys[event.key][Number(event.shiftKey)]);
  };
}
