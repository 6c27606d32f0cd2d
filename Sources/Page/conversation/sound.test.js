import { VoiceActivity } from "../shared/microphone/activity.js";
import { same } from "../shared/tests/testing.js";
import { Player } from "./player.js";
import { Resampler } from "./resampler.js";

/** @param {number} hertz @param {number} rate @param {number} seconds */
const tone = (hertz, rate, seconds, height = 1) =>
  new Float32Array(Math.round(rate * seconds)).map((_, index) => height * Math.sin(2 * Math.PI * hertz * index / rate));

/** In pieces of uneven lengths. @param {Float32Array} samples @param {number} from @param {number} to */
function converted(samples, from, to) {
  const resampler = new Resampler(from, to);
  const all = [];
  for (let start = 0, length = 1; start < samples.length; start += length, length = length * 7 % 1000) {
    all.push(...resampler.convert(samples.subarray(start, start + length)));
  }
  return all;
}

Deno.test("a tone is the same tone at another rate, wherever the stream is cut", () => {
  for (const [from, to] of [[48_000, 16_000], [44_100, 16_000], [44_100, 24_000], [24_000, 44_100], [8000, 24_000]]) {
    const [made, wanted] = [converted(tone(1000, from, 0.5), from, to), tone(1000, to, 0.5)];
    same(wanted.length - made.length < to * 0.002, true);
    same(made.slice(100).every((sample, index) => Math.abs(sample - wanted[100 + index]) < 0.005), true);
  }
});

Deno.test("a tone that the lower rate cannot hold does not come back as another", () => {
  same(
    converted(tone(10_000, 48_000, 0.2), 48_000, 16_000).slice(100).every((sample) => Math.abs(sample) < 0.005),
    true,
  );
});

Deno.test("speech lasts over the gaps between words, and neither clatter nor a fan is speech", () => {
  const activity = new VoiceActivity();
  /** @param {number} height @param {number} seconds */
  const hear = (height, seconds) => {
    for (let piece = 0; piece < seconds / 0.04; piece++) activity.hear(tone(200, 8000, 0.04, height), 0.04);
    return activity.isSpeaking;
  };
  same([hear(0.5, 0.04), hear(0, 0.2), hear(0.2, 0.4), hear(0, 0.4), hear(0, 0.8)], [false, false, true, true, false]);
  same([hear(0.05, 10), hear(0.4, 0.4)], [false, true]);
});

/** A player on a loudspeaker whose time the test sets. @param {number} rate Of the agent's voice. */
function loudspeaker(rate) {
  /** @type {{ from: number, until: number, onended?: () => void }[]} */
  const pieces = [];
  const context = {
    sampleRate: 48_000,
    currentTime: 0,
    createBuffer: (/** @type {number} */ _channels, /** @type {number} */ length) => ({ length, copyToChannel() {} }),
    createBufferSource: () => ({
      buffer: { length: 0 },
      connect() {},
      stop() {},
      /** @param {number} time */
      start(time) {
        const from = Math.round(time * 48_000);
        pieces.push(Object.assign(this, { from, until: from + this.buffer.length }));
      },
    }),
  };
  let ended = 0;
  /** @param {number} time */
  const playUntil = (time) => {
    for (; pieces[ended]?.until <= time * 48_000; ended++) {
      context.currentTime = pieces[ended].until / 48_000;
      pieces[ended].onended?.();
    }
    context.currentTime = time;
  };
  return { player: new Player(/** @type {any} */ (context), rate, () => {}), pieces, playUntil };
}

Deno.test("an answer is played without gaps, and an interruption says how much of it was heard", () => {
  const { player, pieces, playUntil } = loudspeaker(24_000);
  // An answer of 1 s, and one of 5 s.
  for (let piece = 0; piece < 60; piece++) player.add(new Float32Array(2400), piece === 0 || piece === 10);
  playUntil(pieces[0].from / 48_000 + 3.5);
  same(pieces.slice(1).every(({ from }, index) => from === pieces[index].until), true);
  same([player.isPlaying, Math.round(player.stop() / 10), player.isPlaying], [true, 250, false]);
});

Deno.test("no more than three minutes wait to be played", () => {
  const { player, pieces, playUntil } = loudspeaker(48_000);
  const second = new Float32Array(48_000);
  for (let count = 0; count < 1000; count++) player.add(second, count === 0);
  playUntil(1000);
  same([pieces.length, player.isPlaying], [182, false]);
});
