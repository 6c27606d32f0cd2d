/** In milliseconds. */
export const waits = {
  /** For the first word. */
  speech: 8000,
  /** After the last one. People pause between dishes. */
  pause: 2000,
  /** For a whole dictation. */
  longest: 30_000,
};

/** Below this root mean square of samples there is no speech. It is -40 dB. */
const quiet = 0.01;

/** Tells from a microphone's levels when somebody has finished. */
export class Pauses {
  loudest = 0;
  /** @type {number | undefined} */
  #spokeAt;

  /**
   * @param {number} level The root mean square of the newest samples, from 0 to 1.
   * @param {number} millis Since the recording began.
   * @returns {"finished" | "silent" | undefined} Undefined while it goes on.
   */
  hear(level, millis) {
    this.loudest = Math.max(this.loudest, level);
    // A restaurant is never silent, but its noise is far below a voice at the microphone.
    if (level > Math.max(quiet, this.loudest / 10)) this.#spokeAt = millis;
    if (this.#spokeAt === undefined) return millis >= waits.speech ? "silent" : undefined;
    return millis - this.#spokeAt >= waits.pause || millis >= waits.longest ? "finished" : undefined;
  }
}
