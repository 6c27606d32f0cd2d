import { isSameDay, keepTimeOf } from "../days.js";
import { clock, dayAndTime, dialled, locale, money, offeredLanguages, useFormats } from "../text.js";
import { same } from "./testing.js";

Deno.test("times and days are the restaurant's", () => {
  const time = Date.UTC(2026, 11, 24, 18, 20);
  try {
    useFormats({}, "en-IN");
    keepTimeOf("Asia/Kathmandu");
    same(/^25 Dec 2026.* 12:05\sam$/.test(dayAndTime(time)), true);
    same(/^12:05\sam/.test(clock(time)), true);
    same([isSameDay(time, time - 600_000), isSameDay(time, time + 23 * 3_600_000)], [false, true]);
    keepTimeOf();
    const onDevice = clock(time);
    keepTimeOf("Mars/Olympus");
    same(clock(time), onDevice);
  } finally {
    keepTimeOf();
  }
});

Deno.test("amounts follow the restaurant's country, and times the reader's device, unless that is a desk", () => {
  /** @type {[import("../text.js").Place, string, string, string][]} */
  const rows = [
    [{ country: "DE" }, "de-DE", "EUR", "123.456,50 € | 24 Dec 2026, 18:20 | en-GB"],
    [{ country: "DE" }, "en", "EUR", "123.456,50 € | 24 Dec 2026, 18:20 | en-GB"],
    [{ country: "DE" }, "en-US", "EUR", "123.456,50 € | Dec 24, 2026, 6:20 PM | en-US"],
    [{ country: "DE", isDesk: true }, "en-US", "EUR", "123.456,50 € | 24 Dec 2026, 18:20 | en-GB"],
    [{}, "fr", "EUR", "123 456,50 € | 24 Dec 2026, 18:20 | en-GB"],
    [{ country: "CA" }, "fr-CA", "CAD", "123 456,50 $ | 24 Dec 2026, 18:20 | en-GB"],
    [{ country: "US" }, "en-US@posix", "USD", "$123,456.50 | Dec 24, 2026, 6:20 PM | en-US"],
    [{ country: "IN" }, "ta-IN", "INR", "₹1,23,456.50 | 24 Dec 2026, 6:20 pm | en-IN"],
    [{ country: "IN" }, "de-DE", "INR", "₹1,23,456.50 | 24 Dec 2026, 18:20 | en-GB"],
    [{ country: "EG" }, "ar-EG", "USD", "$123,456.50 | Dec 24, 2026, 6:20 PM | en"],
  ];
  try {
    keepTimeOf("UTC");
    for (const [place, device, currency, expected] of rows) {
      useFormats(place, device);
      const shown = [money(123_456.5, currency), dayAndTime(Date.UTC(2026, 11, 24, 18, 20)), locale];
      same(shown.join(" | ").replace(/\s/g, " "), expected);
    }
  } finally {
    keepTimeOf();
    useFormats();
  }
});

Deno.test("Hindi is offered in India, and without a country where prices are in rupees", () => {
  const places = [{ country: "IN", currency: "USD" }, { country: "DE" }, { currency: "EUR" }, {}];
  same(places.map((place) => (useFormats(place), offeredLanguages().join())), ["en,hi", "en", "en", "en,hi"]);
});

Deno.test("a phone number is called as it is written", () => {
  same(dialled("+91 (80) 4123-4567"), "+918041234567");
  same(dialled("Shop: 080 4123 4567, 4123 4568"), "08041234567");
});
