/**
 * Sends operations until the room has answered them. Each has an id and the position before its first attempt, so the
 * room applies it once.
 *
 * @module
 */

/**
 * @import { Outbox } from "./outbox.js"
 * @import { Operation, Refusal, RoomError } from "./stonepot.d.ts"
 */

/**
 * @typedef {object} SenderCallbacks
 * @property {() => number | undefined} seq The client's position; undefined until this connection has told it.
 * @property {(operation: Operation) => void} send
 * @property {(code: string, message: string) => RoomError} makeError
 * @property {(operation: Operation, error: RoomError) => void} [refused]
 * @property {() => void} [retried]
 */

const retryDelayMillis = 1000;
const messageTooBig = 1009;

export class Sender {
  /** @type {Map<string, { resolve: (seq: number) => void, reject: (error: Error) => void }>} */
  #waiting = new Map();
  #names = { prefix: randomName(), count: 0 };
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  #retry;
  /** Why the server refuses connections. @type {Refusal | undefined} */
  #refusal;
  #outbox;
  #callbacks;

  /**
   * @param {Outbox} outbox
   * @param {SenderCallbacks} callbacks
   */
  constructor(outbox, callbacks) {
    this.#outbox = outbox;
    this.#callbacks = callbacks;
  }

  /**
   * @param {Omit<Operation, "opId">} fields
   * @returns {Promise<number>} The position of the change.
   */
  add({ data, ...fields }) {
    const opId = `${this.#names.prefix}-${++this.#names.count}`;
    const operation = { ...fields, opId, data };
    this.#outbox.add(operation);
    this.#send(operation);
    /** @type {Promise<number>} */
    const done = new Promise((resolve, reject) => this.#waiting.set(opId, { resolve, reject }));
    if (this.#refusal) this.fail({ ...this.#refusal, opId });
    return done;
  }

  sendAll() {
    for (const operation of this.#outbox.all) this.#send(operation);
  }

  /**
   * @param {string} opId
   * @param {number} seq
   */
  acknowledge(opId, seq) {
    this.#remove(opId)?.resolve(seq);
  }

  /** @param {Refusal & { opId?: string, retryable?: boolean }} error The `data` of the server's `error`. */
  fail({ code, message, opId = "", retryable }) {
    if (retryable) {
      // Send all of them again, because it is unknown which ones were refused.
      clearTimeout(this.#retry);
      this.#retry = setTimeout(() => {
        this.sendAll();
        this.#callbacks.retried?.();
      }, retryDelayMillis);
      return;
    }
    const operation = this.#outbox.get(opId);
    if (!operation) return;
    const error = this.#callbacks.makeError(code, message);
    this.#remove(opId)?.reject(error);
    this.#callbacks.refused?.(operation, error);
  }

  /** The server refuses this client for good. @param {Refusal} refusal */
  giveUp(refusal) {
    this.#refusal = refusal;
    if (refusal.closeCode === messageTooBig) {
      // It may be an operation of an earlier page, which would close each later connection, too.
      const sizes = [...this.#outbox.all].map((operation) => ({ opId: operation.opId, size: sizeBytes(operation) }));
      const [largest] = sizes.sort((a, b) => b.size - a.size);
      if (largest) this.fail({ ...refusal, opId: largest.opId });
    }
    for (const opId of [...this.#waiting.keys()]) this.fail({ ...refusal, opId });
  }

  close() {
    clearTimeout(this.#retry);
  }

  /** @param {Operation} operation */
  #send(operation) {
    const after = this.#callbacks.seq();
    if (after === undefined) return;
    if (operation.after === undefined) this.#outbox.add(Object.assign(operation, { after }));
    this.#callbacks.send(operation);
  }

  /** @param {string} opId */
  #remove(opId) {
    const waiting = this.#waiting.get(opId);
    this.#outbox.remove(opId);
    this.#waiting.delete(opId);
    return waiting;
  }
}

/** @param {Operation} operation */
function sizeBytes(operation) {
  return new TextEncoder().encode(JSON.stringify(operation)).length;
}

/** A random unique id. */
export function randomName() {
  const bytes = crypto.getRandomValues(new Uint8Array(12));
  return Array.from(bytes, (byte) => (byte % 36).toString(36)).join("");
}
