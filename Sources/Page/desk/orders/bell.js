/**
 * A bell that rings until somebody takes the new orders.
 *
 * @module
 */

import { readStorage } from "../../shared/text.js";

const pause = 4000;
const key = "stonepot:desk-muted";

export class Bell {
  /** @type {AudioContext | undefined} */
  #audio;
  /** @type {ReturnType<typeof setInterval> | undefined} */
  #timer;
  isMuted = readStorage(() => localStorage.getItem(key)) === "1";

  /** @param {() => void} changed Called when the sound may or may not be heard now. */
  constructor(changed) {
    this.changed = changed;
    // Browsers only play sounds after the first tap. The hint above the view may go only when the tap is over.
    addEventListener("click", () => this.wake(), { once: true });
    addEventListener("keydown", () => this.wake(), { once: true });
  }

  /** Whether a ring would be heard. */
  get isAwake() {
    return this.#audio?.state === "running";
  }

  async wake() {
    this.#audio ??= new AudioContext();
    await this.#audio.resume();
    this.changed();
  }

  /** @param {boolean} isMuted */
  mute(isMuted) {
    this.isMuted = isMuted;
    readStorage(() => localStorage.setItem(key, isMuted ? "1" : "0"));
    this.changed();
  }

  /** Rings now and every few seconds, or stops. @param {boolean} isNeeded */
  ring(isNeeded) {
    if (isNeeded === (this.#timer !== undefined)) return;
    clearInterval(this.#timer);
    this.#timer = isNeeded ? setInterval(() => this.#strike(), pause) : undefined;
    if (isNeeded) this.#strike();
  }

  /** Two tones, like a counter's bell. */
  #strike() {
    const audio = this.#audio;
    if (!audio || audio.state !== "running" || this.isMuted) return;
    for (const [start, pitch] of [[0, 1319], [.18, 1568]]) {
      const at = audio.currentTime + start;
      const [tone, volume] = [audio.createOscillator(), audio.createGain()];
      tone.frequency.value = pitch;
      volume.gain.setValueAtTime(.5, at);
      volume.gain.exponentialRampToValueAtTime(.001, at + .9);
      tone.connect(volume).connect(audio.destination);
      tone.start(at);
      tone.stop(at + 1);
    }
  }
}
