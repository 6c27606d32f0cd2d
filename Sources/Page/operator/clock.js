/**
 * The server's time. A screen on the wall may have a wrong clock.
 *
 * @module
 */

/** How far the server's clock is ahead of this device's, in milliseconds. */
let clockOffset = 0;

/** @param {number} time The server's. */
export function setServerTime(time) {
  clockOffset = time - Date.now();
}

export const serverTime = () => Date.now() + clockOffset;
