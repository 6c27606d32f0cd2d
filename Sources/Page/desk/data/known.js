/**
 * Records by their ids, each in its newest version.
 *
 * @template {{ version: number }} Entry
 */
export class Known {
  /** @type {Map<string, Entry>} */
  #all = new Map();
  /** Those of which the server may have an older version, or none. @type {Set<string>} */
  #doubted = new Set();
  /** Left out of `all`. A dialog that shows one can still get it. @type {Set<string>} */
  #gone = new Set();

  /** @param {string} id */
  get(id) {
    return this.#all.get(id);
  }

  get all() {
    return [...this.#all].filter(([id]) => !this.#gone.has(id)).map(([, entry]) => entry);
  }

  /** @param {string} id @param {Entry} entry */
  take(id, entry) {
    const isDoubted = this.#doubted.delete(id);
    if (!isDoubted && entry.version < Number(this.#all.get(id)?.version)) return;
    this.#all.set(id, entry);
    this.#gone.delete(id);
  }

  /** The store may have lost changes, so whatever comes next counts. */
  doubt() {
    this.#doubted = new Set(this.#all.keys());
  }

  /** Call it when all that matter were read again. */
  dropDoubted() {
    this.#gone = new Set(this.#doubted);
  }

  /** The server does not have it. @param {string} id */
  drop(id) {
    this.#doubted.add(id);
    this.#gone.add(id);
  }
}
