/**
 * The bill of a final order, and what participants can do about it.
 *
 * @module
 */

import { ofRoom } from "../shared/entry.js";

/**
 * @import { Entry } from "../shared/entry.js"
 * @import { Refused } from "../shared/http.js"
 * @import { PaymentRules, Way } from "../shared/restaurant.js"
 */

/** How money comes: at the till in cash or by card. @typedef {"cash" | "card" | "upi" | "stripe" | "razorpay"} Method */

/**
 * @typedef {object} Share
 * @property {string} participantId
 * @property {string} participantName
 * @property {number} share What they have to pay, including what they cover for others.
 * @property {number} paid What they have paid and not got back.
 * @property {number} refunded What they have got back.
 * @property {number} owed What is missing.
 * @property {string} [coveredBy] The participant who has taken the share over.
 */

/**
 * @typedef {object} Payment
 * @property {string} id
 * @property {string} participantId
 * @property {Method} way
 * @property {number} amount
 * @property {"open" | "claimed" | "paid" | "ended"} status
 * @property {string} [url] Where the participant pays.
 * @property {string} [qr] The same as an SVG.
 * @property {string} [reference] The bank's, or the provider's.
 * @property {boolean} [isTest] Made with a provider's test keys, so it is no real money.
 * @property {number} createdAt
 * @property {number} updatedAt
 */

/**
 * Money on its way back. Staff pay it by hand if no provider does, or if the provider has refused.
 *
 * @typedef {{ byHand: true, status: "open" | "failed" } | { byHand: false, status: "open" | "done" }} RefundState
 *
 * @typedef {object} RefundFacts
 * @property {string} id
 * @property {string} participantId
 * @property {Method} way
 * @property {number} amount
 * @property {boolean} [isPaidByHand]
 * @property {string} [reason] For staff: why the provider has refused, or cannot be asked.
 * @property {number} updatedAt
 *
 * @typedef {RefundFacts & RefundState} Refund
 */

/**
 * Something that staff must do.
 *
 * @typedef {"refund_failed" | "paid_twice" | "dispute" | "dispute_lost" | "other_currency"} Trouble
 * @typedef {"seen" | "won" | "lost" | "recovered" | "kept"} Outcome
 *
 * @typedef {object} Task
 * @property {string} id That of its payment or refund, unless it is a trouble.
 * @property {"check_payment" | "pay_back" | "refund_stuck" | Trouble} kind
 * @property {string} participantId
 * @property {string} paymentId
 * @property {number} amount
 * @property {string} currency
 * @property {string} [reason] What the provider has said.
 * @property {number} [dueAt] Until when a dispute can be answered.
 * @property {Outcome[]} outcomes How a trouble can end.
 */

/**
 * A guest has asked their bank to take a payment back.
 *
 * @typedef {object} Dispute
 * @property {string} paymentId
 * @property {number} amount
 * @property {"open" | "won" | "lost"} status
 * @property {string} [reference] The provider's.
 * @property {string} [reason]
 */

/**
 * One side of an amount that moves from one account to another. Both have the same cause.
 *
 * @typedef {object} LedgerEntry
 * @property {string} cause
 * @property {"due" | "cover" | "payment" | "fee" | "refund" | "correction"} kind
 * @property {string} account `sales`, `fees`, `person/{participant}` or `money/{method}`.
 * @property {number} amount Positive if the account gets it.
 * @property {number} at
 */

/**
 * Guests only see their own payments and refunds.
 *
 * @typedef {object} Bill
 * @property {string} orderId The group's order, which can have several orders in the kitchen.
 * @property {string} sessionId
 * @property {string} [sittingId] If it is for all rounds at a table.
 * @property {"open" | "settled" | "cancelled"} status
 * @property {string} currency
 * @property {string} hostId
 * @property {number} total
 * @property {number} owed What is missing.
 * @property {number} [writtenOff] What the restaurant has given up. It is no part of `total`.
 * @property {boolean} isPlaced Whether the kitchen has the order.
 * @property {PaymentRules["kitchenBegins"]} kitchenBegins
 * @property {PaymentRules["unpaid"]} unpaid
 * @property {number} [dueAt] Missing if nothing happens by itself.
 * @property {boolean} hasDeadline Whether the reader must mind `dueAt`. Not at a table, nor for who has chosen the till.
 * @property {Way[]} ways
 * @property {Share[]} shares
 * @property {Payment[]} payments
 * @property {Refund[]} refunds
 * @property {Task[]} [tasks] For staff.
 * @property {Dispute[]} [disputes] For staff.
 * @property {LedgerEntry[]} [entries] For staff, in a bill that was read by itself.
 * @property {number} createdAt
 * @property {number} updatedAt
 * @property {number} version Higher after each change.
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
