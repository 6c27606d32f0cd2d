import { closures } from "../closed-dates.js";
import { week } from "../hours.js";
import { same } from "./testing.js";

Deno.test("closed dates are announced, and cancel the hours that begin on them", () => {
  const about = {
    timeZone: "Asia/Kolkata",
    openingHours: [{ days: week, opens: "18:00", closes: "01:00" }],
    closedDates: [{ from: "2026-12-24", to: "2026-12-26" }],
  };
  const found = ["11-01T19:00", "12-24T00:30", "12-24T12:00", "12-26T19:00", "12-27T00:30", "12-27T12:00"]
    .map((time) => closures(about, Date.parse(`2026-${time}+05:30`)));
  same(found.map(({ current }) => Boolean(current)), [false, false, true, true, true, false]);
  same(found.map(({ upcoming }) => upcoming.length), [0, 1, 1, 1, 0, 0]);
});
