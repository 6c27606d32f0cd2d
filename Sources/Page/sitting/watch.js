import { sitting } from "../client/sitting.js";
import { Follower } from "../pay/follow.js";
import { inTurn, pauses } from "../pay/poll.js";
import { ofRoom } from "../shared/entry.js";
import { Refused } from "../shared/http.js";

/**
 * @import { Send } from "../client/requests.js"
 * @import { Sitting } from "../client/sitting.js"
 * @import { Session } from "../shared/session.js"
 */

/** Keeps a table's sitting up to date until it ends. Each answer is a `change`. */
export class SittingWatch extends EventTarget {
  /** @type {Sitting | undefined} */
  sitting;
  /** Whether it has ended without the reader, who then cannot see it any more. */
  isGone = false;
  #send;
  #follower;

  /** @param {Session} session */
  constructor({ entry, room }) {
    super();
    this.#send = ofRoom(entry);
    this.#follower = new Follower(room, ({ sitting }, isFresh) => {
      if (isFresh || !(sitting?.version < Number(this.sitting?.version))) this.#take(sitting);
    }, () => this.#ask());
  }

  look() {
    this.#follower.look();
  }

  /** @param {(send: Send) => Promise<Sitting>} request One that changes the sitting. */
  async change(request) {
    try {
      await inTurn(async () => this.#takeAnswer(await request(this.#send)));
    } catch (error) {
      // Somebody else may have paid meanwhile.
      this.look();
      throw error;
    }
  }

  /** What was heard meanwhile may be newer, even with the same version. @param {Sitting | undefined} found */
  #takeAnswer(found) {
    if (!this.#follower.isLive || Number(found?.version) > Number(this.sitting?.version)) this.#take(found);
  }

  /** @param {Sitting | undefined} found */
  #take(found) {
    this.isGone = !found && (this.isGone || this.sitting !== undefined);
    this.sitting = found;
    this.dispatchEvent(new Event("change"));
  }

  async #ask() {
    try {
      this.#takeAnswer(await sitting(this.#send));
    } catch (error) {
      if (!(error instanceof Refused) || error.code !== "sitting_not_found") throw error;
      this.#takeAnswer(undefined);
    }
    if (!this.sitting || this.sitting.status === "ended") return undefined;
    // Before the first round, the room itself says what happens at the table.
    return this.sitting.rounds.length > 0 ? pauses.usual : pauses.long;
  }
}
