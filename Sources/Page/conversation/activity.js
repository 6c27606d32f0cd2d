/** A voice is louder than this root mean square, which is -36 dB. */
const quiet = 0.016;

/** In seconds. */
const times = {
  /** Shorter sounds are clatter. */
  onset: 0.1,
  /** Shorter silences are between words. */
  pause: 0.9,
  /** A steady sound counts as noise after about this long. */
  noise: 5,
};

/** Tells from a microphone's level whether somebody speaks. It is only for showing: the provider decides for itself. */
export class VoiceActivity {
  isSpeaking = false;
  /** The root mean square of the newest samples. */
  level = 0;
  #noise = 0;
  /** For how long the level has contradicted `isSpeaking`. */
  #doubt = 0;

  /** @param {Float32Array} samples @param {number} rate */
  hear(samples, rate) {
    const seconds = samples.length / rate;
    this.level = Math.sqrt(samples.reduce((sum, sample) => sum + sample * sample, 0) / samples.length);
    // It falls at once and rises slowly, so it stays at the level of the gaps between words.
    this.#noise = Math.min(this.level, this.#noise + (this.level - this.#noise) * seconds / times.noise);
    const isLoud = this.level > Math.max(quiet, 2.5 * this.#noise);
    this.#doubt = isLoud === this.isSpeaking ? 0 : this.#doubt + seconds;
    if (this.#doubt < (isLoud ? times.onset : times.pause)) return;
    this.isSpeaking = isLoud;
    this.#doubt = 0;
  }
}
