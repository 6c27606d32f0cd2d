import { pauseOrders, resumeOrders } from "../../client/fulfilment.js";
import { button, make, write } from "../../shared/dom.js";
import { attempt } from "../../shared/sheet.js";
import { ask, may } from "../data/api.js";
import { when } from "../data/bill-facts.js";
import { minute } from "../data/schedule.js";
import { words } from "../data/words.js";

/** @import { Member } from "../data/api.js" */

/** For how many minutes a tap pauses orders. */
const step = 20;

/** The longest pause that the server takes, in minutes. */
const longest = 1440;

/** Stops online orders for a while. The kitchen only sees until when. */
export class Pause {
  element = make("div.pause");
  #until = 0;
  #text = make("p", { role: "status" });
  #longer;
  #toggle;

  /** @param {Member} member @param {(settings: any) => void} changed Gets the restaurant's new settings. */
  constructor(member, changed) {
    const pause = () =>
      attempt(async () => changed(await pauseOrders(ask, Math.min(longest, this.#minutesLeft + step))));
    const resume = () => attempt(async () => changed(await resumeOrders(ask)));
    this.#longer = button(words.moreMinutes(step), pause);
    // The second half of a double tap would undo the first.
    this.#toggle = button("", (/** @type {MouseEvent} */ { detail }) => {
      if (detail <= 1) (this.element.classList.contains("paused") ? resume : pause)();
    });
    this.element.append(this.#text, ...may(member, "till") ? [this.#longer, this.#toggle] : []);
  }

  get #minutesLeft() {
    return Math.max(0, Math.round((this.#until - Date.now()) / minute));
  }

  /** @param {number} [until] It may have passed. */
  show(until = 0) {
    this.#until = until;
    const isPaused = until > Date.now();
    this.element.classList.toggle("paused", isPaused);
    write(this.#text, isPaused ? words.onlinePaused(when(until)) : "");
    this.#longer.hidden = !isPaused;
    write(this.#toggle, isPaused ? words.resumeOrders : words.pauseOrders);
  }
}
