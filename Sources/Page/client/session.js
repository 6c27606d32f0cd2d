/**
 * A client for any kind of room. It reconnects, gets the missed events, and has each command applied once.
 *
 *     const session = new Session("wss://example.com/parties/vote/friday", {
 *       participantId: "asha",
 *       onMessage: (message) => console.log(message),
 *     });
 *     await session.send("vote", { place: "Dosa Corner" });
 *
 * @module
 */

import { Connection } from "./connection.js";
import { browserStorage, connectionTarget, roomURL } from "./options.js";
import { Outbox } from "./outbox.js";
import { Sender } from "./sender.js";

/** @import { Refusal, RoomOptions, ServerMessage, Status } from "./stonepot.d.ts" */

/** @typedef {ServerMessage & { state?: any, event?: any, online?: string[], signal?: string }} SessionMessage */

/**
 * @typedef {object} SessionOptions
 * @property {string} participantId With a token it must be the token's `sub`.
 * @property {RoomOptions["token"]} [token] A room token, or a function that returns one for each connection.
 * @property {boolean} [fullState] Whether each event brings the whole state. Missed events are then skipped.
 * @property {(message: SessionMessage) => void} [onMessage] Gets the server's messages, and no event twice.
 * @property {(status: Status, refusal?: Refusal) => void} [onStatus]
 * @property {Storage | null} [storage] Keeps unanswered commands over a reload. By default `localStorage`.
 * @property {typeof WebSocket} [WebSocket] For platforms without their own.
 */

export class Session {
  /** Who is connected, as of the last message. @type {string[]} */
  online = [];
  /** @type {{ seq: number, history: string } | undefined} */
  #position;
  /** Whether the server has sent its position on this connection. */
  #isLive = false;
  #isOrder = false;
  #options;
  #sender;
  #connection;

  /**
   * @param {string | URL} address `wss://…/parties/{name}/{room}`
   * @param {SessionOptions} options
   */
  constructor(address, options) {
    const { participantId, token, fullState, storage = browserStorage() } = options;
    if (!participantId) throw new TypeError("a session needs a participantId");
    const url = roomURL(address);
    if (!token) url.searchParams.set("participantId", participantId);
    this.#options = options;
    const outbox = new Outbox(url.host + url.pathname, participantId, storage);
    this.#connection = new Connection({
      door: async () => ({
        ...await connectionTarget(url, token, this.#position),
        protocol: fullState ? "stonepot.v1" : undefined,
      }),
      message: (message) => this.#receive(message),
      status: (status, refusal) => {
        this.#isLive = false;
        this.#sender.disconnected(refusal);
        options.onStatus?.(status, refusal);
      },
    }, options.WebSocket);
    this.#sender = new Sender(outbox, this.#connection, {
      makeError: (code, message) => Object.assign(new Error(message), { code }),
      isOrder: () => this.#isOrder,
    });
  }

  /**
   * Sends a command, now or when there is a connection. Commands are applied in the order of the calls.
   *
   * @param {string} type
   * @param {object} [data]
   * @returns {Promise<number>} The position of its last event. An error has a `code`, and means that the command is never
   *   applied, unless its `isOutcomeUnknown` is true.
   */
  send(type, data = {}) {
    if (type === "ping") throw new TypeError("ping is reserved");
    if (this.#connection.status === "closed") throw new TypeError("the session is closed");
    return this.#sender.add({ type, participantId: this.#options.participantId, data });
  }

  /**
   * Sends a message to the room's clients, this one included. It is not stored, and is dropped without a connection.
   *
   * @param {string} signal One of the room's `signalTypes`.
   * @param {unknown} [data]
   * @returns {boolean} Whether it was sent.
   */
  signal(signal, data) {
    return this.#isLive && this.#connection.send({ signal, data }, false);
  }

  /** Commands without an answer are rejected with `closed`, and kept in the storage for the next session. */
  close() {
    this.#sender.close();
    this.#connection.close();
  }

  /** @param {SessionMessage} message */
  #receive(message) {
    const { type, seq, history = "" } = message;
    if (type === "sync") this.#isOrder = "data" in message;
    this.#sender.receive(message);
    if (type === "sync") this.#position = { seq: seq ?? 0, history };
    else if (type !== "resumed" && type !== "ack" && seq !== undefined && this.#position) {
      if (seq <= this.#position.seq) return;
      this.#position.seq = seq;
    }
    if (message.online || type === "resumed") this.online = message.online ?? [];
    if (type === "presence") {
      const { participantId, isOnline } = message.data;
      this.online = this.online.filter((one) => one !== participantId).concat(isOnline ? [participantId] : []).sort();
    }
    if (!this.#isLive && (type === "sync" || type === "resumed")) {
      this.#isLive = true;
      this.#sender.start();
    }
    this.#options.onMessage?.(message);
  }
}
