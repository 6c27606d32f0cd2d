import { payFor, setSplit } from "../client/sitting.js";
import { reason } from "../shared/http.js";
import { isListed } from "../shared/party.js";
import { showSplit } from "../split/split.js";
import { nameOf } from "./rounds.js";

/**
 * @import { Sitting } from "../client/sitting.js"
 * @import { Session } from "../shared/session.js"
 * @import { SittingWatch } from "./watch.js"
 */

/**
 * Who pays what of all rounds.
 *
 * @param {Session} session
 * @param {SittingWatch} watch
 */
export function splitRounds(session, watch) {
  let sitting = /** @type {Sitting} */ (watch.sitting);
  return showSplit({
    me: session.me.id,
    state: () => {
      sitting = watch.sitting ?? sitting;
      const { currency = session.currency, total, splitType = "itemized", splitDetails } = sitting;
      const people = sitting.people.filter(isListed).map((person) => ({
        id: person.participantId,
        name: nameOf(person),
        amount: person.share,
        payerId: person.paidBy,
      }));
      return { currency, total, splitType, splitDetails, people };
    },
    split: (data) => watch.change((send) => setSplit(send, data)),
    payFor: (id, isPaying) => watch.change((send) => payFor(send, id, isPaying)),
    why: reason,
    follow: (draw) => {
      watch.addEventListener("change", draw);
      return () => watch.removeEventListener("change", draw);
    },
  });
}
