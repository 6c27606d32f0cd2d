/**
 * @import { Bill } from "../../pay/bill.js"
 * @import { PlacedOrder } from "./orders.js"
 */

/** In some groups everybody has an order of their own. @param {Bill} bill @param {PlacedOrder} order */
const shareOf = ({ shares, total }, order) =>
  shares.find(({ participantName }) => order.total < total && participantName === order.customerName);

/**
 * What is missing for an order, as in `BillService.balance`: a covered share counts on its payer's order only.
 *
 * @param {Bill} bill
 * @param {PlacedOrder} order
 */
export const missingFor = (bill, order) => (shareOf(bill, order) ?? bill).owed;

/** Who has taken over an order, and has yet to pay. @param {Bill} bill @param {PlacedOrder} order */
export const pendingPayer = (bill, order) =>
  bill.shares.find(({ participantId, owed }) => owed > 0 && participantId === shareOf(bill, order)?.coveredBy);
