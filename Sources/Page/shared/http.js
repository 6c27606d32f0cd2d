/**
 * Requests to the server, and its errors in words.
 *
 * @module
 */

import { pending } from "./dom.js";
import { words } from "./text.js";

/** An error from the server. */
export class Refused extends Error {
  /** @param {{ code?: string, title?: string, detail?: string }} problem */
  constructor({ code, title, detail }) {
    super(detail ?? title ?? "");
    this.code = code ?? "";
  }
}

/** The server has not answered, so a change may or may not have been made. */
export class Unanswered extends Error {
  /** @param {boolean} isLate Whether it was a change that was under way when waiting for it ended. */
  constructor(isLate) {
    super("no answer");
    this.isLate = isLate;
  }
}

/**
 * The field that was refused, and the rule: `upi.address must be …`.
 *
 * @param {unknown} error
 * @returns {{ path: string[], rule: string } | undefined}
 */
export function refusedField(error) {
  if (!(error instanceof Refused) || !error.code.startsWith("invalid_")) return undefined;
  const [, path, rule] = /^([a-z][\w.[\]]*) ((?:must|is|has|may) .*)/s.exec(error.message) ?? [];
  return path ? { path: path.replace(/\[\d+\]/g, "").split("."), rule } : undefined;
}

/** With a capital first letter. @param {string} text */
export const capital = (text) => text.charAt(0).toLocaleUpperCase() + text.slice(1);

/**
 * The message for people about an error, in the reader's language if possible.
 *
 * @param {unknown} error
 * @param {string} [label] What the form calls the field that was refused.
 * @returns {string}
 */
export function reason(error, label) {
  if (!(error instanceof Refused)) {
    if (navigator.onLine === false) return words.offline;
    if (!(error instanceof Unanswered)) return words.refusedDish;
    return error.isLate ? words.noReply : words.notReached;
  }
  const field = refusedField(error);
  if (!field) return words.problems[error.code] || capital(error.message) || words.refusedDish;
  const name = field.path[field.path.length - 1];
  label ??= words.fieldNames[name] ?? capital(name.replace(/[A-Z]/g, (letter) => ` ${letter.toLowerCase()}`));
  return words.fieldRules[field.path.join(".")] ?? words.wrongField(label, field.rule);
}

/** What a proxy means, which does not answer with the server's codes. @type {Record<number, string>} */
const codes = { 413: "too_large", 429: "rate_limited" };

/**
 * Sends a request, and reads its answer as JSON or as a file.
 *
 * @param {string} path
 * @param {RequestInit} options
 * @param {number} [patience] In milliseconds, until the answer begins. By default a payment provider can be asked twice.
 * @returns {Promise<any>}
 * @throws {Refused | Unanswered}
 */
export async function request(path, options, patience = 45_000) {
  // A request that waits for a connection must not be sent long after its tap.
  const stop = new AbortController();
  const timer = setTimeout(() => stop.abort(), patience);
  const isChange = options.method !== "GET";
  let response, answer;
  try {
    response = await pending(fetch(path, { ...options, signal: stop.signal })).finally(() => clearTimeout(timer));
    if (response.status === 204 || response.status === 304) return undefined;
    answer = await pending(response.headers.get("content-type")?.includes("json") ? response.json() : response.blob());
  } catch {
    throw new Unanswered(isChange && stop.signal.aborted);
  }
  if (response.ok) return answer;
  if (answer.code) throw new Refused(answer);
  throw response.status >= 500 ? new Unanswered(isChange) : new Refused({ code: codes[response.status] });
}

/**
 * Adds the key by which a load balancer keeps a restaurant at one gateway, unless the path names the restaurant anyway.
 * A deployment's only restaurant has none, and uses all gateways.
 *
 * @param {string} path
 * @param {string} [page] The page's own path.
 */
export function withAffinity(path, page = globalThis.location?.pathname) {
  const tenant = page?.match(/^\/at\/([^/]+)/)?.[1];
  if (!tenant || /^\/v1\/(restaurants|tenants)\//.test(path)) return path;
  return `${path}${path.includes("?") ? "&" : "?"}affinity=${tenant}`;
}

/**
 * Sends a request.
 *
 * @param {string} path
 * @param {object | null} body The request's body; null for a GET.
 * @param {string} [token]
 * @param {string} [method]
 */
export function call(path, body, token, method = body ? "POST" : "GET") {
  const headers = new Headers(token ? { authorization: `Bearer ${token}` } : {});
  const sent = body instanceof Blob ? body : body && JSON.stringify(body);
  return request(withAffinity(path), { method, headers, body: sent });
}
