/** A voice is louder than this root mean square, which is -40 dB. */
const quiet = 0.01;

/** And this many times louder than the noise. */
const margin = 2.5;

/** In seconds. */
const times = {
  /** Shorter sounds are clatter. */
  onset: 0.1,
  /** Shorter silences are between words. */
  pause: 0.9,
  /** A steady sound counts as noise after about this long. */
  noise: 5,
  /** The loudest sound is forgotten after about this long. */
  peak: 15,
};

/** Tells from a microphone's level whether somebody speaks. */
export class VoiceActivity {
  isSpeaking = false;
  /** For a meter, from 0 to 1. */
  level = 0;
  /** Seconds since the last word; undefined before the first. @type {number | undefined} */
  silence;
  /** The highest root mean square, which fades. */
  peak = 0;
  #noise = 0;
  /** For how long the level has contradicted `isSpeaking`. */
  #doubt = 0;

  /** False if there was only a steady sound, which passes for speech at first. */
  get standsOut() {
    return this.peak > margin * this.#noise;
  }

  /** @param {Float32Array} samples The newest. @param {number} seconds Since the last ones. */
  hear(samples, seconds) {
    const level = Math.sqrt(samples.reduce((sum, sample) => sum + sample * sample, 0) / samples.length);
    this.level = Math.min(1, level * 8);
    this.peak = Math.max(level, this.peak * Math.exp(-seconds / times.peak));
    // It falls at once and rises slowly, so it stays at the level of the gaps between words.
    this.#noise = Math.min(level, this.#noise + (level - this.#noise) * seconds / times.noise);
    // Other tables are not steady, but far below a voice at the microphone.
    const isLoud = level > Math.max(quiet, margin * this.#noise, this.peak / 10);
    this.#doubt = isLoud === this.isSpeaking ? 0 : this.#doubt + seconds;
    if (this.#doubt >= (isLoud ? times.onset : times.pause)) [this.isSpeaking, this.#doubt] = [isLoud, 0];
    if (isLoud && this.isSpeaking) this.silence = 0;
    else if (this.silence !== undefined) this.silence += seconds;
  }
}
