/**
 * Numbers and times for a screen on the wall.
 *
 * @module
 */

import { serverTime } from "./clock.js";

/** @import { Room } from "./api.js" */

/** @param {number | undefined} value */
export const count = (value) =>
  value === undefined
    ? "–"
    : new Intl.NumberFormat(undefined, { maximumFractionDigits: value < 10 ? 1 : 0 }).format(value);

/** @param {number | undefined} millis */
export const duration = (millis) => {
  if (millis === undefined) return "–";
  if (millis < 1000) return `${count(millis)} ms`;
  const seconds = millis / 1000;
  if (seconds < 120) return `${count(seconds)} s`;
  const minutes = Math.floor(seconds / 60);
  if (minutes < 120) return `${minutes} min`;
  const hours = Math.floor(minutes / 60);
  return hours < 48 ? `${hours} h` : `${Math.floor(hours / 24)} days`;
};

/** @param {number} millis */
export const wholeSeconds = (millis) => duration(Math.max(1, Math.round(millis / 1000)) * 1000);

/** How long ago something was. @param {number} time By the server's clock. */
export const age = (time) => wholeSeconds(serverTime() - time);

/** @param {number} number @param {string} one @param {string} [more] */
export const several = (number, one, more = `${one}s`) => `${count(number)} ${number === 1 ? one : more}`;

/** A room in one line. @param {Room} room */
export const summary = ({ status = "unused", participants = 0, items = 0, total, currency, slot, owner, updatedAt }) =>
  [
    status,
    several(participants, "person", "people"),
    several(items, "dish", "dishes"),
    total && `${total} ${currency}`,
    `slot ${slot} of ${owner ?? "no node"}`,
    updatedAt && `${age(updatedAt)} ago`,
  ].filter(Boolean).join(" · ");
