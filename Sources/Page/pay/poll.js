/**
 * Asks the server again and again about what no connection tells: one request at a time, and none while the page is hidden.
 *
 * @module
 */

import { Refused, Unanswered } from "../shared/http.js";

/**
 * Milliseconds between two requests: for what is expected in a moment, for what people wait for, and for what seldom
 * changes.
 */
export const pauses = { soon: 2000, usual: 10_000, long: 30_000 };

/** @type {Promise<unknown>} */
let last = Promise.resolve();

/**
 * Sends a request when all earlier ones are answered.
 *
 * @template Answer
 * @param {() => Promise<Answer>} send
 */
export function inTurn(send) {
  const answer = last.then(send);
  last = Promise.allSettled([answer]);
  return answer.then((value) => value);
}

export class Poll {
  #ask;
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  #timer;
  /** Whether another request is to follow. */
  #isRunning = false;
  #isQueued = false;
  #failures = 0;

  /** @param {() => Promise<number | undefined>} ask Returns the pause before the next request; undefined ends it. */
  constructor(ask) {
    this.#ask = ask;
    const resume = () => this.#isRunning && this.look();
    document.addEventListener("visibilitychange", resume);
    addEventListener("online", resume);
  }

  /** Asks as soon as possible, also after the end. */
  look() {
    clearTimeout(this.#timer);
    this.#isRunning = true;
    if (this.#isQueued) return;
    this.#isQueued = true;
    inTurn(() => this.#run());
  }

  async #run() {
    this.#isQueued = false;
    if (document.hidden) return;
    let pause;
    try {
      pause = await this.#ask();
      this.#failures = 0;
    } catch (error) {
      if (!(error instanceof Refused || error instanceof Unanswered)) throw error;
      pause = Math.min(pauses.soon * 2 ** this.#failures++, pauses.long);
    }
    if (this.#isQueued) return;
    this.#isRunning = pause !== undefined;
    if (this.#isRunning) this.#timer = setTimeout(() => this.look(), pause);
  }
}
