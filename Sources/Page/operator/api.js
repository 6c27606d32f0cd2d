/**
 * Requests of operators, and the answers' types.
 *
 * @module
 */

import { Refused } from "../shared/http.js";

/**
 * @import * as API from "../client/api.d.ts"
 * @typedef {API.ProcessFigures} Figures
 * @typedef {NonNullable<API.ProcessFigures["backups"]>} Backups
 * @typedef {API.ClusterReport["members"][number]} Member
 * @typedef {Pick<API.ClusterReport, "node" | "members" | "unownedSlots" | "webhooksWaiting" | "departures" | "now">} Cluster
 * @typedef {API.Slots["slots"][number]} Slot
 * @typedef {Omit<API.OperatorRoom, "status"> & { status?: string }} Room
 * @typedef {API.OperatorEvent} RoomEvent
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
