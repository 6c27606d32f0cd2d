/**
 * What the kitchen has to do, and by when. Times are milliseconds since 1970.
 *
 * @module
 */

/**
 * @import { Service } from "../../client/fulfilment.js"
 * @import { Placed } from "../../client/placed.js"
 */

/** @typedef {Pick<Service, "preparationMinutes" | "deliveryMinutes">} Pace */

export const minute = 60_000;

/** How long the board shows that an order was cancelled while the kitchen had it. */
const cancellationTime = 30 * minute;

/** @param {Placed} order */
export const isUnfinished = ({ status }) => ["pending", "confirmed", "preparing"].includes(status);

/** @param {Placed} order */
export const hasEnded = ({ status }) => status === "delivered" || status === "cancelled";

/** When an order takes its place on the board. @param {Placed} order */
export const startOf = ({ startAt = 0, createdAt }) => Math.max(startAt, createdAt);

/** When it got its status. @param {Placed} order */
export const movedAt = ({ timeline, createdAt }) => timeline.at(-1)?.at ?? createdAt;

/** Whether an order is for later, and nobody has begun with it. @param {Placed} order @param {number} now */
export const isLater = ({ status, startAt = 0 }, now) =>
  startAt > now && (status === "pending" || status === "confirmed");

/** Whether the bell rings: for a new order, and when it is time for one that was accepted early. @param {Placed} order @param {number} now */
export const isCalling = (order, now) =>
  !isLater(order, now) &&
  (order.status === "pending" || order.status === "confirmed" && movedAt(order) < (order.startAt ?? 0));

/** @param {Placed} order @param {Pace} pace */
const rideOf = ({ orderType }, { deliveryMinutes }) => orderType === "delivery" ? deliveryMinutes * minute : 0;

/** When the guests expect their food. @param {Placed} order @param {Pace} pace */
export const estimateOf = (order, pace) =>
  order.expectedAt ?? startOf(order) + pace.preparationMinutes * minute + rideOf(order, pace);

/** Whole minutes since the food should have been ready. A delivery needs time for the ride. @param {Placed} order @param {Pace} pace @param {number} now */
export const minutesLate = (order, pace, now) =>
  isUnfinished(order) ? Math.max(0, Math.floor((now + rideOf(order, pace) - estimateOf(order, pace)) / minute)) : 0;

/** The estimate moved by some minutes, but never to a time that cannot be kept. @param {Placed} order @param {number} minutes @param {Pace} pace @param {number} now */
export function movedEstimate(order, minutes, pace, now) {
  const earliest = now + rideOf(order, pace);
  return Math.max(earliest, Math.max(earliest, estimateOf(order, pace)) + minutes * minute);
}

/**
 * When something happened that a cook may have missed: a line was changed since the order's last step, or it was
 * cancelled after the kitchen had taken it.
 *
 * @param {Placed} order
 * @param {number} now
 * @returns {number | undefined}
 */
export function surpriseOf(order, now) {
  const moved = movedAt(order);
  if (order.status === "cancelled") {
    const before = order.timeline.at(-2)?.status;
    const wasBegun = before === "preparing" || before === "ready" || before === "confirmed" && moved >= startOf(order);
    return wasBegun && now - moved < cancellationTime ? moved : undefined;
  }
  const changed = order.changes?.at(-1)?.at ?? 0;
  return changed >= moved && order.status !== "delivered" && !isLater(order, now) ? changed : undefined;
}

/**
 * How many of each dish are still to be made, the most first. Sizes count apart.
 *
 * @param {Placed[]} orders
 * @returns {{ name: string, count: number }[]}
 */
export function stillToMake(orders) {
  const lines = orders.filter(isUnfinished).flatMap(({ items }) => items).filter(({ isDone }) => !isDone);
  return [...Map.groupBy(lines, ({ dishName, size }) => size ? `${dishName} (${size})` : dishName)]
    .map(([name, some]) => ({ name, count: some.reduce((sum, { quantity }) => sum + quantity, 0) }))
    .sort((a, b) => b.count - a.count || a.name.localeCompare(b.name));
}
