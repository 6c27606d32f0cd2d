/**
 * A record that several people may change at once, as a form's fields.
 *
 * @module
 */

import { Refused } from "../../shared/http.js";
import { ask } from "./api.js";

/**
 * A part of a form.
 *
 * @typedef {object} Field
 * @property {string} name As in the record.
 * @property {string} label
 * @property {HTMLElement} element
 * @property {() => any} get
 * @property {(value: any) => void} set
 * @property {(value: any) => any} clean The record's value as `get` returns it; of a missing one, too.
 */

/** Somebody else has changed the same fields. */
export class Clash extends Error {
  /** @param {Field[]} fields */
  constructor(fields) {
    super();
    this.fields = fields;
  }
}

/** How long saving may take, in milliseconds. A logo is large, and providers are asked about keys. */
const patience = 45_000;

export class SharedRecord {
  /** What is stored, by field, as JSON. @type {Map<Field, string>} */
  #known = new Map();
  /** @type {number | undefined} */
  #version;

  /**
   * @param {Field[]} fields
   * @param {{ path: string, method: "PATCH" | "PUT", read: () => Promise<any> }} options A `PUT` sends all fields, a
   * `PATCH` those that have changed.
   */
  constructor(fields, options) {
    this.fields = fields;
    this.options = options;
  }

  /** The fields with something that is not saved. */
  get changed() {
    return this.fields.filter((field) =>
      this.#known.has(field) && JSON.stringify(field.get()) !== this.#known.get(field)
    );
  }

  /** Reads what is stored. Fields with something that is not saved keep it. */
  async load() {
    return this.#take(await this.options.read());
  }

  /** Returns all fields to what is stored. */
  undo() {
    for (const field of this.changed) field.set(JSON.parse(/** @type {string} */ (this.#known.get(field))));
  }

  /**
   * @param {any} record
   * @returns {Field[]} Those that were changed here and by somebody else.
   */
  #take(record) {
    const mine = this.changed;
    const clashes = [];
    for (const field of this.fields) {
      const stored = JSON.stringify(field.clean(record[field.name]));
      const [known, present] = [this.#known.get(field), JSON.stringify(field.get())];
      this.#known.set(field, stored);
      if (stored === present) continue;
      if (!mine.includes(field)) field.set(JSON.parse(stored));
      else if (stored !== known) clashes.push(field);
    }
    this.#version = record.version;
    return clashes;
  }

  /**
   * Saves what has changed. What others have changed meanwhile stays.
   *
   * @returns {Promise<Field[]>} What was saved.
   * @throws {Clash | Refused}
   */
  async save() {
    // A record that could not be read, such as the charges without a menu, must not keep others from being saved.
    if (this.changed.length === 0) return [];
    const { path, method } = this.options;
    /** The version that was refused last. @type {number | undefined} */
    let refused;
    while (true) {
      if (this.#version === undefined) {
        const clashes = await this.load();
        if (clashes.length > 0) throw new Clash(clashes);
      }
      const changed = this.changed;
      if (changed.length === 0) return [];
      const sent = (method === "PUT" ? this.fields : changed).map((field) => ({ field, value: field.get() }));
      const body = Object.fromEntries(sent.map(({ field, value }) => [field.name, value]));
      try {
        const answer = await ask(path, { method, body, version: this.#version, patience });
        for (const { field, value } of sent) this.#known.set(field, JSON.stringify(value));
        this.#take(answer);
        return changed;
      } catch (error) {
        // If it is still the newest one, trying again does not help.
        if (!(error instanceof Refused) || error.code !== "version_mismatch" || this.#version === refused) throw error;
        refused = this.#version;
        this.#version = undefined;
      }
    }
  }
}
