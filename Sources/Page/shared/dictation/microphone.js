/**
 * Turns speech into text, by the server's transcription or by the browser's recognition.
 *
 * @module
 */

import { transcribe } from "../../client/dictation.js";
import { language, words } from "../all-words.js";
import { VoiceActivity } from "../microphone/activity.js";
import { allowMicrophone } from "../microphone/audio-session.js";
import { troubleOf } from "../microphone/troubles.js";
// As a whole, because a restaurant's own text.js may lack the key.
import * as texts from "../text.js";
import { endingOf, waits } from "./ending.js";
import { spokenLanguage } from "./language.js";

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
      const audio = await withMicrophone(() => record(listener));
      listener.enter("transcribing");
      const isChosen = Boolean(
        texts.readStorage(() => sessionStorage[texts.languageKey] ?? localStorage[texts.languageKey]),
      );
      return transcribe(send, audio, spokenLanguage({ page: language(), isChosen, device: navigator.language }));
    };
    return { notice: words.audioGoesTo(transcription.host), listen };
  }
  const Recognition = browser.SpeechRecognition ?? browser.webkitSpeechRecognition;
  if (!Recognition) return { notice: words.dictationTroubles.unsupported };
  return {
    notice: words.audioGoesToBrowser,
    listen: (listener) => withMicrophone(() => recognize(new Recognition(), listener)),
  };
}

/** @template Result @param {() => Promise<Result>} listen */
function withMicrophone(listen) {
  const release = allowMicrophone();
  return listen().finally(release);
}

/** How long recognition may take to end, in milliseconds. On an iPhone's installed page it may never say anything. */
const stopTimeout = 3000;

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
      throw new NotHeard(troubleOf(name, "no_microphone"));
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
    const [activity, samples, began] = [new VoiceActivity(), new Float32Array(meter.fftSize), performance.now()];
    let [millis, isSilent] = [0, false];
    timer = setInterval(() => {
      const before = millis;
      millis = performance.now() - began;
      // Without levels only a tap or the limit ends it.
      if (context.state !== "running") return millis >= waits.longest && recorder.stop();
      meter.getFloatTimeDomainData(samples);
      activity.hear(samples, (millis - before) / 1000);
      listener.level(activity.level);
      const ending = endingOf(activity, millis);
      isSilent = ending === "silent";
      if (ending) recorder.stop();
    }, 80);
    await stopped;
    listener.cancel.throwIfAborted();
    if (isSilent || context.state === "running" && activity.peak < muted) throw new NotHeard("no_speech");
    return new Blob(parts, { type: parts[0]?.type });
  } finally {
    clearInterval(timer);
    for (const track of stream?.getTracks() ?? []) track.stop();
    context.close();
  }
}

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
    const end = () => {
      clearTimeout(limit);
      if (trouble && !text) reject(new NotHeard(trouble));
      else resolve(text);
    };
    const abort = () => {
      recognition.abort();
      end();
    };
    const stop = () => {
      clearTimeout(limit);
      limit = setTimeout(() => {
        trouble ??= "failed";
        abort();
      }, stopTimeout);
      recognition.stop();
    };
    let limit = setTimeout(stop, waits.longest);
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
      onerror: ({ error }) => trouble = troubleOf(error, error === "no-speech" ? "no_speech" : "failed"),
      onend: end,
    });
    listener.finish.addEventListener("abort", stop);
    listener.cancel.addEventListener("abort", abort);
    recognition.start();
  });
