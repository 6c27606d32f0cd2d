import { pending } from "../shared/dom.js";
import { enter, enterCircle } from "../shared/entry.js";
import { Refused } from "../shared/http.js";
import { keepDishes } from "../shared/remembered.js";
import { enterNextOrder } from "../visits/browser.js";
import { go } from "./begin.js";

/**
 * @import { Restore } from "../after/receipt.js"
 * @import { Entry } from "../shared/entry.js"
 * @import { Session } from "../shared/session.js"
 */

/**
 * How the dishes of a cancelled order get into the next one.
 *
 * @param {Session} session
 * @returns {Restore | undefined} Undefined if the reader cannot start an order.
 */
export function restoring(session) {
  const { entry: { circle, invitation, sessionId }, restaurant } = session;
  const { tenant } = restaurant;
  if (invitation?.table) {
    return async (again) => {
      const place = session.isRound && await nextRound(session);
      if (place) return go(restaurant, place, { again });
      keepDishes(again);
      location.assign(invitation.url);
    };
  }
  if (!circle && !restaurant.letsGuestsBegin) return undefined;
  /** @returns {Promise<Entry & { isNew?: boolean }>} */
  const next = () => {
    if (circle) return enterCircle(tenant, circle);
    return session.isAlone ? enter({ tenantId: tenant }, tenant) : enterNextOrder(tenant, sessionId);
  };
  return async (again) => {
    const place = await next();
    // The server sets a circle's split.
    go(restaurant, place, { again, isNew: place.isNew && !circle });
  };
}

/** @param {Session} session @returns The place in it; undefined if the sitting is over. */
async function nextRound({ entry }) {
  try {
    return await (await pending(import("../sitting/seat.js"))).enterNextRound(entry);
  } catch (error) {
    if (error instanceof Refused && error.code.startsWith("sitting_")) return undefined;
    throw error;
  }
}
