import { dayAfter, minuteOfWeek, opening } from "../hours.js";
import { same } from "./testing.js";

const week = ["mon", "tue", "wed", "thu", "fri", "sat", "sun"];
const lunch = { days: ["mon", "tue", "wed", "thu", "fri"], opens: "12:00", closes: "15:00" };
const dinner = { days: ["fri", "sat"], opens: "18:00", closes: "01:30" };

/** What is shown at a time such as `fri 17:59`. @param {string} time */
function at(time, hours = [dinner, lunch]) {
  const [day, clock] = time.split(" ");
  const [hour, minute] = clock.split(":").map(Number);
  const { isOpen, next, today } = opening(hours, (week.indexOf(day) * 24 + hour) * 60 + minute);
  return [isOpen || `${next.inDays} ${next.opens}`, ...today.map(({ opens }) => opens)];
}

Deno.test("a restaurant opens several times a day", () => {
  same(at("fri 11:59"), ["0 12:00", "12:00", "18:00"]);
  same(at("fri 12:00"), [true, "12:00", "18:00"]);
  same(at("fri 15:00"), ["0 18:00", "12:00", "18:00"]);
});

Deno.test("an evening lasts until after midnight", () => {
  same(at("sat 01:29"), [true, "12:00", "18:00"]);
  same(at("sat 01:30"), ["0 18:00", "18:00"]);
  same(at("sun 01:00"), [true, "18:00"]);
  same(at("sun 01:30"), ["1 12:00"]);
  same(at("mon 00:30", [{ days: ["sun"], opens: "20:00", closes: "02:00" }]), [true, "20:00"]);
});

Deno.test("a restaurant may open next week, or never close", () => {
  same(at("mon 15:00", [{ ...lunch, days: ["mon"] }]), ["7 12:00", "12:00"]);
  same(at("wed 05:59", [{ days: week, opens: "06:00", closes: "06:00" }]), [true, "06:00"]);
});

Deno.test("the restaurant's clock counts", () => {
  const sunday = Date.parse("2026-12-27T20:00:00Z");
  same(minuteOfWeek(sunday, "Asia/Kolkata"), 90);
  same(minuteOfWeek(sunday, "America/New_York"), (6 * 24 + 15) * 60);
  same(minuteOfWeek(sunday, "Nowhere/Else"), minuteOfWeek(sunday));
  same([1, 2, 7].map((days) => dayAfter(days, 90)), ["tomorrow", "Wednesday", "Monday"]);
});
