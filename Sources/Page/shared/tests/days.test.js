import { day, hour, instantOf, midnight, monday, wallTime, zoneNamed } from "../days.js";
import { same } from "./testing.js";

/** The length of a local day in hours. @param {string} date @param {string} zone */
const hours = (date, zone) => (instantOf(Date.parse(date) + day, zone) - instantOf(Date.parse(date), zone)) / hour;

Deno.test("days have 23, 24 or 25 hours", () => {
  same(hours("2026-12-23", "Asia/Kolkata"), 24);
  same(hours("2026-03-29", "Europe/Berlin"), 23);
  same(hours("2026-10-25", "Europe/Berlin"), 25);
  // Clocks change at midnight: it is skipped, comes twice, or comes after 23:00 has come twice.
  same(hours("2024-04-26", "Africa/Cairo"), 23);
  same(hours("2024-11-03", "America/Havana"), 25);
  same(hours("2024-03-23", "America/Asuncion"), 25);
  same(hours("2026-04-05", "Australia/Lord_Howe"), 24.5);
});

Deno.test("a day begins at the restaurant's midnight", () => {
  const now = Date.parse("2026-12-23T22:00:00Z");
  const start = instantOf(midnight(wallTime(now, "Asia/Kolkata")), "Asia/Kolkata");
  same(new Date(start).toISOString(), "2026-12-23T18:30:00.000Z");
});

Deno.test("a week begins on Monday", () => {
  for (const date of ["2026-12-21", "2026-12-23T10:00Z", "2026-12-27T23:59Z"]) {
    same(monday(Date.parse(date)), Date.parse("2026-12-21"));
  }
});

Deno.test("offsets that the server accepts are time zones, also in browsers that take no offsets", () => {
  const minutes = {
    "GMT+5:30": 330,
    "UTC+0530": 330,
    "GMT+5.45": 345,
    "GMT+1": 60,
    "UTC-08": -480,
    "GMT-0": 0,
    "IST": 330,
  };
  const time = Date.UTC(2026, 6, 1);
  for (const [name, offset] of Object.entries(minutes)) {
    same([name, wallTime(time, zoneNamed(name)) - time, /^[A-Z]/.test(zoneNamed(name))], [name, offset * 60_000, true]);
  }
  same(wallTime(time, zoneNamed("GMT-3:30")) - time, -210 * 60_000);
});
