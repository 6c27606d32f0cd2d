/**
 * The running group orders of circles and tables.
 *
 * @module
 */

import { ask, askAll, inTurns } from "./api.js";
import { words } from "./words.js";

/** @typedef {import("../../client/api.d.ts").CollaborativeOrderNow} Group */

const minute = 60_000;

/** When a group may need help, in minutes. */
const limits = { /** Until its deadline. */ end: 10, /** Without a change. */ quiet: 10 };

/** The table's name; undefined for a circle's order. @param {{ sessionId: string, table?: string }} group */
export const tableOf = ({ sessionId, table }) => table ?? /^table-(.+)\.[^.]*$/.exec(sessionId)?.[1];

/** @param {Group} group */
export const hostOf = ({ participants, ownerId }) => participants.find(({ id }) => id === ownerId)?.name ?? "";

/** How staff call a group. @param {Group} group */
export const titleOf = (group) => {
  const table = tableOf(group);
  return table ? words.atTable(table) : hostOf(group) || words.group;
};

/** @param {Group} group */
export const choosing = ({ participants }) => participants.filter(({ ready }) => !ready);

/** Minutes, rounded down. @param {number} time */
const minutes = (time) => Math.max(0, Math.floor(time / minute));

/** The time until the deadline, or since the start. @param {Group} group @param {number} now */
export const timeOf = ({ deadline, createdAt }, now) =>
  deadline ? words.left(minutes(deadline - now)) : words.waiting(minutes(now - createdAt));

/**
 * Why a group may need help, the most urgent reason first; undefined if it does not.
 *
 * @param {Group} group
 * @param {number} now
 * @returns {{ rank: number, text: string } | undefined}
 */
export function troubleOf(group, now) {
  const { deadline, items, updatedAt } = group;
  const quiet = minutes(now - updatedAt);
  if (deadline && minutes(deadline - now) < limits.end) return { rank: 0, text: words.endsSoon };
  if (items.length > 0 && choosing(group).length === 0) return { rank: 1, text: words.notPlaced };
  if (quiet >= limits.quiet) return { rank: 2, text: words.quietFor(words.waiting(quiet)) };
  return undefined;
}

export class Groups {
  /** The newest known state of each order, ended ones included. @type {Map<string, Group>} */
  #known = new Map();
  /** @type {string[]} */
  #running = [];
  #reads = 0;
  #inTurn = inTurns();
  /** @type {Set<() => void>} */
  #listeners = new Set();

  /** When the list was read; undefined before the first time. @type {number | undefined} */
  readAt;

  /** @param {() => void} listener @returns {() => void} Ends it. */
  listen(listener) {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  /** @param {string} id @returns {Group | undefined} Undefined if it has ended. */
  get(id) {
    const group = this.#known.get(id);
    return group && this.#running.includes(id) && ["active", "locked"].includes(group.status) ? group : undefined;
  }

  /** Those that need help first, then the oldest. */
  get all() {
    const now = Date.now();
    const some = this.#running.map((id) => this.get(id)).filter((group) => group !== undefined);
    const rank = new Map(some.map((group) => [group, troubleOf(group, now)?.rank ?? 3]));
    return some.sort((a, b) => Number(rank.get(a)) - Number(rank.get(b)) || a.createdAt - b.createdAt);
  }

  /** Reads all running orders. @throws {Error} */
  async read() {
    const number = ++this.#reads;
    const before = new Map(this.#known);
    const all = await askAll("/collaborative-orders?", "collaborativeOrders");
    if (number !== this.#reads) return;
    this.readAt = Date.now();
    this.#running = all.map(({ id }) => id);
    for (const [id, group] of this.#known) {
      // Only what has changed meanwhile can be newer than the list. Else a lower `seq` means that the store has lost changes.
      const found = all.find((one) => one.id === id);
      if (!found || group === before.get(id) && Number(found.seq) < Number(group.seq)) this.#known.delete(id);
    }
    for (const group of all) this.#take(group);
    this.#tell();
  }

  /**
   * Changes an order for one of its participants. Changes are sent one after the other, so that each is based on the
   * one before.
   *
   * @param {string} id
   * @param {(group: Group) => { participantId: string, type: string, data?: object } | undefined} change Gets the order
   *   as it is then. Undefined if there is nothing to do.
   * @returns {Promise<boolean>} Whether there was something to change.
   * @throws {Error}
   */
  change(id, change) {
    return this.#inTurn(async () => {
      const group = this.get(id);
      const body = group && change(group);
      if (!body) return false;
      this.#take(await ask(`/collaborative-orders/${encodeURIComponent(id)}/operations`, { body }));
      this.#tell();
      return true;
    });
  }

  /** @param {Group} group Without its cart if nobody has joined yet. */
  #take(group) {
    const known = this.#known.get(group.id);
    if (known && Number(known.seq) >= Number(group.seq)) return;
    this.#known.set(group.id, { ...group, participants: group.participants ?? [], items: group.items ?? [] });
  }

  #tell() {
    for (const listener of this.#listeners) listener();
  }
}
