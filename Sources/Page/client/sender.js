/**
 * Sends operations in order until the room has answered them, and tells what became of each. The rules and their
 * reasons are in the client protocol, under "Exactly-once operations".
 *
 * @module
 */

/**
 * @import { Connection } from "./connection.js"
 * @import { Outbox } from "./outbox.js"
 * @import { Operation, Refusal, RoomError, ServerMessage } from "./stonepot.d.ts"
 */

/**
 * @typedef {object} SenderOptions
 * @property {(code: string, message: string) => Error & { code: string }} makeError
 * @property {(operation: Operation, error?: RoomError) => void} [dropped] Refused, or finished by another page.
 * @property {() => boolean} isOrder Whether the room is an order.
 */

/** @typedef {Refusal & { opId?: string, retryable?: boolean }} ServerError */

const retryDelayMillis = 1000;
const answerTimeoutMillis = 3000;
const messageTooBig = 1009;
const maxWindow = 32;
/** How many messages the rate limit lets pass at once. */
const maxBurst = 500;
/** An order does not acknowledge these, so they would hold up all later operations. */
const unacknowledged = ["follow", "ping", "speaking"];

export class Sender {
  /** @type {Map<string, PromiseWithResolvers<number>>} */
  #waiting = new Map();
  /**
   * `number` counts the connection's messages. `seq` is that of its last event so far; a `sync` may hide events.
   *
   * @type {Map<string, { number: number, seq?: number, isSynced?: boolean, timeout?: ReturnType<typeof setTimeout> }>}
   */
  #inFlight = new Map();
  /** Operations of which an earlier copy may have been applied, or may still be. @type {Set<string>} */
  #inDoubt;
  /** How many operations may be in flight. It grows while others wait, as in TCP. */
  #window = 1;
  /** The connection's highest `seq`. */
  #head = 0;
  /** The next error without an `opId` answers a message with a higher number. */
  #answered = 0;
  /** Operations since the outbox was empty. */
  #burst;
  #isLive = false;
  #names = { prefix: randomName(), count: 0 };
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  #retry;
  /** Why the server refuses connections. @type {Refusal | undefined} */
  #refusal;
  #outbox;
  #connection;
  #options;

  /**
   * @param {Outbox} outbox
   * @param {Pick<Connection, "send" | "sentCount" | "reconnect" | "status">} connection
   * @param {SenderOptions} options
   */
  constructor(outbox, connection, options) {
    this.#outbox = outbox;
    this.#connection = connection;
    this.#options = options;
    this.#inDoubt = new Set([...outbox].filter(({ after }) => after !== undefined).map(({ opId }) => opId));
    this.#burst = outbox.size;
  }

