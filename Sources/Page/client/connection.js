/**
 * A WebSocket that reconnects: after a random, growing delay, or at once when the browser is online again or the page
 * becomes visible.
 *
 * @module
 */

/** @import { Refusal,  ServerMessage, Status } from "./stonepot.d.ts" */

/**
 * @typedef {object} Door
 * @property {URL} url
 * @property {string} [token]
 * @property {string} [protocol] By default `stonepot.v2`.
 */

/**
 * @typedef {object} ConnectionEvents
 * @property {() => Door | Promise<Door>} door The address to connect to, requested for each connection.
 * @property {(message: ServerMessage) => void} message
 * @property {(status: Status, refusal?: Refusal) => void} status
 */

/** In milliseconds. */
const times = {
  firstPause: 500,
  longestPause: 30_000,
  /** The server sends a ping every 20 s, which pages cannot see. */
  silence: 25_000,
  answer: 10_000,
  /** The delay after an operation before checking the connection. */
  patience: 5_000,
  /** The same when the page becomes visible. */
  quickAnswer: 3_000,
  opening: 15_000,
};

/** Close codes that mean a bug in the client, so reconnecting would not help. */
const faults = new Set([1002, 1007, 1009]);

export class Connection {
  /** @type {Status} */
  status = "connecting";
  /** Messages on the current socket. */
  sentCount = 0;
  /** @type {WebSocket | undefined} */
  #socket;
  #attempts = 0;
  #closings = 0;
  /** Whether the last socket did not open, or was told to try again later. */
  #hasFailed = false;
  /** Whether an answer is expected, and its deadline is running. */
  #isAsked = false;
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  #timer;
  #events;
  #WebSocket;
  #wake = () => this.#look();

