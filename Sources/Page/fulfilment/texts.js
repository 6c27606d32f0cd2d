import { day, midnight, wallTime, zoneNamed, zones } from "../shared/days.js";
import { clock, locale, money, words } from "../shared/text.js";

/** @import { Plan } from "./plan.js" */

/** The restaurant's day of a time, counted from today. @param {number} time */
export function daysUntil(time) {
  const zone = zones.shown || zoneNamed();
  return (midnight(wallTime(time, zone)) - midnight(wallTime(Date.now(), zone))) / day;
}

/** Such as `today`, `tomorrow` or `Friday, 1 Jan`. @param {number} time */
export function dayName(time) {
  const days = daysUntil(time);
  if (days < 2) return new Intl.RelativeTimeFormat(locale, { numeric: "auto" }).format(days, "day");
  const timeZone = zones.shown || undefined;
  return new Intl.DateTimeFormat(locale, { weekday: "long", day: "numeric", month: "short", timeZone }).format(time);
}

/** With its day, unless that is today. @param {number} time */
export const timeName = (time) => daysUntil(time) === 0 ? clock(time) : `${dayName(time)}, ${clock(time)}`;

/** @param {{ fee: number, minimum: number }} terms @param {Plan} plan */
export function termsText({ fee, minimum }, { restaurant: { menu: { currency } } }) {
  const cost = fee > 0 ? words.feeOf(money(fee, currency)) : words.freeDelivery;
  return minimum > 0 ? `${cost} · ${words.minimumOf(money(minimum, currency))}` : cost;
}

/** Why the order would be refused for its time; empty if it would not. @param {Plan} plan */
export function obstacleText({ obstacle, wantedAt, times }) {
  if (obstacle === "full") return wantedAt ? words.timeFull(timeName(wantedAt)) : words.kitchenFull;
  if (!obstacle || !times?.closure) return "";
  return (obstacle === "paused" ? words.pausedUntil : words.opensAt)(timeName(times.closure.until));
}
