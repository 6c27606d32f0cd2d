import { isSameDay, keepTimeOf } from "../days.js";
import { clock, dayAndTime, dialled } from "../text.js";
import { same } from "./testing.js";

Deno.test("times and days are the restaurant's", () => {
  const time = Date.UTC(2026, 11, 24, 18, 20);
  try {
    keepTimeOf("Asia/Kathmandu");
    same(/^25 Dec 2026.* 12:05\sam$/.test(dayAndTime(time)), true);
    same(/^12:05\sam/.test(clock(time)), true);
    same([isSameDay(time, time - 600_000), isSameDay(time, time + 23 * 3_600_000)], [false, true]);
    keepTimeOf();
    const onDevice = clock(time);
    keepTimeOf("GMT+5:30");
    same(clock(time), onDevice);
  } finally {
    keepTimeOf();
  }
});

Deno.test("a phone number is called as it is written", () => {
  same(dialled("+91 (80) 4123-4567"), "+918041234567");
  same(dialled("Shop: 080 4123 4567, 4123 4568"), "08041234567");
});
