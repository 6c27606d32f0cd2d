/**
 * What guests are told of the dates on which a restaurant does not open. Only its pages load this.
 *
 * @module
 */

import { day, wallTime, zoneNamed } from "./days.js";
import { minuteOfWeek, opening, week } from "./hours.js";
import { locale } from "./text.js";

/**
 * Such as `2026-12-24`; `to` is the last closed day.
 *
 * @typedef {NonNullable<import("./restaurant.js").About["closedDates"]>[number]} ClosedDates
 */

/** How many days before they begin they are announced. */
const noticeDays = 30;

/** @param {ClosedDates} dates */
const named = ({ from, to = from }) =>
  new Intl.DateTimeFormat(locale, { day: "numeric", month: "short", timeZone: "UTC" })
    .formatRange(Date.parse(from), Date.parse(to));

/**
 * @param {import("./restaurant.js").About} about
 * @param {number} now
 * @returns {{ isToday: boolean, current?: string, upcoming: string[] }} `current` cancels the present or next hours.
 */
export function closures({ closedDates = [], openingHours, timeZone }, now) {
  const wall = wallTime(now, zoneNamed(timeZone));
  const date = (/** @type {number} */ inDays) => new Date(wall + inDays * day).toISOString().slice(0, 10);
  /** @param {number} first @param {number} last In days from today. */
  const within = (first, last = first) =>
    closedDates.filter(({ from, to = from }) => from <= date(last) && to >= date(first))
      .sort((a, b) => a.from.localeCompare(b.from)).map(named);
  const minute = minuteOfWeek(now, timeZone);
  const { isOpen, next, today } = opening(openingHours ?? [{ days: week, opens: "00:00", closes: "00:00" }], minute);
  // Hours after midnight belong to the day on which they began.
  const began = isOpen && today[0].day !== Math.floor(minute / (24 * 60)) ? -1 : 0;
  const [present] = within(began);
  return {
    isToday: Boolean(present),
    current: isOpen ? present : present ?? within(next.inDays)[0],
    upcoming: within(0, noticeDays),
  };
}
