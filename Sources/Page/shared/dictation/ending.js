/** @import { VoiceActivity } from "../microphone/activity.js" */

/** In milliseconds. */
export const waits = {
  /** For the first word. */
  speech: 8000,
  /** After the last one. People pause between dishes. */
  pause: 2000,
  /** For a whole dictation. */
  longest: 30_000,
};

/**
 * Whether a recording is over.
 *
 * @param {VoiceActivity} activity
 * @param {number} millis Since it began.
 * @returns {"finished" | "silent" | undefined} Undefined while it goes on.
 */
export function endingOf({ silence, standsOut }, millis) {
  const isLate = millis >= waits.speech;
  if (silence === undefined) return isLate ? "silent" : undefined;
  // After mere noise the first word may still come.
  const hasPaused = silence * 1000 >= waits.pause && (standsOut || isLate);
  return hasPaused || millis >= waits.longest ? "finished" : undefined;
}
