/** @import { TenantEvent } from "../../client/events.js" */

/**
 * A view of the desk. Each is loaded when it is first opened.
 *
 * @typedef {object} View
 * @property {HTMLElement} element
 * @property {(event: TenantEvent) => void} [event] Called for each event of the restaurant.
 * @property {() => void} [gap] Called when events may have been missed, or the store has lost changes.
 * @property {() => void} [open] Called when it is shown.
 * @property {(part: string | undefined) => void} [turn] Gets what follows the view's name in the address.
 * @property {() => void} [close] Called when another view is shown.
 * @property {() => Promise<boolean>} [mayLeave] Asked before another view is shown.
 */

export {};
