/**
 * Days in a restaurant's time zone, also those with 23 or 25 hours.
 *
 * A *wall time* is what a clock on the restaurant's wall shows, as the number of milliseconds that the same date and
 * time would have in UTC. Wall times can be added to; instants are what the server counts.
 *
 * @module
 */

export const hour = 3_600_000;
export const day = 24 * hour;

/** @type {Map<string, Intl.DateTimeFormat>} */
const clocks = new Map();

/** @param {string} zone */
function clockIn(zone) {
  let clock = clocks.get(zone);
  if (!clock) {
    const number = /** @type {const} */ ("numeric");
    clock = new Intl.DateTimeFormat("en", {
      timeZone: zone,
      calendar: "gregory",
      hourCycle: "h23",
      year: number,
      month: number,
      day: number,
      hour: number,
      minute: number,
      second: number,
    });
    clocks.set(zone, clock);
  }
  return clock;
}

/** Zones that every browser knows, for names and offsets that the server accepts and some browsers do not. */
const standIns = /** @type {Record<string, string>} */ ({
  "IST": "Asia/Kolkata",
  "Europe/Kyiv": "Europe/Kiev",
  "+04:30": "Asia/Kabul",
  "+05:30": "Asia/Kolkata",
  "+05:45": "Asia/Kathmandu",
  "+06:30": "Asia/Yangon",
  "+09:30": "Australia/Darwin",
});

/** The browser's name for a time zone of the server's, such as `GMT+5:30`; none if it has none. @param {string} name */
export function knownZone(name) {
  const [, sign, hours, minutes = "00"] = /^(?:GMT|UTC)([+-])(\d\d?)\D?(\d\d)?$/.exec(name) ?? [];
  const given = sign ? `${sign}${hours.padStart(2, "0")}:${minutes}` : name;
  // The signs of these names are reversed.
  const whole = sign && minutes === "00" && `Etc/GMT${sign === "+" ? "-" : "+"}${+hours}`;
  for (const timeZone of [whole || standIns[given] || given, given]) {
    try {
      return new Intl.DateTimeFormat("en", { timeZone }).resolvedOptions().timeZone;
    } catch {
      // Only newer browsers take an offset.
    }
  }
}

/** The time zone with this name, or the browser's if it does not know the name. @param {string} [name] */
export const zoneNamed = (name) => name && knownZone(name) || new Intl.DateTimeFormat().resolvedOptions().timeZone;

/** The wall time at an instant. @param {number} instant @param {string} zone */
export function wallTime(instant, zone) {
  const parts = Object.fromEntries(
    clockIn(zone).formatToParts(instant).map(({ type, value }) => [type, Number(value)]),
  );
  return Date.UTC(parts.year, parts.month - 1, parts.day, parts.hour, parts.minute, parts.second);
}

/**
 * The first instant with a wall time. If the clocks skip it, it is the moment when they are changed.
 *
 * @param {number} wall
 * @param {string} zone
 */
export function instantOf(wall, zone) {
  const both = [wall - day, wall + day].map((near) => wall - (wallTime(near, zone) - near));
  const right = both.filter((instant) => wallTime(instant, zone) === wall);
  return right.length > 0 ? Math.min(...right) : Math.max(...both);
}

/** The midnight with which a wall time's day begins. @param {number} wall */
export const midnight = (wall) => wall - wall % day;

/** The midnight with which a wall time's week begins, on Monday. @param {number} wall */
export const monday = (wall) => midnight(wall) - (new Date(wall).getUTCDay() + 6) % 7 * day;

/** The device's time zone, and that of all times that are shown. @type {{ device?: string, shown?: string }} */
export const zones = {};

/** Shows times as on the restaurant's clock. @param {string} [name] Its time zone; without one, the device's. */
export function keepTimeOf(name) {
  zones.device = name && zoneNamed();
  zones.shown = name && zoneNamed(name);
}

/** Whether two times are on the same day of the restaurant. @param {number} one @param {number} other */
export function isSameDay(one, other) {
  const zone = zones.shown || zoneNamed();
  return midnight(wallTime(one, zone)) === midnight(wallTime(other, zone));
}
