/**
 * This browser as a device on which staff sign in. It needs no restaurant, so the set-up link uses it, too.
 *
 * @module
 */

const prefix = "stonepot:staff:";

/** The token of this device's session at a restaurant. @param {string} tenant */
export const tokenFor = (tenant) => localStorage.getItem(prefix + tenant) ?? undefined;

/** @param {string} tenant @param {string | undefined} token */
export function keepTokenFor(tenant, token) {
  if (token) localStorage.setItem(prefix + tenant, token);
  else localStorage.removeItem(prefix + tenant);
}

/** The restaurants for which this device has a session. */
export const signedInAt = () =>
  Object.keys(localStorage).filter((key) => key.startsWith(prefix)).map((key) => key.slice(prefix.length)).sort();

/** @param {string} tenant */
export const deskPath = (tenant) => `/at/${encodeURIComponent(tenant)}/desk`;

/** A name by which managers recognize this device. */
export function deviceName() {
  const { userAgent } = navigator;
  const system = ["Android", "iPad", "iPhone", "Windows", "Mac", "Linux"].find((name) => userAgent.includes(name));
  const browser = ["Edg", "Firefox", "Chrome", "Safari"].find((name) => userAgent.includes(name));
  return [browser === "Edg" ? "Edge" : browser, system].filter(Boolean).join(", ") || "browser";
}