  /**
   * @param {Omit<Operation, "opId">} fields
   * @returns {Promise<number>} The position of the change.
   */
  add({ data, ...fields }) {
    const opId = `${this.#names.prefix}-${++this.#names.count}`;
    this.#burst = this.#outbox.size ? this.#burst + 1 : 1;
    // A copy, because a retry must be the same operation.
    this.#outbox.add({ ...fields, opId, data: JSON.parse(JSON.stringify(data)) });
    const waiting = /** @type {PromiseWithResolvers<number>} */ ({});
    waiting.promise = new Promise((resolve, reject) => Object.assign(waiting, { resolve, reject }));
    this.#waiting.set(opId, waiting);
    if (this.#refusal) this.#fail(opId, this.#refusal);
    else if (this.#connection.status === "closed") this.close();
    else this.#sendNext();
    return waiting.promise;
  }

  /** The server has told its position on this connection. */
  start() {
    this.#isLive = true;
    this.#sendNext();
  }

  /** @param {ServerMessage} message Each one of the connection. */
  receive({ type, seq = 0, opId = "", participantId, data }) {
    this.#head = Math.max(this.#head, seq);
    const copy = this.#inFlight.get(type === "error" ? data.opId : opId);
    if (copy && (type === "ack" || type === "error")) {
      this.#answered = Math.max(this.#answered, copy.number);
      // An order ignores `follows`.
      if (this.#outbox.size > this.#inFlight.size && !this.#options.isOrder()) {
        this.#window = Math.min(this.#window + 1 / this.#window, maxWindow);
      }
    }
    if (type === "ack") this.#remove(opId)?.resolve(seq);
    else if (type === "error") this.#receiveError(data);
    else if (type === "pong") this.#answered += 1;
    else if (type === "sync") this.#inFlight.forEach((one) => one.isSynced = true);
    else if (copy && participantId === this.#outbox.get(opId)?.participantId) copy.seq = seq;
    this.#sendNext();
  }

  /** @param {Refusal} [refusal] If the server refuses this client for good. */
  disconnected(refusal) {
    // It may be an operation of an earlier page, which would close each later connection, too.
    const tooBig = refusal?.closeCode === messageTooBig ? [...this.#inFlight.keys()] : [];
    // The event comes before the `ack`, and may itself be the reason for the end.
    if (refusal) this.#resolveApplied();
    this.#stop();
    if (!refusal) return;
    this.#refusal = refusal;
    for (const opId of [...tooBig, ...this.#waiting.keys()]) this.#fail(opId, refusal);
  }

  /** Call it before closing the connection. Stored operations stay for the next page. */
  close() {
    this.#resolveApplied();
    // For programs that close without waiting for answers.
    if (this.#burst <= maxBurst) this.#sendNext(Infinity);
    this.#stop();
    for (const [opId, { promise, reject }] of this.#waiting) {
      // A rejection that nobody handles would end the process.
      promise.catch(() => {});
      const error = { code: "closed", message: "the client was closed before the answer" };
      reject(this.#error(error, this.#inDoubt.has(opId) || this.#outbox.isStored(opId)));
    }
    this.#waiting.clear();
  }

  #stop() {
    for (const opId of this.#inFlight.keys()) {
      this.#inDoubt.add(opId);
      this.#endFlight(opId);
    }
    clearTimeout(this.#retry);
    this.#retry = undefined;
    this.#isLive = false;
    this.#head = this.#answered = 0;
    this.#window = 1;
  }

  #resolveApplied() {
    for (const [opId, { seq }] of this.#inFlight) if (seq) this.#remove(opId)?.resolve(seq);
  }

  #sendNext(window = this.#window) {
    let follows;
    for (const operation of this.#outbox) {
      if (!this.#isLive || this.#retry !== undefined || this.#inFlight.size + 1 > window) return;
      if (!this.#inFlight.has(operation.opId)) this.#send(operation, follows);
      // After `close()` nobody would send it again.
      if (window < Infinity && this.#inFlight.has(operation.opId)) follows = operation.opId;
    }
  }

  /** @param {Operation} operation @param {string} [follows] The operation before it, if that has no answer yet. */
  #send(operation, follows) {
    const { opId } = operation;
    const other = this.#outbox.changedElsewhere(opId);
    if (other === null && !this.#waiting.has(opId)) {
      this.#remove(opId);
      return this.#options.dropped?.(operation);
    }
    if (other !== undefined) this.#inDoubt.add(opId);
    operation.after = this.#inDoubt.has(opId) ? operation.after ?? other?.after ?? 0 : this.#head;
    this.#outbox.add(operation);
    this.#connection.send({ ...operation, follows });
    if (unacknowledged.includes(operation.type) && this.#options.isOrder()) this.#remove(opId)?.resolve(this.#head);
    else this.#inFlight.set(opId, { number: this.#connection.sentCount });
  }

  /** @param {ServerError} error @returns {void} */
  #receiveError(error) {
    const { opId, code } = error;
    if (!opId) return this.#receiveUnnamed(error);
    const copy = this.#inFlight.get(opId);
    if (!copy) return;
    this.#endFlight(opId);
    // A gateway sends it again after a failover, so the error may be the second answer.
    const mayBeApplied = (copy.seq || copy.isSynced) && (error.retryable || code === "operation_expired");
    if (mayBeApplied || code === "outcome_unknown") this.#inDoubt.add(opId);
    const isStale = code === "operation_expired" && this.#outbox.get(opId)?.after !== this.#head;
    if (error.retryable || isStale) this.#window = 1;
    // What holds it up has had an error of its own.
    if (code === "out_of_order") return;
    if (error.retryable) {
      this.#retry ??= setTimeout(() => {
        this.#retry = undefined;
        this.#sendNext();
      }, retryDelayMillis);
    } else if (!isStale || this.#inDoubt.has(opId)) this.#fail(opId, error);
  }

  /** The server has not read a message, which may also be a signal or a ping. @param {ServerError} error */
  #receiveUnnamed(error) {
    if (!["rate_limited", "invalid_json", "invalid_message"].includes(error.code)) return;
    const isForLast = ++this.#answered === this.#connection.sentCount;
    for (const [opId, copy] of this.#inFlight) {
      if (isForLast && copy.number === this.#answered) return this.#receiveError({ ...error, opId });
      copy.timeout ??= setTimeout(() => {
        if (error.retryable) return this.#connection.reconnect();
        this.#inDoubt.add(opId);
        this.#fail(opId, error);
        this.#sendNext();
      }, answerTimeoutMillis);
    }
  }

  /** @param {string} opId */
  #endFlight(opId) {
    clearTimeout(this.#inFlight.get(opId)?.timeout);
    this.#inFlight.delete(opId);
  }

  /** @param {string} opId @param {Refusal} refusal */
  #fail(opId, refusal) {
    const operation = this.#outbox.get(opId);
    if (!operation) return;
    const isShared = this.#outbox.changedElsewhere(opId) !== undefined;
    const error = this.#error(refusal, isShared || this.#inDoubt.has(opId) || refusal.code === "operation_expired");
    this.#remove(opId)?.reject(error);
    this.#options.dropped?.(operation, error);
  }

  /** @param {Refusal} refusal @param {boolean} isOutcomeUnknown */
  #error({ code, message }, isOutcomeUnknown) {
    return Object.assign(this.#options.makeError(code, message), { isOutcomeUnknown });
  }

  /** @param {string} opId */
  #remove(opId) {
    const waiting = this.#waiting.get(opId);
    this.#endFlight(opId);
    this.#outbox.remove(opId);
    this.#waiting.delete(opId);
    this.#inDoubt.delete(opId);
    return waiting;
  }
}

/** A random unique id. */
export function randomName() {
  const bytes = crypto.getRandomValues(new Uint8Array(12));
  return Array.from(bytes, (byte) => (byte % 36).toString(36)).join("");
}
