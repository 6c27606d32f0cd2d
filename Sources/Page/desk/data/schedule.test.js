import { same } from "../../shared/tests/testing.js";
import { isCalling, isLater, minute, minutesLate, movedEstimate, stillToMake, surpriseOf } from "./schedule.js";

/** @import { Placed, Status } from "../../client/placed.js" */

const pace = { preparationMinutes: 20, deliveryMinutes: 15 };
const dal = { dishName: "Dal", quantity: 2, price: 1 };

/** An order that was placed at minute 1. @param {Partial<Record<Status, number>>} steps By minute. @param {Partial<Placed>} [more] @returns {Placed} */
function order(steps, more) {
  const timeline = Object.entries({ pending: 1, ...steps })
    .map(([status, at]) => ({ status: /** @type {Status} */ (status), at: at * minute }));
  const { status, at: updatedAt } = timeline[timeline.length - 1];
  const rest = { id: "a", tenantId: "t", currency: "INR", items: [dal], total: 2, version: 1, statusUpdatedAt: 0 };
  return { ...rest, orderType: "takeaway", status, timeline, createdAt: minute, updatedAt, ...more };
}

Deno.test("an order for later waits until its start, and then rings until the kitchen answers", () => {
  /** @param {Parameters<typeof order>[0]} steps @param {number} now */
  const state = (steps, now) => {
    const later = order(steps, { startAt: 60 * minute });
    return isLater(later, now * minute) ? "later" : isCalling(later, now * minute) ? "rings" : "quiet";
  };
  same([state({}, 59), state({}, 60)], ["later", "rings"]);
  same([state({ confirmed: 2 }, 59), state({ confirmed: 2 }, 60)], ["later", "rings"]);
  same([state({ confirmed: 61 }, 62), state({ confirmed: 2, preparing: 30 }, 31)], ["quiet", "quiet"]);
  same([isCalling(order({}), minute), isCalling(order({ confirmed: 2 }), 3 * minute)], [true, false]);
});

Deno.test("a delivery is late when there is no time left for the ride", () => {
  const expectedAt = 40 * minute;
  /** @param {Placed} order */
  const late = (order) => minutesLate(order, pace, 30 * minute);
  same([late(order({}, { expectedAt })), late(order({}, { expectedAt, orderType: "delivery" }))], [0, 5]);
  same([late(order({})), late(order({}, { orderType: "delivery" })), late(order({ ready: 29 }))], [9, 9, 0]);
});

Deno.test("an estimate moves from now if it has passed, and never into the past", () => {
  /** @param {number} minutes @param {number} now @param {Partial<Placed>} [more] */
  const moved = (minutes, now, more) =>
    movedEstimate(order({}, { expectedAt: 40 * minute, ...more }), minutes, pace, now * minute) / minute;
  same([moved(5, 10), moved(-5, 10), moved(5, 50), moved(-5, 38)], [45, 35, 55, 38]);
  same(moved(5, 30, { orderType: "delivery" }), 50);
});

Deno.test("a cook is told of changes since the last step, and of cancellations of what was begun", () => {
  const changes = [{ at: 5 * minute, reason: "Sold out", before: dal }];
  /** @param {Placed} order */
  const told = (order, now = 10) => (surpriseOf(order, now * minute) ?? 0) / minute;
  same([told(order({ preparing: 3 }, { changes })), told(order({ ready: 6 }, { changes })), told(order({}))], [
    5,
    0,
    0,
  ]);
  const stopped = order({ preparing: 3, cancelled: 4 });
  same([told(stopped), told(stopped, 34), told(order({ cancelled: 4 }))], [4, 0, 0]);
  const startAt = 60 * minute;
  same([told(order({ confirmed: 2, cancelled: 4 }, { startAt })), told(order({}, { startAt, changes }))], [0, 0]);
});

Deno.test("dishes are counted by size, without what is ticked off or ready", () => {
  const items = [dal, { ...dal, size: "Half", quantity: 5 }, { ...dal, isDone: true }];
  same(stillToMake([order({}), order({ preparing: 2 }, { items }), order({ ready: 2 }), order({ cancelled: 2 })]), [
    { name: "Dal (Half)", count: 5 },
    { name: "Dal", count: 4 },
  ]);
});
