import { ask, inTurns } from "./api.js";

/** In the order in which an owner takes them. */
export const steps = /** @type {const} */ ([
  "restaurant",
  "menu",
  "tax",
  "hours",
  "service",
  "payments",
  "tables",
  "staff",
  "trial",
]);

/**
 * @typedef {typeof steps[number]} StepName
 * @typedef {Stored["steps"][StepName]} StepState
 * @typedef {import("../../client/api.d.ts").TenantRoutes["GET /checklist"]["response"]} Stored
 */

/** How far a new restaurant is set up. Only managers may read it. */
export class Checklist {
  /** @type {Stored | undefined} */
  #stored;
  /** @type {Set<() => void>} */
  #listeners = new Set();
  /** It has no version, so requests take turns, and the last answer is the newest. */
  #inTurn = inTurns();
  /** A reading that has not been sent yet. @type {Promise<void> | undefined} */
  #waiting;

  /** @param {() => void} listener */
  listen(listener) {
    this.#listeners.add(listener);
  }

  get isKnown() {
    return this.#stored !== undefined;
  }

  /** Whether the desk shows it. */
  get isOpen() {
    return this.#stored?.isOpen ?? false;
  }

  /** @param {StepName} step @returns {StepState} */
  stateOf(step) {
    return this.#stored?.steps[step] ?? "open";
  }

  /** The steps that are not done, also the skipped ones. */
  get left() {
    return steps.filter((step) => this.stateOf(step) !== "done");
  }

  /** @throws {Error} */
  read() {
    return this.#waiting ??= this.#send(() => {
      this.#waiting = undefined;
      return ask("/checklist");
    });
  }

  /** Reads it if it may have changed. If that fails, what is known stays until the next time. */
  refresh() {
    if (!this.isKnown || this.isOpen) this.read().catch(() => {});
  }

  /** @param {StepName} step @param {StepState} state @throws {Error} */
  mark(step, state) {
    return this.#send(() => ask("/checklist", { method: "PATCH", body: { steps: { [step]: state } } }));
  }

  /** Takes it off the desk. @throws {Error} */
  close() {
    return this.#send(() => ask("/checklist", { method: "PATCH", body: { isOpen: false } }));
  }

  /** @param {() => Promise<Stored>} request */
  async #send(request) {
    this.#stored = await this.#inTurn(request);
    for (const listener of this.#listeners) listener();
  }
}
