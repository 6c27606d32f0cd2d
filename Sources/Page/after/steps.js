/**
 * How far an order is.
 *
 * @module
 */

/** @import { Placed, Status } from "../client/placed.js" */

export const steps = /** @type {const} */ (["pending", "confirmed", "preparing", "ready", "delivered"]);

/** @typedef {typeof steps[number]} Step */

/**
 * If each person has their own order, the slowest one counts.
 *
 * @template {{ status: Status }} Order
 * @param {readonly Order[]} orders
 * @returns {Order | undefined} A cancelled one only if all are.
 */
export function slowest(orders) {
  const rank = (/** @type {Order} */ { status }) => status === "cancelled" ? steps.length : steps.indexOf(status);
  return orders.toSorted((a, b) => rank(a) - rank(b))[0];
}

/**
 * Each step, with its time if the order has reached it.
 *
 * @param {Pick<Placed, "status" | "timeline">} order
 * @returns {{ step: Step, isReached: boolean, at?: number }[]}
 */
export function stepsOf({ status, timeline }) {
  const reached = steps.indexOf(/** @type {Step} */ (status));
  return steps.map((step, index) => {
    const isReached = index <= reached;
    return { step, isReached, at: isReached ? timeline.findLast(({ status }) => status === step)?.at : undefined };
  });
}

/**
 * What there is to say about when the food comes.
 *
 * @param {Pick<Placed, "status" | "orderType" | "expectedAt" | "wantedAt">} order
 * @param {number} now
 * @returns {"expected" | "late" | undefined}
 */
export function outlook({ status, orderType, expectedAt, wantedAt }, now) {
  const isThere = status === "delivered" || status === "ready" && orderType !== "delivery";
  if (!expectedAt || isThere || status === "cancelled") return undefined;
  // Clocks show minutes, so it is not late within that minute.
  if (now > expectedAt + 60_000) return "late";
  return expectedAt === wantedAt ? undefined : "expected";
}
