/**
 * What a bill means for one participant.
 *
 * @module
 */

import { sum } from "../client/money.js";

/** @import { Bill, Payment, Share } from "./bill.js" */

/**
 * - `free`: they have nothing to pay; `covered`: somebody else pays for them.
 * - `owes`: they have not begun to pay.
 * - `till`, `upi`: they have chosen this way, and nobody has confirmed the money.
 * - `awaited`: they come from a provider's page, which has not reported yet; `unfinished`: it will not.
 * - `claimed`: staff look for the payment; `notFound`: they have not found it.
 * - `failed`: nothing was paid at the provider's.
 *
 * @typedef {"free" | "covered" | "paid" | "owes" | "till" | "upi" | "awaited" | "unfinished"} Usual
 * @typedef {Usual | "claimed" | "notFound" | "failed" | "cancelled"} Kind
 */

/** @param {Bill} bill @returns {Share[]} Those who have not paid everything. */
export const debtors = ({ shares }) => shares.filter(({ owed }) => owed > 0);

/** Whether more is owed than the UPI payments that staff are checking. @param {{ owed?: number, claimed?: number }} share */
export const mustPay = ({ owed = 0, claimed = 0 }) => owed > claimed;

/** A share is taken over whole, so not while a part of it may be paid already. @param {Share} share */
export const mayBeCovered = ({ owed, claimed }) => owed > 0 && !claimed;

/**
 * What taking these shares over, or writing them off, comes to. Their unpaid tips are dropped then.
 *
 * @param {readonly Share[]} shares
 * @param {string} currency
 */
export const owedWithoutTips = (shares, currency) =>
  sum(shares.flatMap(({ owed, unpaidTip = 0 }) => [owed, -unpaidTip]), currency);

/**
 * @param {Bill} bill
 * @param {string} me
 * @param {string} [chosen] The payment that the participant has begun last, because several may be open.
 * @param {boolean} [isBack] Whether they may just have paid it at a provider's.
 * @returns {{ kind: Kind, amount: number, payment?: string }} With what they still have to pay, and their last payment.
 */
export function standing({ status, isFree, currency, shares, payments }, me, chosen, isBack) {
  const own = shares.find(({ participantId }) => participantId === me);
  if (status === "cancelled") return { kind: isFree ? "free" : "cancelled", amount: 0 };
  if (own?.coveredBy && !own.owed && !own.paid) return { kind: "covered", amount: 0 };
  if (!own?.owed) return { kind: own?.share ? "paid" : "free", amount: 0 };
  const mine = payments.filter(({ participantId }) => participantId === me);
  const claimed = mine.filter(({ status }) => status === "claimed").map(({ amount }) => -amount);
  const amount = sum([own.owed, ...claimed], currency);
  if (amount <= 0) return { kind: "claimed", amount: 0 };
  const last = mine.find(({ id, status }) => id === chosen && status === "open") ??
    mine.sort((a, b) => a.updatedAt - b.updatedAt).at(-1);
  return { kind: last ? kindOf(last, last.id === chosen && isBack) : "owes", amount, payment: last?.id };
}

/**
 * A UPI payment that the participant may have made, although their share has changed since, has gone to the host or was
 * cancelled. The restaurant only learns of it from the bank's reference.
 *
 * @param {Bill} bill
 * @param {string} me
 * @returns {Payment | undefined}
 */
export function latePayment(bill, me) {
  const mine = bill.payments.filter(({ participantId }) => participantId === me);
  const last = mine.findLast(({ way }) => way === "upi");
  const owed = bill.shares.find(({ participantId }) => participantId === me)?.owed;
  const isOutdated = last?.status === "open" && last.amount !== owed;
  if (!isOutdated && !["cancelled", "covered"].includes(standing(bill, me).kind)) return undefined;
  if (last?.status === "claimed") return last;
  return last && !mine.some(({ status, updatedAt }) => status === "paid" && updatedAt >= last.createdAt)
    ? last
    : undefined;
}

/**
 * @param {Payment} payment
 * @param {boolean} [isAwaited]
 * @returns {Kind}
 */
function kindOf({ way, status }, isAwaited) {
  const isAtTill = way === "cash" || way === "card";
  if (status === "ended") return way === "upi" ? "notFound" : isAtTill ? "owes" : "failed";
  if (status !== "open") return "owes";
  return isAtTill ? "till" : way === "upi" ? "upi" : isAwaited ? "awaited" : "unfinished";
}
