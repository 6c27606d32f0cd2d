import { sitting } from "../client/sitting.js";
import { inTurn, pauses, Poll } from "../pay/poll.js";
import { ofRoom } from "../shared/entry.js";
import { Refused } from "../shared/http.js";

/**
 * @import { Send } from "../client/requests.js"
 * @import { Sitting } from "../client/sitting.js"
 * @import { Entry } from "../shared/entry.js"
 */

/** Keeps a table's sitting up to date until it ends. Each answer is a `change`. */
export class SittingWatch extends EventTarget {
  /** @type {Sitting | undefined} */
  sitting;
  /** Whether it has ended without the reader, who then cannot see it any more. */
  isGone = false;
  #send;
  #poll = new Poll(() => this.#ask());

  /** @param {Entry} entry */
  constructor(entry) {
    super();
    this.#send = ofRoom(entry);
  }

  look() {
    this.#poll.look();
  }

  /** @param {(send: Send) => Promise<Sitting>} request One that changes the sitting. */
  async change(request) {
    try {
      await inTurn(async () => this.#take(await request(this.#send)));
    } catch (error) {
      // Somebody else may have paid meanwhile.
      this.look();
      throw error;
    }
  }

  /** @param {Sitting | undefined} found */
  #take(found) {
    this.isGone = !found && (this.isGone || this.sitting !== undefined);
    this.sitting = found;
    this.dispatchEvent(new Event("change"));
  }

  async #ask() {
    try {
      this.#take(await sitting(this.#send));
    } catch (error) {
      if (!(error instanceof Refused) || error.code !== "sitting_not_found") throw error;
      this.#take(undefined);
    }
    if (!this.sitting || this.sitting.status === "ended") return undefined;
    // Before the first round, the room itself says what happens at the table.
    return this.sitting.rounds.length > 0 ? pauses.usual : pauses.long;
  }
}
