/**
 * The bill of a final order, and what participants can do about it.
 *
 * @module
 */

import { ofRoom } from "../shared/entry.js";

/**
 * @import { Entry } from "../shared/entry.js"
 * @import { Refused } from "../shared/http.js"
 * @import { Way } from "../shared/restaurant.js"
 * @import * as API from "../client/api.d.ts"
 */

/**
 * @typedef {API.PaymentMethod} Method
 * @typedef {API.BillShare & { participantName: string }} Share
 * @typedef {API.Payment} Payment
 * @typedef {API.Refund & ({ byHand: true } | { byHand: false, status: "open" | "done" })} Refund
 * @typedef {API.TaskOutcome} Outcome
 * @typedef {API.BillTask} Task
 * @typedef {Exclude<Task["kind"], "check_payment" | "pay_back" | "refund_stuck">} Trouble
 * @typedef {API.Dispute} Dispute
 * @typedef {API.LedgerEntry} LedgerEntry
 * @typedef {Omit<API.Bill, "shares" | "refunds"> & { shares: Share[], refunds: Refund[] }} Bill
 */

/**
 * @param {Entry} entry
 * @returns {Promise<Bill | undefined>} Undefined if there is none, or not yet.
 */
export async function billOf(entry) {
  try {
    return await ofRoom(entry)("/bill");
  } catch (error) {
    if (["bill_not_found", "not_found"].includes(/** @type {Refused} */ (error).code)) return undefined;
    throw error;
  }
}

/**
 * Begins to pay all that the reader owes. Repeated, it returns the same payment.
 *
 * @param {Entry} entry
 * @param {Way} way
 * @returns {Promise<Payment>}
 */
export const begin = (entry, way) => ofRoom(entry)("/payments", { body: { way } });

/**
 * Lets the server ask the provider at once what has happened.
 *
 * @param {Entry} entry
 * @param {string} payment
 * @returns {Promise<Bill>}
 */
export const check = (entry, payment) => ofRoom(entry)(`/payments/${payment}/check`, { body: {} });

/**
 * @param {Entry} entry
 * @param {Payment} payment
 * @param {string} reference The bank's.
 * @returns {Promise<Bill>}
 */
export const refer = (entry, payment, reference) =>
  ofRoom(entry)(`/payments/${payment.id}/reference`, { body: { reference } });

/**
 * The host's decisions about shares that others have not paid.
 *
 * @param {Entry} entry
 * @param {"cover" | "vouch" | "cancel"} deed
 * @param {string} [covers] The participant whose share the host covers; everybody's if missing.
 * @returns {Promise<Bill>}
 */
export const decide = (entry, deed, covers) => ofRoom(entry)(`/bill/${deed}`, { body: { covers } });

/** Replaces the reader's tip on a table's bill. @param {Entry} entry @param {number} amount @returns {Promise<Bill>} */
export const setTip = (entry, amount) => ofRoom(entry)("/bill/tip", { body: { amount } });
