/**
 * Turns speech into text, by the server's transcription or by the browser's recognition.
 *
 * @module
 */

import { transcribe } from "../../client/dictation.js";
import { language, words } from "../all-words.js";
import { Pauses, waits } from "./pauses.js";

/**
 * @import { Speech } from "../../client/dictation.js"
 * @import { Send } from "../../client/requests.js"
 */

/**
 * One dictation, as its field sees it.
 *
 * @typedef {object} Listener
 * @property {AbortSignal} finish The speaker is done.
 * @property {AbortSignal} cancel Nothing more may be recorded or sent.
 * @property {(state: "dictating" | "transcribing") => void} enter
 * @property {(level: number) => void} level From 0 to 1.
 * @property {(text: string) => void} guess What has been recognized so far.
 */

/** @typedef {keyof typeof words.dictationTroubles} Trouble */

/** A dictation has given no text. */
export class NotHeard extends Error {
  /** @param {Trouble} trouble */
  constructor(trouble) {
    super(trouble);
    this.trouble = trouble;
  }
}

const browser = /** @type {any} */ (globalThis);

/**
 * How speech becomes text here.
 *
 * @param {Speech} speech
 * @param {Send} send
 * @returns {{ notice: string, listen?: (listener: Listener) => Promise<string> }} The notice says where the audio goes,
 *   or why there is only the keyboard.
 */
export function microphone({ transcription }, send) {
  if (!isSecureContext) return { notice: words.dictationTroubles.insecure };
  if (transcription && navigator.mediaDevices && browser.MediaRecorder) {
    /** @param {Listener} listener */
    const listen = async (listener) => {
      const audio = await record(listener);
      listener.enter("transcribing");
      return transcribe(send, audio, language());
    };
    return { notice: words.audioGoesTo(transcription.host), listen };
  }
  const Recognition = browser.SpeechRecognition ?? browser.webkitSpeechRecognition;
  if (!Recognition) return { notice: words.dictationTroubles.unsupported };
  return { notice: words.audioGoesToBrowser, listen: (listener) => recognize(new Recognition(), listener) };
}

/** A muted microphone stays below this level. Transcription invents words for silence. */
const muted = 0.001;

/** Records until a tap, a pause or the limit. @param {Listener} listener @returns {Promise<Blob>} */
async function record(listener) {
  // Safari runs only a context that is made during a tap.
  const context = new AudioContext();
  /** @type {MediaStream | undefined} */
  let stream;
  let timer;
  try {
    stream = await navigator.mediaDevices.getUserMedia({ audio: true }).catch(({ name }) => {
      throw new NotHeard(name === "NotAllowedError" || name === "SecurityError" ? "refused" : "noMicrophone");
    });
    listener.cancel.throwIfAborted();
    listener.finish.throwIfAborted();
    const meter = new AnalyserNode(context, { fftSize: 4096 });
    context.createMediaStreamSource(stream).connect(meter);
    const recorder = new MediaRecorder(stream, { audioBitsPerSecond: 32_000 });
    /** @type {Blob[]} */
    const parts = [];
    recorder.ondataavailable = ({ data }) => parts.push(data);
    const stopped = new Promise((resolve) => recorder.onstop = resolve);
    recorder.start();
    listener.enter("dictating");
    for (const signal of [listener.finish, listener.cancel]) signal.addEventListener("abort", () => recorder.stop());
    const [pauses, samples, began] = [new Pauses(), new Float32Array(meter.fftSize), performance.now()];
    let isSilent = false;
    timer = setInterval(() => {
      meter.getFloatTimeDomainData(samples);
      const level = Math.hypot(...samples) / Math.sqrt(samples.length);
      listener.level(Math.min(1, level * 8));
      // Without levels only a tap or the limit ends it.
      const end = pauses.hear(context.state === "running" ? level : muted * 20, performance.now() - began);
      isSilent = end === "silent";
      if (end) recorder.stop();
    }, 80);
    await stopped;
    listener.cancel.throwIfAborted();
    if (isSilent || pauses.loudest < muted) throw new NotHeard("noSpeech");
    return new Blob(parts, { type: parts[0]?.type });
  } finally {
    clearInterval(timer);
    for (const track of stream?.getTracks() ?? []) track.stop();
    context.close();
  }
}

/** By the errors of the Web Speech API. @type {Record<string, Trouble>} */
const troubles = {
  "not-allowed": "refused",
  "service-not-allowed": "unsupported",
  "language-not-supported": "unsupported",
  "audio-capture": "noMicrophone",
  "no-speech": "noSpeech",
};

/**
 * The browser decides when the speaker has paused. Its continuous mode repeats words on Android.
 *
 * @param {any} recognition
 * @param {Listener} listener
 * @returns {Promise<string>}
 */
const recognize = (recognition, listener) =>
  new Promise((resolve, reject) => {
    let text = "";
    /** @type {Trouble | undefined} */
    let trouble;
    const limit = setTimeout(() => recognition.stop(), waits.longest);
    Object.assign(recognition, {
      lang: document.documentElement.lang,
      interimResults: true,
      onaudiostart: () => listener.enter("dictating"),
      /** @param {{ results: SpeechRecognitionResultList }} event */
      onresult: ({ results }) => {
        text = Array.from(results, (result) => result[0].transcript.trim()).join(" ");
        listener.guess(text);
      },
      /** @param {{ error: string }} event */
      onerror: ({ error }) => trouble = troubles[error] ?? "failed",
      onend: () => {
        clearTimeout(limit);
        if (trouble && !text) reject(new NotHeard(trouble));
        else resolve(text);
      },
    });
    listener.finish.addEventListener("abort", () => recognition.stop());
    listener.cancel.addEventListener("abort", () => recognition.abort());
    recognition.start();
  });
