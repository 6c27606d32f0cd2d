import { VoiceActivity } from "../microphone/activity.js";
import { same } from "../tests/testing.js";
import { endingOf } from "./ending.js";

/**
 * How and at which second a recording ends.
 *
 * @param {number[]} levels One for each second. The last one lasts.
 * @param {number} [dip] What is left of a level between two syllables.
 */
function end(levels, dip = 0.2) {
  const activity = new VoiceActivity();
  for (let step = 0;; step++) {
    const level = levels[Math.min(step >> 3, levels.length - 1)] * (step % 4 === 0 ? dip : 1);
    activity.hear(Float32Array.of(level), 1 / 8);
    const how = endingOf(activity, (step + 1) * 125);
    if (how) return [how, (step + 1) / 8];
  }
}

Deno.test("a dictation ends after a pause, also in a restaurant's noise, but not between two dishes", () => {
  same(end([0, 0, 0, 0.2, 0, 0.1, 0]), ["finished", 8]);
  same(end([0.02, 0.3, 0.3, 0.02]), ["finished", 5]);
});

Deno.test("a fan does not end a dictation before its first word", () => {
  same(end([0.03, 0.03, 0.03, 0.03, 0.03, 0.03, 0.2, 0.03], 1), ["finished", 9]);
});

Deno.test("a dictation ends without speech, and at its limit", () => {
  same(end([0.004]), ["silent", 8]);
  same(end([0.2]), ["finished", 30]);
});