  /**
   * @param {ConnectionEvents} events
   * @param {typeof WebSocket} [SocketClass]
   */
  constructor(events, SocketClass = globalThis.WebSocket) {
    if (!SocketClass) throw new TypeError("there is no WebSocket here: pass one, such as that of the package ws");
    this.#events = events;
    this.#WebSocket = SocketClass;
    globalThis.addEventListener?.("online", this.#wake);
    globalThis.document?.addEventListener("visibilitychange", this.#wake);
    this.#open();
  }

  /**
   * @param {object} message
   * @param {boolean} [isAnswered] Whether the server answers it, which shows that the connection works.
   * @returns {boolean} Whether it was sent.
   */
  send(message, isAnswered = true) {
    if (this.status !== "online" || !this.#socket) return false;
    this.#socket.send(JSON.stringify(message));
    this.sentCount += 1;
    if (isAnswered && !this.#isAsked) {
      this.#isAsked = true;
      clearTimeout(this.#timer);
      this.#timer = setTimeout(() => this.#ask(times.answer), times.patience);
    }
    return true;
  }

  reconnect() {
    this.#drop();
    this.#comeBack();
  }

  close() {
    this.#drop();
    this.#become("closed");
    globalThis.removeEventListener?.("online", this.#wake);
    globalThis.document?.removeEventListener("visibilitychange", this.#wake);
  }

  /**
   * @param {Status} status
   * @param {Refusal} [refusal]
   */
  #become(status, refusal) {
    if (status === this.status) return;
    this.status = status;
    this.#events.status(status, refusal);
  }

  #drop() {
    clearTimeout(this.#timer);
    this.#closings += 1;
    const socket = this.#socket;
    this.#socket = undefined;
    socket?.close();
  }

  async #open() {
    const turn = ++this.#closings;
    const isPast = () => turn !== this.#closings;
    /** @type {Door} */
    let door;
    try {
      door = await this.#events.door();
    } catch {
      // The server that issues tokens cannot be reached either.
      if (!isPast()) this.#comeBack();
      return;
    }
    if (isPast()) return;
    // `new WebSocket` throws if the token is not a valid subprotocol.
    if (door.token && !/^[\w.-]+$/.test(door.token)) {
      return this.#become("refused", {
        code: "unauthorized",
        message: "where a token was asked for, something else came",
      });
    }
    const protocols = [door.protocol ?? "stonepot.v2"];
    if (door.token) protocols.push("bearer." + door.token);
    const url = new URL(door.url);
    // With this key a load balancer would choose the same gateway again.
    if (this.#hasFailed && url.searchParams.has("affinity")) url.searchParams.delete("affinity");
    this.#hasFailed = true;
    const socket = new this.#WebSocket(url, protocols);
    this.#socket = socket;
    this.sentCount = 0;
    let hasOpened = false;
    this.#expect(times.opening);
    socket.addEventListener("open", () => {
      if (isPast()) return;
      hasOpened = true;
      this.#hasFailed = false;
      this.#listen();
      this.#become("online");
    });
    socket.addEventListener("message", ({ data }) => {
      if (isPast()) return;
      this.#attempts = 0;
      this.#listen();
      this.#events.message(JSON.parse(data));
    });
    const ended = async (code = 1006) => {
      if (this.#socket !== socket) return;
      clearTimeout(this.#timer);
      this.#socket = undefined;
      if (faults.has(code)) {
        const message = `the server closed the connection with ${code}`;
        return this.#become("refused", { code: "closed", message, closeCode: code });
      }
      if (code === 1013) this.#hasFailed = true;
      if (hasOpened) return this.#comeBack();
      // Browsers do not report why a WebSocket was refused.
      const answer = await reason(door);
      if (isPast()) return;
      if (answer?.isFinal) this.#become("refused", answer);
      else this.#comeBack(answer?.pause);
    };
    socket.addEventListener("close", ({ code }) => ended(code));
    // Without a listener the package `ws` throws. Node 22 sends no `close` if the socket does not open.
    socket.addEventListener("error", () => hasOpened || ended());
  }

  /** @param {number} [atLeast] */
  #comeBack(atLeast = 0) {
    const pause = Math.min(times.firstPause * 2 ** this.#attempts, times.longestPause) * (0.5 + Math.random() / 2);
    this.#attempts += 1;
    this.#timer = setTimeout(() => this.#open(), Math.max(pause, atLeast));
    // Last, because the listener may close the connection.
    if (this.status !== "connecting") this.#become("offline");
  }

  /** After some silence, sends a ping. */
  #listen() {
    this.#isAsked = false;
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => this.#ask(times.answer), times.silence);
  }

  /** @param {number} within */
  #ask(within) {
    if (this.send({ type: "ping" }, false)) this.#expect(within);
  }

  /** @param {number} within */
  #expect(within) {
    this.#isAsked = true;
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => this.reconnect(), within);
  }

  #look() {
    if (globalThis.document?.visibilityState === "hidden") return;
    if (this.status === "online") this.#ask(times.quickAnswer);
    else if (this.status === "offline" && !this.#socket) {
      this.#drop();
      this.#attempts = 0;
      this.#open();
    }
  }
}

/**
 * Asks over HTTP why the WebSocket was refused.
 *
 * @param {Door} door
 * @returns {Promise<Refusal & { isFinal: boolean, pause: number } | undefined>} Undefined if there is no answer
 *   or no reason.
 */
async function reason(door) {
  const url = new URL(door.url);
  url.protocol = url.protocol.replace("ws", "http");
  try {
    const headers = door.token ? { authorization: `Bearer ${door.token}` } : undefined;
    const response = await fetch(url, { headers, signal: AbortSignal.timeout?.(times.answer) });
    const problem = response.ok ? undefined : await response.json();
    if (!problem?.code || problem.code === "room_not_found") return undefined;
    const pause = Number(response.headers.get("retry-after") ?? 0) * 1000;
    // A pause ends when an operator acts, and healthy rooms must then go on by themselves.
    const isFinal = response.status < 500 && response.status !== 429 && problem.code !== "step_paused";
    return { code: problem.code, message: problem.detail ?? problem.title, isFinal, pause };
  } catch {
    return undefined;
  }
}
