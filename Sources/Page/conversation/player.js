import { Resampler } from "./resampler.js";

/** In seconds. */
const times = {
  /** After a silence, playing waits this long, so that the next piece may be late without a gap. */
  lead: 0.12,
  /** So much is handed to the browser in advance, which spends time on each piece that it holds. */
  ahead: 1.5,
  /** Audio beyond this much is dropped. The captions still have the words. */
  queue: 180,
};

/** Plays the agent's voice without gaps. It arrives in pieces, faster than it is spoken. */
export class Player {
  /** @type {Float32Array[]} */
  #waiting = [];
  /** @type {Set<AudioBufferSourceNode>} */
  #playing = new Set();
  /** The context's frame at which the last scheduled piece ends. */
  #until = 0;
  /** Seconds since the last `stop`: all that was accepted, what of it is scheduled, and where the last answer begins. */
  #seconds = { accepted: 0, scheduled: 0, answer: 0 };
  /** Of the answer that was stopped last. The server asks again after the guest has interrupted. */
  #playedMillis = 0;
  #context;
  #rate;
  #resampler;
  #changed;

  /**
   * @param {AudioContext} context
   * @param {number} rate Of the samples.
   * @param {() => void} changed Called when `isPlaying` changes by itself or by `add`.
   */
  constructor(context, rate, changed) {
    this.#context = context;
    this.#rate = rate;
    this.#resampler = new Resampler(rate, context.sampleRate);
    this.#changed = changed;
  }

  get isPlaying() {
    return this.#playing.size > 0;
  }

  /** @param {Float32Array} samples @param {boolean} isFirst Whether they begin an answer. */
  add(samples, isFirst) {
    const seconds = this.#seconds;
    if (isFirst) seconds.answer = seconds.accepted;
    const accepted = seconds.accepted + samples.length / this.#rate;
    if (accepted - seconds.scheduled > times.queue) return;
    seconds.accepted = accepted;
    const wasPlaying = this.isPlaying;
    this.#waiting.push(samples);
    this.#schedule();
    if (this.isPlaying !== wasPlaying) this.#changed();
  }

  /** Falls silent, and drops what waits. @returns {number} The milliseconds that were played of the last answer. */
  stop() {
    const { accepted, scheduled, answer } = this.#seconds;
    if (accepted > 0) this.#playedMillis = Math.max(0, scheduled - this.#ahead - answer) * 1000;
    for (const source of this.#playing) source.stop();
    this.#playing.clear();
    this.#waiting = [];
    this.#until = 0;
    this.#seconds = { accepted: 0, scheduled: 0, answer: 0 };
    this.#resampler = new Resampler(this.#rate, this.#context.sampleRate);
    return this.#playedMillis;
  }

  /** The seconds until all that is scheduled has been played. */
  get #ahead() {
    return Math.max(0, this.#until / this.#context.sampleRate - this.#context.currentTime);
  }

  #schedule() {
    const context = this.#context;
    const { sampleRate } = context;
    while (this.#waiting.length > 0 && (this.#ahead < times.ahead || this.#playing.size < 2)) {
      const piece = /** @type {Float32Array} */ (this.#waiting.shift());
      this.#seconds.scheduled += piece.length / this.#rate;
      const samples = this.#resampler.convert(piece);
      if (samples.length === 0) continue;
      const source = context.createBufferSource();
      source.buffer = context.createBuffer(1, samples.length, sampleRate);
      source.buffer.copyToChannel(samples, 0);
      source.connect(context.destination);
      source.onended = () => {
        if (!this.#playing.delete(source)) return;
        this.#schedule();
        if (!this.isPlaying) this.#changed();
      };
      if (this.#ahead === 0) this.#until = Math.round((context.currentTime + times.lead) * sampleRate);
      source.start(this.#until / sampleRate);
      this.#until += samples.length;
      this.#playing.add(source);
    }
  }
}
