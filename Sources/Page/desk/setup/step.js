/**
 * @import { Member } from "../data/api.js"
 * @import { Bills } from "../data/bills.js"
 * @import { Checklist } from "../data/checklist.js"
 * @import { Orders } from "../data/orders.js"
 * @import { Sittings } from "../data/sittings.js"
 * @import { View } from "../parts/view.js"
 */

/**
 * What the desk knows, and who uses it.
 *
 * @typedef {{ member: Member, checklist: Checklist, orders: Orders, bills: Bills, sittings: Sittings }} Desk
 */

/**
 * @typedef {object} StepActions
 * @property {() => Promise<boolean | string>} finish Saves the step. Returns whether it is done, or says what it lacks.
 * @property {() => unknown} [skip] Drops what was begun.
 */

/** A step of the set-up: a view inside the set-up's view. @typedef {View & StepActions} Step */

export {};
