/**
 * What was sold on a day or in a week, beside the week before.
 *
 * @module
 */

import { day, hour, instantOf, midnight, monday, wallTime } from "../../shared/days.js";
import { ask } from "./api.js";

/**
 * @typedef {object} Sum
 * @property {number} orders Without cancelled ones.
 * @property {number} total
 * @property {number} cancelled
 */

/** @typedef {{ dishName: string, quantity: number, total: number }} Dish */
/** @typedef {{ currency: string, steps: (Sum & { from: number })[], dishes: Dish[] }} Figures */

/**
 * @typedef {object} Sales
 * @property {string} currency
 * @property {(Sum & { from: number, before: Sum, isPresent: boolean })[]} steps Hours or days.
 * @property {Sum} sum
 * @property {Sum} before The same time a week earlier: until this moment, if the day or week is not over.
 * @property {Dish[]} dishes
 */

/** @typedef {"day" | "week"} Span */

/** @param {Sum[]} some @returns {Sum} */
const sum = (some) =>
  some.reduce((all, one) => ({
    orders: all.orders + one.orders,
    total: all.total + one.total,
    cancelled: all.cancelled + one.cancelled,
  }), { orders: 0, total: 0, cancelled: 0 });

/** @param {number} from @param {number} to @param {number} step @returns {Promise<Figures>} */
const figures = (from, to, step) => ask(`/figures?from=${from}&to=${to}&step=${step}`);

/**
 * The midnight with which a day or a week begins.
 *
 * @param {Span} span
 * @param {number} wall
 */
export const beginning = (span, wall) => span === "day" ? midnight(wall) : monday(wall);

/** @param {Span} span */
export const length = (span) => span === "day" ? day : 7 * day;

/**
 * The instants at which the hours of a day or the days of a week begin, and the end.
 *
 * @param {Span} span
 * @param {number} start A wall time.
 * @param {string} zone
 */
function borders(span, start, zone) {
  if (span === "week") return Array.from({ length: 8 }, (_, index) => instantOf(start + index * day, zone));
  const [from, to] = [instantOf(start, zone), instantOf(start + day, zone)];
  return [...Array.from({ length: Math.ceil((to - from) / hour) }, (_, index) => from + index * hour), to];
}

/**
 * @param {Span} span
 * @param {number} start The wall time at which it begins.
 * @param {string} zone
 * @param {number} [now]
 * @returns {Promise<Sales>}
 */
export async function readSales(span, start, zone, now = Date.now()) {
  const week = 7 * day;
  /** @param {number} start */
  const read = async (start) => {
    const edges = borders(span, start, zone);
    const end = edges[edges.length - 1];
    // Days can begin half an hour later than others.
    const found = await figures(edges[0], end, hour / 2);
    const steps = edges.slice(0, -1).map((from, index) => ({
      from,
      isPresent: from <= now && now < edges[index + 1],
      ...sum(found.steps.filter((step) => step.from >= from && step.from < edges[index + 1])),
    }));
    return { ...found, steps, end };
  };
  const [present, past] = await Promise.all([read(start), read(start - week)]);
  const isOver = present.end <= now;
  const [from, to] = [past.steps[0].from, instantOf(wallTime(now, zone) - week, zone)];
  const before = isOver ? past.steps : to - from < 60_000 ? [] : (await figures(from, to, to - from)).steps;
  /** Where a step is in its day or week. On days when the clocks change, an hour may be missing or come twice. */
  const place = (/** @type {number} */ from) => {
    const wall = wallTime(from, zone);
    return span === "day" ? new Date(wall).getUTCHours() : new Date(wall).getUTCDay();
  };
  const byPlace = Map.groupBy(past.steps, ({ from }) => place(from));
  const steps = present.steps.map((step) => {
    const same = byPlace.get(place(step.from)) ?? [];
    byPlace.delete(place(step.from));
    return { ...step, before: sum(same) };
  });
  return { currency: present.currency, steps, sum: sum(present.steps), before: sum(before), dishes: present.dishes };
}
