/**
 * Changes the rate of a stream of samples.
 *
 * Browsers cannot be left to do that: Firefox connects a microphone only to a context with the device's rate, and all of
 * them resample each played piece by itself, which clicks at its ends. Each new sample is a weighted sum of the old ones
 * around its time. The weights are a windowed sinc, which also removes the tones that the lower rate cannot hold.
 *
 * @module
 */

/** The sinc's zeros on each side. More cut more sharply, and cost more. */
const zeros = 12;

/** Weights between two old samples. */
const steps = 256;

export class Resampler {
  #from;
  #to;
  /** How many old samples on each side count. */
  #reach;
  /** By distance, in `steps`. */
  #weights;
  /** The old samples that are still needed. */
  #kept;
  /** The next new sample's place in them, times `#to`: a whole number, so that nothing drifts. */
  #place;

  /** @param {number} from Samples per second. @param {number} to */
  constructor(from, to) {
    const cutoff = 0.9 * Math.min(1, to / from);
    const reach = Math.ceil(zeros / cutoff);
    this.#from = from;
    this.#to = to;
    this.#reach = reach;
    this.#weights = new Float32Array(reach * steps + 1).map((_, index) => {
      const angle = Math.PI * index / steps;
      return index === 0 ? cutoff : Math.sin(cutoff * angle) / angle * (1 + Math.cos(angle / reach)) / 2;
    });
    this.#kept = new Float32Array(reach);
    this.#place = reach * to;
  }

  /**
   * @param {Float32Array} samples The next ones.
   * @returns {Float32Array<ArrayBuffer>} It lags by about a millisecond.
   */
  convert(samples) {
    const [from, to, reach, weights] = [this.#from, this.#to, this.#reach, this.#weights];
    if (from === to) return samples.slice();
    const old = new Float32Array(this.#kept.length + samples.length);
    old.set(this.#kept);
    old.set(samples, this.#kept.length);
    const made = new Float32Array(Math.max(0, Math.ceil(((old.length - reach) * to - this.#place) / from)));
    for (let index = 0; index < made.length; index++, this.#place += from) {
      const time = this.#place / to;
      const middle = Math.floor(time);
      let sum = 0;
      for (let near = middle - reach + 1; near <= middle + reach; near++) {
        sum += old[near] * weights[Math.round(Math.abs(near - time) * steps)];
      }
      made[index] = sum;
    }
    const used = Math.floor(this.#place / to) - reach;
    this.#kept = old.slice(used);
    this.#place -= used * to;
    return made;
  }
}
