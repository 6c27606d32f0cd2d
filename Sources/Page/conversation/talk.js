import { Conversation } from "../client/conversation.js";
import { hasEnded } from "../client/stonepot.js";
import { guest, ownCode, token } from "../shared/entry.js";
import { VoiceActivity } from "../shared/microphone/activity.js";
import { playInSilentMode } from "../shared/microphone/audio-session.js";
import { troubleOf } from "../shared/microphone/troubles.js";
import { openMicrophone } from "./microphone.js";
import { Player } from "./player.js";
import { Resampler } from "./resampler.js";

/** @import { Session } from "../shared/session.js" */

/** `open`: hands-free. `push`: while a button is down. `typed`: without a microphone. @typedef {"open" | "push" | "typed"} Mode */

/** A table's next round, or a circle's order. @typedef {{ sessionId: string } | { circleId: string }} Next */

/**
 * @typedef {object} Watcher
 * @property {(conversation: Conversation) => void} connected
 * @property {() => void} changed
 * @property {(level: number) => void} level Of what is sent, from 0 to 1.
 * @property {(next: Next) => void} movedOn The agent has taken the guest into another order, and has finished.
 */

/** In milliseconds. */
const times = {
  /** People let go of the button during their last syllable. */
  tail: 250,
  /** How long the agent may take to say that it has placed the order. */
  lastWords: 15_000,
};

/** One conversation with its microphone and loudspeaker, from the tap that starts it to its end. */
export class Talk {
  /** `closing`: the microphone is off, and the agent finishes. @type {"opening" | "live" | "reconnecting" | "closing" | "ended"} */
  state = "opening";
  /** Why it is closing or has ended: a key of `words.talkEndings`, or empty if the guest wanted that. */
  reason = "";
  /** By `performance.now()`. */
  endsAt = Infinity;
  isMuted = false;
  /** Whether the button of push-to-talk is down. */
  isHeld = false;
  /** Safari runs only a context that is made during a tap. */
  #context = new AudioContext();
  #listening = new AbortController();
  #running = new AbortController();
  /** Only for showing: the provider decides for itself when the guest speaks. */
  #activity = new VoiceActivity();
  /** @type {Conversation | undefined} */
  #conversation;
  /** @type {MediaStreamTrack | undefined} */
  #microphone;
  /** @type {Resampler | undefined} */
  #resampler;
  /** @type {Player | undefined} */
  #player;
  /** Set from the release of the button until its audio ends. @type {ReturnType<typeof setTimeout> | undefined} */
  #tail;
  /** What is still to come while it is closing. @type {"answer" | "rest" | undefined} */
  #awaited;
  /** Ends the wait for it. @type {ReturnType<typeof setTimeout> | undefined} */
  #patience;
  /** Where the agent has gone on to. @type {Next | undefined} */
  #next;
  #isMarked = false;
  #session;
  #watcher;

