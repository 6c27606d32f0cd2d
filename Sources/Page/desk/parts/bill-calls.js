import { list, make } from "../../shared/dom.js";
import { clock, money } from "../../shared/text.js";
import { words } from "../data/words.js";
import { refill } from "./refill.js";

/**
 * @import { Sitting } from "../../client/sitting.js"
 * @import { Sittings } from "../data/sittings.js"
 */

/** How long a table's request rings, in milliseconds. It stays in sight until the table is free. */
const ringing = 10_000;

/** The tables that have asked for the bill, above every view. */
export class BillCalls {
  #calls = make("ul");
  element = make("section.bill-calls", { "aria-label": words.sitting.calls, "aria-live": "polite" }, this.#calls);
  isRinging = false;
  /** @type {Set<string>} */
  #heard = new Set();
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  #timer;

  /** @param {Sittings} sittings @param {() => void} changed Called when the ringing begins or ends. */
  constructor(sittings, changed) {
    this.element.hidden = true;
    /** @param {boolean} isRinging */
    const ring = (isRinging) => {
      clearTimeout(this.#timer);
      if (isRinging) this.#timer = setTimeout(() => ring(false), ringing);
      this.isRinging = isRinging;
      changed();
    };
    this.element.onclick = () => ring(false);
    sittings.listen(() => {
      const { calling } = sittings;
      const keys = calling.map(({ id, billRequestedAt }) => `${id} ${billRequestedAt}`);
      if (keys.some((key) => !this.#heard.has(key))) ring(true);
      else if (keys.length === 0) ring(false);
      this.#heard = new Set(keys);
      this.element.hidden = calling.length === 0;
      list(this.#calls, calling, ({ id }) => id, row, fill);
    });
  }
}

/** @param {Sitting} sitting */
const row = ({ id }) => make("li", null, make("a", { href: `#tables/${id}` }));

/** @param {HTMLElement} row @param {Sitting} sitting */
const fill = (row, { table, total, owed = total, currency = "", billRequestedAt = 0 }) =>
  refill(/** @type {HTMLElement} */ (row.firstElementChild), [
    make("b", null, words.atTable(table)),
    make("span", null, words.sitting.billPlease),
    make("span", null, money(owed, currency)),
    make("time", null, clock(billRequestedAt)),
  ]);
