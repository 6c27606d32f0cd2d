/**
 * Runs on the browser's audio thread, and hands the microphone's samples to the page in pieces of 40 ms.
 *
 * @module
 */

/** @type {any} */
const worklet = globalThis;

class Capture extends worklet.AudioWorkletProcessor {
  #piece = new Float32Array(Math.round(worklet.sampleRate * 0.04));
  #count = 0;

  /** @param {Float32Array[][]} inputs */
  process([[samples = new Float32Array()]]) {
    for (const sample of samples) {
      this.#piece[this.#count++] = sample;
      if (this.#count < this.#piece.length) continue;
      this.port.postMessage(this.#piece);
      this.#count = 0;
    }
    return true;
  }
}

worklet.registerProcessor("capture", Capture);
