/**
 * The restaurant's settings, as far as the desk's work needs them. They follow the stream of events.
 *
 * @module
 */

/** @typedef {{ version: number, service?: import("../../client/fulfilment.js").Service, pausedUntil?: number }} Settings */

/** @type {Settings} */
export let settings = { version: -1 };

/** Answers may arrive late. @param {Settings} found */
export function keepSettings(found) {
  if (found.version >= settings.version) settings = found;
}

/** The store may have lost changes, so whatever comes next counts. */
export function doubtSettings() {
  settings = { ...settings, version: -1 };
}

/**
 * Who may start an order. Without accounts, everybody may unless the restaurant says otherwise.
 *
 * @param {{ guests?: string }} found The restaurant's settings.
 * @param {{ id?: string }} member
 */
export const guestRule = ({ guests }, member) => guests ?? (member.id ? "invited" : "anybody");
