/**
 * A bell that rings until somebody takes the new orders.
 *
 * @module
 */

import { playInSilentMode } from "../../shared/microphone/audio-session.js";
import { readStorage } from "../../shared/text.js";

const pause = 4000;
const key = "stonepot:desk-muted";

/** Each tone's start in seconds, and its pitch in hertz. A new order sounds like a counter's bell, and a change falls. */
const tunes = {
  order: [[0, 1319], [.18, 1568]],
  change: [[0, 988], [.25, 784], [.5, 587], [1, 988], [1.25, 784], [1.5, 587]],
};

export class Bell {
  /** @type {AudioContext | undefined} */
  #audio;
  /** @type {ReturnType<typeof setInterval> | undefined} */
  #timer;
  /** After an interruption Safari may call a context running whose clock stands still. */
  #isStalled = false;
  #lastTime = -1;
  isMuted = readStorage(() => localStorage.getItem(key)) === "1";

  /** @param {() => void} changed Called when the sound may or may not be heard now. */
  constructor(changed) {
    this.changed = changed;
    // Browsers only play sounds after the first tap. The hint above the view may go only when the tap is over.
    for (const type of ["click", "keydown"]) addEventListener(type, () => this.#wake());
    document.addEventListener("visibilitychange", () => this.#resume());
    setInterval(() => this.#watch(), pause);
  }

  /** Whether a ring would be heard. */
  get isAwake() {
    return this.#audio?.state === "running" && !this.#isStalled;
  }

  /** Must be called during a tap. */
  #wake() {
    if (this.isAwake) return;
    playInSilentMode();
    if (this.#isStalled) this.#audio?.close();
    if (this.#isStalled || !this.#audio || this.#audio.state === "closed") {
      [this.#audio, this.#isStalled, this.#lastTime] = [new AudioContext(), false, -1];
      this.#audio.onstatechange = this.changed;
    }
    this.#resume();
  }

  /** A locked screen, a call or another app interrupts the sound. If resuming is refused, `changed` shows that. */
  #resume() {
    this.#audio?.resume().then(this.changed, this.changed);
  }

  #watch() {
    if (!this.#audio) return;
    const { state, currentTime } = this.#audio;
    [this.#isStalled, this.#lastTime] = [state === "running" && currentTime === this.#lastTime, currentTime];
    if (state !== "running") this.#resume();
    this.changed();
  }

  /** @param {boolean} isMuted */
  mute(isMuted) {
    this.isMuted = isMuted;
    readStorage(() => localStorage.setItem(key, isMuted ? "1" : "0"));
    this.changed();
  }

  /** @type {Set<string>} */
  #causes = new Set();

  /** Rings now and every few seconds, until no cause is left. @param {"order" | "bill"} cause @param {boolean} holds */
  ring(cause, holds) {
    if (holds) this.#causes.add(cause);
    else this.#causes.delete(cause);
    const isNeeded = this.#causes.size > 0;
    if (isNeeded === (this.#timer !== undefined)) return;
    clearInterval(this.#timer);
    this.#timer = isNeeded ? setInterval(() => this.#strike(tunes.order), pause) : undefined;
    if (isNeeded) this.#strike(tunes.order);
  }

  /** @param {keyof tunes} tune */
  ringOnce(tune) {
    this.#strike(tunes[tune]);
  }

  /** @param {number[][]} tune */
  #strike(tune) {
    const audio = this.#audio;
    if (!audio || audio.state !== "running" || this.isMuted) return;
    for (const [start, pitch] of tune) {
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
