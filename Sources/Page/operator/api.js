/**
 * Requests of operators, and the answers' types.
 *
 * @module
 */

import { Refused } from "../shared/http.js";

/**
 * A process's figures. Those of processes without a store are missing, except of the one that answers.
 *
 * @typedef {object} Figures
 * @property {string} version
 * @property {number} startedAt
 * @property {number} rooms In memory.
 * @property {number} sessions Clients' WebSockets.
 * @property {number} operationsPerSecond
 * @property {number} [p50Millis]
 * @property {number} [p99Millis]
 * @property {string[]} [warnings]
 * @property {Backups} [backups] Only with an SQLite store.
 */

/** @typedef {{ isOn: boolean, ageSeconds?: number, failure?: "no_space" | "damaged" | "other" }} Backups */

/**
 * @typedef {object} Member
 * @property {string} node One run of the process.
 * @property {string} name
 * @property {string} address
 * @property {"node" | "gateway"} kind
 * @property {string} status
 * @property {number} weight
 * @property {number} slots
 * @property {number} [storeMillisAgo] Since it was last known to reach the store.
 * @property {Figures} [figures]
 */

/**
 * @typedef {object} Cluster
 * @property {string} node
 * @property {Member[]} members
 * @property {number} unownedSlots
 * @property {number} [webhooksWaiting]
 */

/** @typedef {{ slot: number, epoch: number, name?: string, pinned?: boolean }} Slot */

/**
 * @typedef {object} Room
 * @property {string} room
 * @property {number} slot
 * @property {string} [owner]
 * @property {number} [seq] The last position in its journal.
 * @property {string} [status]
 * @property {number} [participants]
 * @property {number} [items]
 * @property {number} [total]
 * @property {string} [currency]
 * @property {number} [updatedAt]
 */

/**
 * @typedef {object} RoomEvent
 * @property {number} seq
 * @property {number} timestamp
 * @property {string} type
 * @property {number} [participant] Their place in the order.
 * @property {number} [quantity]
 * @property {number} [amount]
 * @property {{ data: object }} [event] As clients get it.
 */

const key = "stonepot:operator";

/** Keeps the link's code for this tab. It leaves the address, where others could read it. */
function takeCode() {
  if (!location.hash.startsWith("#spo_")) return;
  sessionStorage.setItem(key, location.hash.slice(1));
  history.replaceState(history.state, "", location.pathname);
}

takeCode();
addEventListener("hashchange", takeCode);

/** Whether this tab was opened with a link from `stonepot admin view`. */
export const hasCode = () => sessionStorage.getItem(key) !== null;

/** @param {string} path Below `/v1/cluster`. @param {Parameters<typeof send>[1]} [options] */
export const ask = (path, options) => send(`/v1/cluster${path}`, options);

/**
 * @param {string} path
 * @param {{ method?: string, body?: object }} [options]
 * @returns {Promise<any>}
 * @throws {Refused}
 */
export async function send(path, { method = "GET", body } = {}) {
  const code = sessionStorage.getItem(key);
  const response = await fetch(path, {
    method,
    headers: code ? { authorization: `Bearer ${code}` } : {},
    body: body && JSON.stringify(body),
    cache: "no-store",
    signal: AbortSignal.timeout(10_000),
  });
  // The proxy of `stonepot setup` hides these paths from those without a link.
  if (response.status === 404 && !code && !response.headers.get("content-type")) {
    throw new Refused({ code: "unauthorized" });
  }
  const answer = await response.json();
  if (!response.ok) throw new Refused(answer);
  return answer;
}

/** What to tell people about an error. @param {unknown} error */
export function reason(error) {
  if (!(error instanceof Refused)) return "The server does not answer.";
  if (error.code !== "unauthorized") return `${error.message}.`;
  const advice = "Open this page with a link from “stonepot admin view” or “sudo stonepot setup --link operator”.";
  return `${hasCode() ? "This link has expired. " : ""}${advice}`;
}
