/**
 * Requests of the restaurant's staff.
 *
 * @module
 */

import { request } from "../../shared/http.js";
import { keepTokenFor, tokenFor } from "./device.js";

/**
 * @typedef {object} Restaurant
 * @property {string} tenant
 * @property {string} name
 * @property {string} path The order page's path, ending with a slash.
 * @property {{ logo?: string, colour?: string, country?: string, timeZone?: string }} about
 * @property {string} [country] The one that it has set, or else that of its time zone.
 * @property {"eachRound"} [defaultTablesPay] In a store from before 0.3.0.
 */

/** @typedef {import("../../client/api.d.ts").StaffRole} Role */

/**
 * Who uses this desk. In open mode nobody needs to sign in, and there is no name.
 *
 * @typedef {object} Member
 * @property {string} [id]
 * @property {string} [name]
 * @property {Role} role
 */

/** @type {Restaurant} */
export const restaurant = JSON.parse(/** @type {HTMLElement} */ (document.getElementById("restaurant")).textContent);

const roles = /** @type {const} */ (["kitchen", "till", "manager"]);

/** How long an answer may take, in milliseconds. Staff must soon know that a tap has not arrived. */
const waits = { change: 10_000, reading: 30_000, file: 300_000 };

/** The token of this device's session. */
export const token = () => tokenFor(restaurant.tenant);

/** Ends this device's session, as far as the browser is concerned. */
export const forgetToken = () => keepTokenFor(restaurant.tenant, undefined);

/** The path of the restaurant's records. */
export const base = `/v1/tenants/${encodeURIComponent(restaurant.tenant)}`;

/** Whether a member has at least this role. @param {Member} member @param {Role} role */
export const may = (member, role) => roles.indexOf(member.role) >= roles.indexOf(role);

/**
 * Sends a request. The answer's version can be sent back with a change, so that nobody overwrites what they have not
 * seen. Version 0 is of a record that does not exist yet.
 *
 * @param {string} path The path below the tenant's, such as `/orders`.
 * @param {{ method?: string, body?: object | Blob, version?: number, unless?: number, key?: string, patience?: number }} [options]
 * `unless`: a version for which the answer is undefined. `patience`: how long the answer may take, in milliseconds.
 * @returns {Promise<any>}
 * @throws {import("../../shared/http.js").Refused | import("../../shared/http.js").Unanswered}
 */
export function ask(path, { body, method = body ? "POST" : "GET", version, unless, key, patience } = {}) {
  const headers = new Headers({ prefer: "handling=strict" });
  const bearer = token();
  if (bearer) headers.set("authorization", `Bearer ${bearer}`);
  if (key) headers.set("idempotency-key", key);
  if (unless) headers.set("if-none-match", `"${unless}"`);
  if (version === 0) headers.set("if-none-match", "*");
  else if (version !== undefined) headers.set("if-match", `"${version}"`);
  const isFile = body instanceof Blob;
  return request(
    `${base}${path}`,
    { method, headers, body: isFile || body === undefined ? body : JSON.stringify(body), cache: "no-store" },
    patience ?? (isFile ? waits.file : method === "GET" ? waits.reading : waits.change),
  );
}

/**
 * All entries of a list with several pages.
 *
 * @param {string} path With a query.
 * @param {string} name The list's field.
 * @param {number} [most]
 * @returns {Promise<any[]>}
 */
export async function askAll(path, name, most = Infinity) {
  /** @type {any[]} */
  const found = [];
  let next = "";
  do {
    const page = await ask(`${path}&page_size=${Math.min(most, 200)}${next}`);
    found.push(...page[name]);
    next = page.nextPageToken ? `&page_token=${encodeURIComponent(page.nextPageToken)}` : "";
  } while (next && found.length < most);
  return found;
}

/**
 * Makes a function that begins each task when the one before has ended, also if that has failed.
 *
 * @returns {<Result>(task: () => Promise<Result>) => Promise<Result>}
 */
export function inTurns() {
  /** @type {Promise<unknown>} */
  let last = Promise.resolve();
  return (task) => {
    const turn = last.then(task);
    last = turn.catch(() => {});
    return turn;
  };
}