  /** @param {Session} session @param {Mode} mode @param {Watcher} watcher */
  constructor(session, mode, watcher) {
    this.mode = mode;
    this.#session = session;
    this.#watcher = watcher;
    const { signal } = this.#running;
    document.addEventListener("visibilitychange", () => document.hidden && this.end("hidden"), { signal });
    addEventListener("pagehide", () => this.end("hidden"), { signal });
    addEventListener("offline", () => this.#close("network"), { signal });
    const { room } = session;
    const forget = room.on("change", ({ message, isOwn }) => {
      if (!room.order || !hasEnded(room.order)) return;
      const isByAgent = isOwn && message?.type === "order_finalized" && !session.isPlacing;
      if (this.state === "closing") return;
      if (isByAgent && this.isOpen) this.#awaitLastWords();
      else this.end();
    });
    signal.addEventListener("abort", forget);
    this.#open().catch(() => this.end("network"));
  }

  get isAgentSpeaking() {
    return this.#player?.isPlaying ?? false;
  }

  /** Whether the agent hears what the guest says or types. */
  get isOpen() {
    return this.state === "live" || this.state === "reconnecting";
  }

  /** @param {boolean} isHeld */
  hold(isHeld) {
    if (isHeld === this.isHeld || !this.isOpen) return;
    this.isHeld = isHeld;
    if (isHeld) {
      this.interrupt();
      if (this.#tail === undefined) this.#conversation?.setSpeaking(true);
      clearTimeout(this.#tail);
      this.#tail = undefined;
    } else {
      this.#tail = setTimeout(() => {
        this.#tail = undefined;
        this.#conversation?.setSpeaking(false);
      }, times.tail);
    }
    this.#mark(isHeld);
    this.#watcher.changed();
  }

  /** The provider then gets silence, by which it knows that a sentence is over. @param {boolean} isMuted */
  mute(isMuted) {
    this.isMuted = isMuted;
    if (this.#microphone) this.#microphone.enabled = !isMuted;
    this.#watcher.changed();
  }

  /** @param {string} text */
  type(text) {
    this.interrupt();
    this.#conversation?.sendText(text);
  }

  /** Stops the agent, if it is speaking. */
  interrupt() {
    if (this.#player?.isPlaying) this.#stopPlaying();
  }

  /** Ends it at once. @param {string} [reason] */
  end(reason = "") {
    if (this.state === "ended") return;
    if (this.state !== "closing") this.reason = reason;
    this.state = "ended";
    this.#stopListening();
    clearTimeout(this.#patience);
    this.#running.abort();
    this.#conversation?.close();
    this.#player?.stop();
    this.#context.close();
    this.#watcher.changed();
  }

  async #open() {
    const session = this.#session;
    const { signal } = this.#listening;
    // Somebody alone is asked for their name by the agent, at the end.
    const joinsFirst = session.me.name || !session.isAlone || !session.room.isKnown;
    if (joinsFirst && !await session.enter()) return this.end();
    if (this.mode !== "typed") {
      await this.#context.audioWorklet.addModule(new URL("capture.js", import.meta.url));
      signal.throwIfAborted();
      try {
        this.#microphone = await openMicrophone(this.#context, signal, (samples) => this.#hear(samples));
      } catch (error) {
        return this.end(troubleOf(/** @type {Error} */ (error).name, "no_microphone"));
      }
      this.#microphone.enabled = !this.isMuted;
      this.#microphone.onended = () => this.#close("microphone_lost");
    }
    const { entry } = session;
    const { sessionId, participantId, tenantId } = entry;
    const options = { token: await token(entry), participantId, tenantId, language: document.documentElement.lang };
    signal.throwIfAborted();
    this.#follow(
      new Conversation(`/v1/rooms/${sessionId}`, { ...options, mode: this.mode === "open" ? "open" : "push" }),
    );
    // Opening a microphone suspends the context on iOS. Without sound there are still captions.
    this.#context.resume().catch(() => {});
    playInSilentMode();
    this.#keepScreenOn();
  }

  /** A screen that goes dark hides the page, which would end the conversation. */
  async #keepScreenOn() {
    const { signal } = this.#running;
    const lock = await navigator.wakeLock?.request("screen").catch(() => undefined);
    if (signal.aborted) lock?.release();
    else signal.addEventListener("abort", () => lock?.release());
  }

  /** @param {Conversation} conversation */
  #follow(conversation) {
    this.#conversation = conversation;
    conversation.on("ready", ({ inputRate, outputRate, secondsLeft }) => {
      this.#resampler ??= new Resampler(this.#context.sampleRate, inputRate);
      this.#player ??= new Player(this.#context, outputRate, () => this.#settle());
      this.endsAt = performance.now() + secondsLeft * 1000;
      conversation.identify(guest(), ownCode(this.#session.entry.tenantId));
      this.#become("live");
    });
    conversation.on("reconnecting", () => this.#become("reconnecting"));
    conversation.on("audio", ({ samples, isFirst }) => {
      if (this.#awaited) this.#awaited = "rest";
      this.#player?.add(samples, isFirst);
    });
    conversation.on("turn_ended", () => {
      if (this.#awaited === "rest") this.#awaited = undefined;
      this.#settle();
    });
    // As after "Yes, and then a lassi". That order has another page, which would cut the agent off.
    const moveOn = (/** @type {Next} */ next) => {
      this.#next = next;
      this.#awaitLastWords();
    };
    conversation.on("round", moveOn);
    conversation.on("circle", moveOn);
    conversation.on("interrupted", () => this.#stopPlaying());
    conversation.on("ended", ({ reason }) => this.#close(reason));
    this.#watcher.connected(conversation);
  }

  /** @param {"live" | "reconnecting"} state */
  #become(state) {
    if (this.state !== "closing") this.state = state;
    this.#watcher.changed();
  }

  /** @param {Float32Array} samples */
  #hear(samples) {
    if (!this.#resampler) return;
    const activity = this.#activity;
    activity.hear(samples, samples.length / this.#context.sampleRate);
    const isSent = this.mode === "open" || this.isHeld || this.#tail !== undefined;
    this.#watcher.level(isSent ? activity.level : 0);
    // What is left of the agent's echo is not the guest.
    if (this.mode === "open") this.#mark(activity.isSpeaking && !this.isAgentSpeaking);
    if (isSent) this.#conversation?.sendAudio(this.#resampler.convert(samples));
  }

  /** Shows the others whether this guest speaks. @param {boolean} isSpeaking */
  #mark(isSpeaking) {
    const { room } = this.#session;
    const isMarked = isSpeaking && room.me !== undefined;
    if (isMarked !== this.#isMarked) room.speak(isMarked);
    this.#isMarked = isMarked;
  }

  #stopPlaying() {
    if (this.#player) this.#conversation?.interrupt(this.#player.stop());
    if (this.state === "closing") this.#awaited = undefined;
    this.#settle();
  }

  #stopListening() {
    this.#listening.abort();
    clearTimeout(this.#tail);
    this.isHeld = false;
    this.#mark(false);
    this.#watcher.level(0);
  }

  /** The agent has placed the order or begun the next round, and will say so. */
  #awaitLastWords() {
    this.state = "closing";
    this.#awaited = "answer";
    this.#stopListening();
    clearTimeout(this.#patience);
    this.#patience = setTimeout(() => this.#close(""), times.lastWords);
    this.#watcher.changed();
  }

  /** Ends it when the audio that has arrived is played. @param {string} reason */
  #close(reason) {
    if (this.state === "ended") return;
    if (this.state !== "closing") this.reason = reason;
    this.state = "closing";
    this.#awaited = undefined;
    this.#stopListening();
    this.#conversation?.close();
    this.#settle();
  }

  #settle() {
    if (this.state !== "closing" || this.#awaited || this.isAgentSpeaking) return this.#watcher.changed();
    this.end();
    // Without a network the next page would not open. The table's bill has the way there, too.
    if (this.#next && navigator.onLine) this.#watcher.movedOn(this.#next);
  }
}
