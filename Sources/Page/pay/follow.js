/**
 * What becomes of an order. The room's connection tells it; only while that cannot, the page asks.
 *
 * @module
 */

import { Poll } from "./poll.js";

/**
 * @import { Progress } from "../client/stonepot.d.ts"
 * @import { Room } from "../client/stonepot.js"
 */

export class Follower {
  #room;
  #hear;
  #poll;
  #hasBegun = false;
  /** Whether nothing was heard since the connection began. */
  #isFresh = true;

  /**
   * @param {Room} room
   * @param {(progress: Progress, isFresh: boolean) => void} hear What is fresh counts even if its version is lower than
   *   a known one, because the store may have lost changes.
   * @param {() => Promise<number | undefined>} ask Returns the pause before the next request; undefined ends it.
   */
  constructor(room, hear, ask) {
    this.#room = room;
    this.#hear = hear;
    this.#poll = new Poll(() => room.progress === null ? ask() : Promise.resolve(undefined));
  }

  /** Whether the connection tells of every change now. */
  get isLive() {
    return Boolean(this.#room.progress);
  }

  /** Begins to follow. Later it asks at once, if the page has to ask. */
  look() {
    if (this.#hasBegun) return this.#ask();
    this.#hasBegun = true;
    this.#room.on("progress", () => this.#take());
    this.#room.follow();
    // The caller has yet to add its listeners.
    queueMicrotask(() => this.#take());
  }

  #ask() {
    if (this.#room.progress === null) this.#poll.look();
  }

  #take() {
    const [{ progress }, isFresh] = [this.#room, this.#isFresh];
    this.#isFresh = !progress;
    if (progress) this.#hear(progress, isFresh);
    else this.#ask();
  }
}
