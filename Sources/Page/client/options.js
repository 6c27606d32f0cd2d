/**
 * Reads the options that `Room` and `Session` share.
 *
 * @module
 */

/** @import { RoomOptions } from "./stonepot.d.ts" */

/** @param {string | URL} address May be relative to the page, or begin with `http`. */
export function roomURL(address) {
  const url = new URL(address, globalThis.location?.href);
  url.protocol = url.protocol.replace("http", "ws");
  if (!/^wss?:$/.test(url.protocol)) throw new TypeError(`a room's address begins with wss://: ${address}`);
  return url;
}

/**
 * @param {URL} room
 * @param {RoomOptions["token"]} token
 * @param {{ seq: number, history: string }} [position] Where to resume.
 */
export async function connectionTarget(room, token, position) {
  const url = new URL(room);
  if (position) {
    url.searchParams.set("since", `${position.seq}`);
    url.searchParams.set("history", position.history);
  }
  // An invalid token is reported by the server.
  return { url, token: String((typeof token === "function" ? await token() : token) ?? "").trim() || undefined };
}

/** @returns {Storage | null} */
export function browserStorage() {
  try {
    return globalThis.document ? globalThis.localStorage : null;
  } catch {
    // The user has disabled storage.
    return null;
  }
}
