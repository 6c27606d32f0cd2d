import { outlook, slowest, stepsOf } from "./steps.js";

/** @import { Status } from "../client/placed.js" */

/** @param {unknown} is @param {unknown} wanted */
function same(is, wanted) {
  const [a, b] = [is, wanted].map((one) => JSON.stringify(one));
  if (a !== b) throw new Error(`${a} is not ${b}`);
}

Deno.test("the slowest order counts, and a cancelled one only if all are", () => {
  const of = (/** @type {Status[]} */ ...all) => slowest(all.map((status) => ({ status })))?.status;
  same(of("ready", "confirmed", "delivered"), "confirmed");
  same(of("cancelled", "delivered"), "delivered");
  same(of("cancelled", "cancelled"), "cancelled");
  same(of(), undefined);
});

Deno.test("a step that was taken back has no time, and one that was repeated has the last", () => {
  /** @type {Status[]} */
  const history = ["pending", "confirmed", "preparing", "ready", "preparing"];
  const found = stepsOf({ status: "preparing", timeline: history.map((status, at) => ({ status, at })) });
  same(found.map(({ at }) => at), [0, 1, 4, undefined, undefined]);
  same(found.map(({ isReached }) => isReached), [true, true, true, false, false]);
});

Deno.test("the estimate is shown until the guests have their food, unless it is the time that they chose", () => {
  const minute = 60_000;
  /** @type {[Status, "takeaway" | "delivery", number, number | undefined, string | undefined][]} */
  const cases = [
    ["preparing", "takeaway", 0, undefined, "expected"],
    ["preparing", "takeaway", 21, undefined, "expected"],
    ["preparing", "takeaway", 22, undefined, "late"],
    ["ready", "takeaway", 22, undefined, undefined],
    ["ready", "delivery", 0, undefined, "expected"],
    ["delivered", "delivery", 22, undefined, undefined],
    ["cancelled", "delivery", 22, undefined, undefined],
    ["confirmed", "delivery", 0, 20, undefined],
    ["confirmed", "delivery", 0, 15, "expected"],
    ["confirmed", "delivery", 22, 20, "late"],
  ];
  for (const [status, orderType, now, wanted, said] of cases) {
    const order = { status, orderType, expectedAt: 20 * minute, wantedAt: wanted && wanted * minute };
    same(outlook(order, now * minute), said);
  }
});
