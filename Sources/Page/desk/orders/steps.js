import { reason, Refused, Unanswered } from "../../shared/http.js";
import { attempt, say } from "../../shared/sheet.js";
import { clock } from "../../shared/text.js";
import { nameOf } from "../data/orders.js";
import { estimateOf, movedEstimate } from "../data/schedule.js";
import { words } from "../data/words.js";

/**
 * @import { Status } from "../../client/placed.js"
 * @import { Orders, PlacedOrder } from "../data/orders.js"
 * @import { Pace } from "../data/schedule.js"
 */

/** What staff do with orders, and what they are told about it. */
export class Steps {
  /** Steps that were tapped and have not taken effect, by order. @type {Map<string, { from: Status, text?: string }>} */
  #taps = new Map();
  #orders;
  #changed;

  /** @param {Orders} orders @param {() => void} changed */
  constructor(orders, changed) {
    this.#orders = orders;
    this.#changed = changed;
  }

  /**
   * It marks the card until its order moves. Cooks look away after a tap, and would miss a message that goes by itself.
   *
   * @param {PlacedOrder} order
   */
  tapOn({ id, status }) {
    if (this.#taps.get(id)?.from !== status) this.#taps.delete(id);
    return this.#taps.get(id);
  }

  /**
   * @param {PlacedOrder} order
   * @param {Status} status
   * @param {{ takeBack?: boolean, reason?: string }} [more]
   * @returns {Promise<PlacedOrder | void>} The order, if it has moved.
   */
  async move(order, status, more = {}) {
    const { id, status: from } = order;
    // A second tap would be taken for somebody else's change.
    if (this.#taps.has(id) && !this.#taps.get(id)?.text) return;
    this.#taps.set(id, { from });
    this.#changed();
    try {
      const moved = await this.#orders.move(order, status, more);
      this.#taps.delete(id);
      if (!moved) return say(words.changedElsewhere(nameOf(order)));
      const undo = { label: words.undo, act: () => this.move(moved, from, { takeBack: true }) };
      say(words.moved(nameOf(order), words[`status_${status}`]), more.takeBack ? undefined : undo);
      return moved;
    } catch (error) {
      if (error instanceof Refused && error.code === "forbidden") {
        this.#taps.delete(id);
        return say(words.tillCancels);
      }
      const isUnsent = error instanceof Unanswered && !error.isLate;
      this.#taps.set(id, { from, text: error instanceof Refused ? words.refusedDish : words.tapLost });
      return say(isUnsent ? words.nothingChanged : reason(error));
    } finally {
      this.#changed();
    }
  }

  /** @param {PlacedOrder} order @param {number} index @param {boolean} isDone */
  tick(order, index, isDone) {
    return attempt(async () => {
      if (!await this.#orders.tick(order, index, isDone)) say(words.changedElsewhere(nameOf(order)));
    });
  }

  /** Moves the time that guests see. @param {PlacedOrder} order @param {number} minutes @param {Pace} pace */
  delay(order, minutes, pace) {
    return attempt(async () => {
      let before = 0;
      const moved = await this.#orders.estimate(order, (present) => {
        before = estimateOf(present, pace);
        return movedEstimate(present, minutes, pace, Date.now());
      });
      const undo = { label: words.undo, act: () => attempt(() => this.#orders.estimate(order, () => before)) };
      say(words.guestsExpect(nameOf(order), clock(estimateOf(moved, pace))), before > Date.now() ? undo : undefined);
    });
  }
}
