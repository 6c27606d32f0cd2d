/**
 * What was sold on a day or in a week, beside the week before.
 *
 * @module
 */

import { figures } from "../../client/invoices.js";
import { sum as exactSum } from "../../client/money.js";
import { day, hour, instantOf, midnight, monday, wallTime } from "../../shared/days.js";
import { ask } from "./api.js";

/** @import { Figures, Sums } from "../../client/invoices.js" */
/** @typedef {Figures["dishes"][number]} Dish */

/**
 * @typedef {object} Sales
 * @property {string} currency
 * @property {(Sums & { from: number, before: Sums, isPresent: boolean })[]} steps Hours or days.
 * @property {Sums} sum
 * @property {Sums} before The same time a week earlier: until this moment, if the day or week is not over.
 * @property {Dish[]} dishes
 * @property {Figures["taxes"]} taxes
 * @property {Figures["received"]} received
 * @property {Figures["reconciliation"]} reconciliation
 * @property {{ from: number, to: number }} period
 */

/** @typedef {"day" | "week"} Span */

/** @type {(keyof Sums)[]} */
const summed = [
  "orders",
  "cancelled",
  "total",
  "sales",
  "tax",
  "delivery",
  "tips",
  "discounts",
  "paidBack",
  "refunded",
  "invoiced",
  "credited",
];

/** @param {Sums[]} some @param {string} currency */
const sum = (
  some,
  currency,
) => /** @type {Sums} */ (Object.fromEntries(
  summed.map((name) => [name, exactSum(some.map((one) => one[name]), currency)]),
));

export const latestDayEnd = 12;

/**
 * How long after midnight a business day ends, as the server has it: unless it is set, at the first full hour after the latest
 * closing past midnight.
 *
 * @param {{ invoices?: { dayEndsAt?: string }, openingHours?: import("../../shared/hours.js").Hours[] }} settings
 */
export function dayEnd({ invoices: { dayEndsAt } = {}, openingHours = [] }) {
  const late = openingHours.filter(({ opens, closes }) => closes < opens).map(({ closes }) => parseInt(closes) + 1);
  return (dayEndsAt ? parseInt(dayEndsAt) : Math.min(Math.max(0, ...late), latestDayEnd)) * hour;
}

/**
 * The wall time at which a business day or its week begins.
 *
 * @param {Span} span
 * @param {number} wall
 * @param {number} end From `dayEnd`.
 */
export const beginning = (span, wall, end) => (span === "day" ? midnight : monday)(wall - end) + end;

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
    const found = await figures(ask, { from: edges[0], to: end }, hour / 2);
    const steps = edges.slice(0, -1).map((from, index) => ({
      from,
      isPresent: from <= now && now < edges[index + 1],
      ...sum(found.steps.filter((step) => step.from >= from && step.from < edges[index + 1]), found.currency),
    }));
    return { ...found, steps, end };
  };
  const [present, past] = await Promise.all([read(start), read(start - week)]);
  const { currency, dishes, taxes, received, reconciliation } = present;
  const isOver = present.end <= now;
  const [from, to] = [past.steps[0].from, instantOf(wallTime(now, zone) - week, zone)];
  const before = isOver ? past.steps : to - from < 60_000 ? [] : (await figures(ask, { from, to }, to - from)).steps;
  /** Where a step is in its day or week. On days when the clocks change, an hour may be missing or come twice. */
  const place = (/** @type {number} */ from) => {
    const wall = wallTime(from, zone);
    return span === "day" ? new Date(wall).getUTCHours() : new Date(wall).getUTCDay();
  };
  const byPlace = Map.groupBy(past.steps, ({ from }) => place(from));
  const steps = present.steps.map((step) => {
    const same = byPlace.get(place(step.from)) ?? [];
    byPlace.delete(place(step.from));
    return { ...step, before: sum(same, currency) };
  });
  const period = { from: steps[0].from, to: present.end };
  return {
    currency,
    steps,
    sum: sum(steps, currency),
    before: sum(before, currency),
    dishes,
    taxes,
    received,
    reconciliation,
    period,
  };
}
