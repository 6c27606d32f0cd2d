/**
 * Operations without an answer, in order. They are stored, so the next page of this participant in the room sends them.
 * Each has an id, so the server applies none twice.
 *
 * @module
 */

/** @import { Operation } from "./stonepot.d.ts" */

/** How long an operation is kept. The server's journal has one day. */
const lifetime = 24 * 3600 * 1000;

export class Outbox {
  /**
   * `text` is what this page has last seen in the storage.
   *
   * @type {Map<string, { operation: Operation, at: number, text?: string | null }>}
   */
  #entries = new Map();
  #lastAt = 0;
  #prefix;
  #storage;

  /**
   * @param {string} room
   * @param {string} participantId
   * @param {Storage | null} storage
   */
  constructor(room, participantId, storage) {
    this.#prefix = `stonepot:operation:${room}:${participantId}:`;
    this.#storage = storage;
    const kept = [];
    for (let index = 0; index < (storage?.length ?? 0); index++) {
      const key = /** @type {Storage} */ (storage).key(index);
      if (!key?.startsWith(this.#prefix)) continue;
      const text = storage?.getItem(key);
      const { at, operation } = JSON.parse(text ?? "{}");
      if (operation) kept.push({ key, at, operation, text });
    }
    kept.sort((a, b) => a.at - b.at);
    for (const { key, ...entry } of kept) {
      this.#lastAt = entry.at;
      if (Date.now() - entry.at < lifetime) this.#entries.set(entry.operation.opId, entry);
      else storage?.removeItem(key);
    }
  }

  *[Symbol.iterator]() {
    for (const { operation } of this.#entries.values()) yield operation;
  }

  get size() {
    return this.#entries.size;
  }

  /** Also stores a changed one, in its old place. @param {Operation} operation */
  add(operation) {
    const key = this.#prefix + operation.opId;
    // The time is also the order, so no two are equal.
    const entry = this.#entries.get(operation.opId) ??
      { operation, at: this.#lastAt = Math.max(Date.now(), this.#lastAt + 0.001), text: null };
    this.#entries.set(operation.opId, entry);
    try {
      // With `nonce` other pages notice each write.
      this.#storage?.setItem(key, JSON.stringify({ at: entry.at, operation, nonce: Math.random() }));
      entry.text = this.#storage?.getItem(key);
    } catch {
      // The storage is full, so the operation is lost on a reload.
    }
  }

  /** @param {string} opId */
  get(opId) {
    return this.#entries.get(opId)?.operation;
  }

  /** @param {string} opId */
  isStored(opId) {
    return Boolean(this.#entries.get(opId)?.text);
  }

  /**
   * @param {string} opId
   * @returns {Operation | null | undefined} The operation if another page has sent it; null if one has finished it.
   */
  changedElsewhere(opId) {
    const text = this.#storage?.getItem(this.#prefix + opId);
    if (!this.isStored(opId) || text === this.#entries.get(opId)?.text) return undefined;
    return text ? JSON.parse(text).operation : null;
  }

  /** @param {string} opId */
  remove(opId) {
    this.#entries.delete(opId);
    this.#storage?.removeItem(this.#prefix + opId);
  }
}
