import {
  backups,
  heirs,
  p99ByMinute,
  places,
  processesAfter,
  recentFailovers,
  state,
  totals,
  visible,
} from "./cluster.js";
import { same } from "../shared/tests/testing.js";

/** @import { Backups, Figures, Member } from "./api.js" */

/** @param {string} name @param {Partial<Member>} [more] @returns {Member} */
const node = (name, more) => ({
  node: `${name}~1`,
  name,
  address: "",
  kind: "node",
  status: "alive",
  weight: 100,
  slots: 512,
  ...more,
});

const now = 1_000_000;

Deno.test("a dead node stays for ten minutes, one that has left for one, and a restarted one replaces both", () => {
  const both = processesAfter([], [node("a"), node("b")], now);
  /** @param {Member[]} members @param {number} at */
  const after = (members, at) => processesAfter(both, members, at).map(({ name, status }) => [name, status]);
  same(after([node("a")], now + 1), [["a", "alive"], ["b", "dead"]]);
  same(after([node("a"), node("b", { status: "left" })], now + 1), [["a", "alive"], ["b", "left"]]);
  same(after([node("a"), node("b", { status: "dead" }), node("b")], now + 1), [["a", "alive"], ["b", "alive"]]);
  for (const [status, time] of /** @type {const} */ ([["dead", 600_000], ["left", 60_000]])) {
    const gone = processesAfter(both, [node("a"), node("b", { status })], now);
    same(gone[1].goneAt, now);
    const later = processesAfter(gone, [node("a"), node("b", { status })], now + time);
    same(visible(later, now + time - 1).length, 2);
    same(visible(later, now + time).length, 1);
  }
});

Deno.test("a page that opens later knows when a node has died", () => {
  const members = [node("a", { status: "dead" }), node("a", { status: "dead", storeMillisAgo: 9000 })];
  same(processesAfter([], members, now)[0].goneAt, now - 9000);
  const departures = [900_000, 7000].map((millisAgo) => ({ name: "a", isFailover: true, millisAgo }));
  same(processesAfter([], members, now, departures)[0].goneAt, now - 7000);
  departures.push({ name: "b", isFailover: false, millisAgo: 1 });
  same(recentFailovers({ node: "", members, unownedSlots: 0, departures }), [departures[1]]);
});

Deno.test("the minutes of nodes that started at different times end together", () => {
  const nodes = [[5, 90, 7], [20]].map((p99MillisByMinute) =>
    node("a", { figures: /** @type {Figures} */ ({ p99MillisByMinute }) })
  );
  same(p99ByMinute(nodes), [...Array(12).fill(0), 5, 90, 20]);
});

Deno.test("nodes keep their colours", () => {
  const first = processesAfter([], [node("b")], now);
  const second = processesAfter(first, [node("a"), node("b")], now);
  same(second.map(({ name, colour }) => [name, colour]), [["a", 1], ["b", 0]]);
});

Deno.test("the slots of a node are side by side", () => {
  const slots = ["b", "a", undefined, "a"].map((name, slot) => ({ slot, epoch: 1, name }));
  const [b, first, nobody, second] = places(slots);
  same([first < second, second < b, b < nobody, nobody < 360], [true, true, true, true]);
  same(places(slots.map((slot) => ({ ...slot, name: "a" }))), [45, 135, 225, 315]);
});

Deno.test("a drained node's slots go to the others by weight", () => {
  const all = [node("a"), node("b", { weight: 300 }), node("c", { weight: 0 }), node("d")];
  same(heirs(all[0], all), [{ name: "b", slots: 384 }, { name: "d", slots: 128 }]);
});

Deno.test("the worst comes first", () => {
  const cluster = { node: "a~1", members: [], unownedSlots: 0 };
  const all = processesAfter([], [node("a"), node("b")], now);
  same(state(cluster, all).level, "good");
  same(state(cluster, processesAfter(all, [node("a")], now)).text, "Gone: b");
  same(state(cluster, processesAfter([], [node("a"), node("b", { weight: 0 })], now)).text, "Draining: b");
  const figures = /** @type {Figures} */ ({ warnings: ["--phone differs"] });
  same(state(cluster, [{ ...all[0], figures }]).text, "Needs attention");
  same(state({ ...cluster, unownedSlots: 3 }, all).level, "bad");
  same(totals(all).p99, undefined);
  same(totals(all).sessions, undefined);
});

Deno.test("backups that fail or are old are in the headline; those that are off only in their note", () => {
  const figures = { version: "", startedAt: 0, rooms: 0, sessions: 0, operationsPerSecond: 0 };
  /** @type {[Backups[], string | undefined, string][]} */
  const cases = [
    [[], undefined, "All is well"],
    [[{ isOn: false }], "warn", "All is well"],
    [[{ isOn: false }, { isOn: true, ageSeconds: 86400 }], "good", "All is well"],
    [[{ isOn: true }], "warn", "All is well"],
    [[{ isOn: true, failure: "no_space" }], "bad", "A backup is overdue"],
    [[{ isOn: true, ageSeconds: 2 * 86400 }], "bad", "A backup is overdue"],
  ];
  for (const [told, level, headline] of cases) {
    const all = told.map((backups, index) => node(`${index}`, { figures: { ...figures, backups } }));
    same([backups(all)?.level, state({ node: "", members: [], unownedSlots: 0 }, all).text], [level, headline]);
  }
});
