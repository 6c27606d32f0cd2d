import { same } from "../tests/testing.js";
import { Pauses } from "./pauses.js";

/** How and at which second a recording ends. @param {number[]} levels One for each second. The last one lasts. */
function end(levels) {
  const pauses = new Pauses();
  for (let second = 0;; second++) {
    const how = pauses.hear(levels[Math.min(second, levels.length - 1)], second * 1000);
    if (how) return [how, second];
  }
}

Deno.test("a dictation ends after a pause, also in a restaurant's noise, but not between two dishes", () => {
  same(end([0, 0, 0, 0.2, 0, 0.1, 0]), ["finished", 7]);
  same(end([0.02, 0.3, 0.3, 0.02]), ["finished", 4]);
});

Deno.test("a dictation ends without speech, and at its limit", () => {
  same(end([0.004]), ["silent", 8]);
  same(end([0.2]), ["finished", 30]);
});
