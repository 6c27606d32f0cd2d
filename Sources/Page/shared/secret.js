/**
 * The secret by which the server recognizes this browser. Safari deletes a script's storage after a week, so the server
 * backs it up in a cookie that scripts cannot read, beside a marker that they can (SecretCookie.swift).
 *
 * @module
 */

import { randomName } from "../client/sender.js";
import { request, Unanswered } from "./http.js";
import { readStorage } from "./text.js";

/** `forgotten` is there until the server has cleared the cookie. app.js looks for both, and for the marker. */
const keys = { secret: "stonepot:guest", forgotten: "stonepot:forgotten" };

const isSecure = () => location.protocol !== "http:";
const marker = () => `${isSecure() ? "__Host-" : ""}stonepot-known=`;
const removeMarker = () =>
  readStorage(() => document.cookie = `${marker()}; Max-Age=0; Path=/${isSecure() ? "; Secure" : ""}`);

/** Whether only the cookie has the secret. */
const needsRestore = () =>
  !localStorage.getItem(keys.secret) && !localStorage.getItem(keys.forgotten) &&
  readStorage(() => document.cookie.split("; ").includes(`${marker()}1`));

export const newSecret = () => randomName() + randomName();

/** The secret, which is made if there is none. Await `knownSecret` first. */
export function guest() {
  const known = localStorage.getItem(keys.secret);
  if (known) return known;
  // A new one would replace the cookie's.
  if (needsRestore()) throw new Unanswered(false);
  const made = newSecret();
  localStorage.setItem(keys.secret, made);
  renewCookie();
  return made;
}

/** The secret, from the cookie if necessary; undefined if there is none. If that fails, the next call tries again. */
export async function knownSecret() {
  if (needsRestore()) await inTurn(() => needsRestore() && exchange());
  return localStorage.getItem(keys.secret) ?? undefined;
}

/** Sets, restores or clears the cookie. If that fails, the next visit does it. */
export const renewCookie = () => inTurn(exchange).catch(() => {});

/** Also without a network, because the server gives no secret back without its marker. */
export function forgetSecret() {
  localStorage.removeItem(keys.secret);
  localStorage.setItem(keys.forgotten, "true");
  removeMarker();
  return renewCookie();
}

/** @type {Promise<unknown>} */
let last = Promise.resolve();

/** Each response sets the cookie, so requests must not overtake each other. @param {() => unknown} send */
const inTurn = (send) => last = last.then(send, send);

async function exchange() {
  const [own, isForgotten] = [localStorage.getItem(keys.secret), localStorage.getItem(keys.forgotten)];
  // A late response may have set it again.
  if (isForgotten) removeMarker();
  const headers = new Headers({ "stonepot-page-protocol": location.protocol });
  if (own) headers.set("authorization", `Bearer ${own}`);
  // The first dish makes the secret and leaves the page.
  const { secret } = await request("/page/secret", { method: "POST", headers, keepalive: true }, 15_000);
  if (!own && secret && needsRestore()) localStorage.setItem(keys.secret, secret);
  if (isForgotten) localStorage.removeItem(keys.forgotten);
}
