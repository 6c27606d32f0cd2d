/**
 * A guest's conversation with the restaurant's voice agent. It carries the audio, and neither records nor plays it.
 *
 *     const conversation = new Conversation("https://orders.example.com/v1/rooms/dinner", { token, language: "hi" });
 *     conversation.on("ready", ({ inputRate }) => record(inputRate, (samples) => conversation.sendAudio(samples)));
 *     conversation.on("audio", ({ samples, rate }) => play(samples, rate));
 *     conversation.on("interrupted", () => conversation.interrupt(stopPlaying()));
 *
 * It never reconnects, because each conversation costs the restaurant money. What the agent does to the cart arrives at
 * the `Room`.
 *
 * @module
 */

/**
 * @typedef {object} ConversationOptions
 * @property {string} [token] The room's token.
 * @property {string} [participantId] Who speaks, if the server uses no tokens.
 * @property {string} [tenantId] The restaurant, if the server uses no tokens and the room has no order yet.
 * @property {string} [language] Such as `hi` or `en-IN`.
 * @property {"open" | "push"} [mode] With `push`, audio counts only between `setSpeaking(true)` and `false`.
 * @property {typeof WebSocket} [WebSocket] For platforms without their own.
 */

/** @typedef {{ who: "guest" | "agent", text: string, isFinal: boolean }} Caption */

/**
 * The server's messages by their type, and its audio.
 *
 * @typedef {object} ConversationEvents
 * @property {{ inputRate: number, outputRate: number, secondsLeft: number }} ready
 * @property {{ samples: Float32Array, rate: number, isFirst: boolean }} audio `isFirst` begins an answer.
 * @property {Caption} caption
 * @property {object} interrupted
 * @property {object} turn_ended
 * @property {{ dishId: string }} dish
 * @property {{ text: string, order: object, shares: object[], fulfilment?: object }} summary
 * @property {{ sessionId: string }} round
 * @property {{ circleId: string }} circle
 * @property {object} reconnecting
 * @property {{ code: string, message: string }} refused
 * @property {{ reason: string }} ended One of the server's reasons, or `network`. It does not follow `close`.
 */

/** The most characters that can be typed at once. */
export const longestText = 500;

/** How long the first message may take, in milliseconds. The server tries its provider more than once. */
const patience = 45_000;

/** If so many seconds of audio are not sent yet, the network cannot carry a conversation. */
const mostUnsent = 10;

export class Conversation {
  /** @type {Map<string, Set<(event: any) => void>>} */
  #listeners = new Map();
  /** @type {ConversationEvents["ready"] | undefined} */
  #rates;
  /** `cut`: the rest of an interrupted answer may still be on its way. @type {"none" | "arriving" | "cut"} */
  #answer = "none";
  #isOver = false;
  #timer = setTimeout(() => this.#end("network"), patience);
  #socket;

  /**
   * @param {string | URL} room Such as `https://orders.example.com/v1/rooms/dinner`.
   * @param {ConversationOptions} [options]
   */
  constructor(room, { token, WebSocket = globalThis.WebSocket, ...query } = {}) {
    const url = new URL(`${room}/conversation`, globalThis.location?.href);
    url.protocol = url.protocol.replace("http", "ws");
    for (const [name, value] of Object.entries(query)) if (value) url.searchParams.set(name, value);
    // In the address the token would reach the logs of proxies.
    this.#socket = new WebSocket(url, token ? ["stonepot.v2", `bearer.${token}`] : []);
    this.#socket.binaryType = "arraybuffer";
    this.#socket.addEventListener("message", ({ data }) => {
      if (this.#isOver) return;
      if (typeof data === "string") this.#hear(JSON.parse(data));
      else this.#hearAudio(new DataView(data));
    });
    for (const type of ["error", "close"]) this.#socket.addEventListener(type, () => this.#end("network"));
  }

  /**
   * @template {keyof ConversationEvents} Type
   * @param {Type} type
   * @param {(event: ConversationEvents[Type]) => void} listener
   * @returns {() => void} A function that removes the listener.
   */
  on(type, listener) {
    const listeners = this.#listeners.get(type) ?? new Set();
    this.#listeners.set(type, listeners.add(listener));
    return () => listeners.delete(listener);
  }

  /** @param {Float32Array} samples From -1 to 1, at `inputRate`; best 20 to 100 ms of them. */
  sendAudio(samples) {
    if (!this.#rates || samples.length === 0) return;
    if (this.#socket.bufferedAmount > 2 * this.#rates.inputRate * mostUnsent) return this.#end("network");
    const frame = new DataView(new ArrayBuffer(2 * samples.length));
    samples.forEach((sample, index) =>
      frame.setInt16(2 * index, Math.round(Math.max(-1, Math.min(1, sample)) * 0x7fff), true)
    );
    this.#send(frame.buffer);
  }

  /** @param {string} text What the guest has typed. */
  sendText(text) {
    this.#send(JSON.stringify({ type: "text", text }));
  }

  /**
   * Lets the agent list the guest's circles and order with one. Call it after `ready`.
   *
   * @param {string} guest The browser's secret.
   * @param {string} [customerLink] The code of a customer's link.
   */
  identify(guest, customerLink) {
    this.#send(JSON.stringify({ type: "identify", guest, customerLink }));
  }

  /** @param {boolean} isOn Whether the button of push-to-talk is down. */
  setSpeaking(isOn) {
    this.#send(JSON.stringify({ type: "speech", isOn }));
  }

  /**
   * Stops the agent. No more audio of this answer is told.
   *
   * @param {number} playedMillis How much of its present answer the guest has heard.
   */
  interrupt(playedMillis) {
    if (this.#answer === "arriving") this.#answer = "cut";
    this.#send(JSON.stringify({ type: "interrupt", playedMillis: Math.round(playedMillis) }));
  }

  close() {
    this.#isOver = true;
    clearTimeout(this.#timer);
    this.#socket.close();
  }

  /** @param {string | ArrayBuffer} frame */
  #send(frame) {
    if (this.#rates && !this.#isOver) this.#socket.send(frame);
  }

  /** @param {any} message */
  #hear(message) {
    const { type } = message;
    clearTimeout(this.#timer);
    if (type === "ended") return this.#end(message.reason);
    if (type === "ready") this.#rates = message;
    if (["ready", "interrupted", "turn_ended"].includes(type)) this.#answer = "none";
    this.#emit(type, message);
  }

  /** @param {DataView} frame */
  #hearAudio(frame) {
    if (!this.#rates || this.#answer === "cut") return;
    const isFirst = this.#answer === "none";
    this.#answer = "arriving";
    const samples = new Float32Array(frame.byteLength >> 1).map((_, index) => frame.getInt16(2 * index, true) / 0x8000);
    this.#emit("audio", { samples, rate: this.#rates.outputRate, isFirst });
  }

  /** @param {string} reason */
  #end(reason) {
    if (this.#isOver) return;
    this.close();
    this.#emit("ended", { reason });
  }

  /** @param {string} type @param {object} event */
  #emit(type, event) {
    for (const listener of [...this.#listeners.get(type) ?? []]) listener(event);
  }
}
