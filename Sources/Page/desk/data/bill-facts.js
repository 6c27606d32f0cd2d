/**
 * The bill of a group order: what each person owes and has paid.
 *
 * @module
 */

import { sum } from "../../client/money.js";
import { isSameDay } from "../../shared/days.js";
import { clock, dayAndTime } from "../../shared/text.js";
import { tableOf } from "./groups.js";
import { nameOf } from "./orders.js";
import { words } from "./words.js";

/**
 * @import { Bill } from "../../pay/bill.js"
 * @import { Orders } from "./orders.js"
 */

/** What has come. @param {Bill} bill */
export const paid = ({ shares, currency }) => sum(shares.map(({ paid }) => paid), currency);

/** What has come too much, and has not gone back yet. @param {Bill} bill */
export const overpaid = ({ shares, currency }) =>
  sum(shares.flatMap(({ paid, share }) => paid > share ? [paid, -share] : []), currency);

/** @param {Bill} bill @param {string} [id] A participant's. */
export const nameIn = ({ shares }, id) =>
  shares.find(({ participantId }) => participantId === id)?.participantName ?? "";

/** @param {Bill} bill */
export const hostIn = (bill) => nameIn(bill, bill.hostId);

/** How staff call a group: its table, or the host. @param {Bill} bill */
export function groupOf(bill) {
  const table = tableOf(bill);
  return table ? words.atTable(table) : hostIn(bill);
}

/** With the numbers of its orders in the kitchen. @param {Bill} bill @param {Orders} orders */
export const titleOf = (bill, orders) =>
  [...orders.of(bill.orderId).sort((a, b) => a.createdAt - b.createdAt).map(nameOf), groupOf(bill)].join(" ");

/** A time, with its day unless that is the same. @param {number} at @param {number} [other] */
export const when = (at, other = Date.now()) => (isSameDay(at, other) ? clock : dayAndTime)(at);

/** Payments that staff compare with the bank's list. @param {Bill} bill */
export const claims = ({ payments }) => payments.filter(({ status }) => status === "claimed");

/** Whether some of what has come is no real money. @param {Bill} bill */
export const hasTestMoney = ({ payments }) => payments.some(({ isTest, status }) => isTest && status === "paid");

/** Whether somebody says that they have paid. @param {Bill} bill @param {string} id */
export const hasClaimed = (bill, id) => claims(bill).some(({ participantId }) => participantId === id);

/** The shares that the till can take. @param {Bill} bill */
export const payable = (bill) =>
  bill.shares.filter(({ owed, participantId }) => owed > 0 && !hasClaimed(bill, participantId));
