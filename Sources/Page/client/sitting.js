/**
 * A table's sitting: its rounds, its split and its one bill.
 *
 * Guests' functions take a `Send` below any room of the sitting, and staff's one below the tenant.
 *
 * @module
 */

/**
 * @import { Placed } from "./placed.js"
 * @import { Send } from "./requests.js"
 * @import { Charges, Item } from "./stonepot.d.ts"
 */

/**
 * A round that the kitchen has got.
 *
 * @typedef {object} Round
 * @property {number} round From 1.
 * @property {string} sessionId Its room.
 * @property {number} placedAt
 * @property {boolean} [isTakenByStaff]
 * @property {Pick<Placed, "id" | "number" | "status" | "expectedAt" | "reason" | "changes">[]} orders
 * @property {Item[]} items
 * @property {number} total 0 if it is cancelled.
 */

/**
 * Somebody who took part in a round. `paid` and `owed` are there if the sitting has a bill.
 *
 * @typedef {object} Diner
 * @property {string} participantId The same in all rounds.
 * @property {string} participantName
 * @property {number} share With that of those whom they pay for.
 * @property {string} [paidBy] The id of who pays for them.
 * @property {number} [paid]
 * @property {number} [owed]
 */

/**
 * @typedef {object} Sitting
 * @property {string} id
 * @property {string} table
 * @property {"open" | "bill_requested" | "ended"} status
 * @property {"paid" | "cleared" | "left"} [ending]
 * @property {number} openedAt
 * @property {number} [billRequestedAt]
 * @property {number} [endedAt]
 * @property {string} [currency] From the first round on.
 * @property {number} total
 * @property {Partial<Charges>} charges
 * @property {string} [billId] Missing if the restaurant takes no payments.
 * @property {number} [owed]
 * @property {Round[]} rounds
 * @property {{ round: number, sessionId: string, hostName: string, dishes: number }} [nextRound] Only for guests.
 * @property {Diner[]} people
 * @property {SplitChoice["splitType"]} [splitType] Missing until one is chosen: everybody pays their shares of the rounds.
 * @property {{ participantId: string, amount?: number, percentage?: number, shares?: number }[]} [splitDetails]
 * @property {boolean} canChangeSplit
 * @property {number} updatedAt
 * @property {number} version Does not count the kitchen's progress, nor changes of `nextRound`.
 */

/**
 * As the data of `update_split`. Numbers are by participant id.
 *
 * @typedef {object} SplitChoice
 * @property {"equal" | "itemized" | "custom" | "percentage" | "shares"} splitType
 * @property {Record<string, number>} [amounts]
 * @property {Record<string, number>} [percentages]
 * @property {Record<string, number>} [shares]
 */

/** The sitting so far. @param {Send} send @returns {Promise<Sitting>} @throws `sitting_not_found` */
export const sitting = (send) => send("/sitting");

/**
 * A place in the running round, or in the next one. Everybody who asks at the same time gets the same room.
 *
 * @param {Send} send
 * @returns {Promise<{ tenantId: string, sessionId: string, participantId: string, roomUrl: string }>}
 * @throws `sitting_ended`, `too_many_orders`
 */
export const nextRound = (send) => send("/sitting/rounds", { body: {} });

/** "Bill, please." @param {Send} send @returns {Promise<Sitting>} */
export const requestBill = (send) => send("/sitting/bill-request", { body: {} });

/** Divides all rounds. @param {Send} send @param {SplitChoice} split @returns {Promise<Sitting>} @throws `split_fixed` */
export const setSplit = (send, split) => send("/sitting/split", { method: "PUT", body: split });

/**
 * Takes over another guest's share, or gives it back.
 *
 * @param {Send} send
 * @param {string} guestId
 * @param {boolean} [isPaying]
 * @returns {Promise<Sitting>}
 * @throws `split_fixed`
 */
export const payFor = (send, guestId, isPaying = true) =>
  send("/sitting/pay-for", { method: "PUT", body: { guestId, isPaying } });

/** For staff: all open sittings, the newest first. @param {Send} send @returns {Promise<Sitting[]>} */
export async function openSittings(send) {
  const all = [];
  let token = "";
  do {
    const page = await send(
      `/sittings?page_size=100${token && `&page_token=${encodeURIComponent(token)}`}`,
    );
    all.push(...page.sittings);
    token = page.nextPageToken;
  } while (token);
  return all;
}

/** For staff: one sitting, also after its end. @param {Send} send @param {string} id @returns {Promise<Sitting>} */
export const readSitting = (send, id) => send(`/sittings/${encodeURIComponent(id)}`);

/** For staff: lets a party order with the table's code. @param {Send} send @param {string} table @returns {Promise<Sitting>} */
export const openTable = (send, table) => send(`/tables/${encodeURIComponent(table)}/open`, { method: "POST" });

/** For staff: ends a table's sitting. What is not paid stays on its bill. @param {Send} send @param {string} table */
export const clearTable = (send, table) => send(`/tables/${encodeURIComponent(table)}/clear`, { method: "POST" });

/** For staff: divides all rounds. @param {Send} send @param {string} id @param {SplitChoice} split @returns {Promise<Sitting>} */
export const splitSitting = (send, id, split) =>
  send(`/sittings/${encodeURIComponent(id)}/split`, {
    method: "PUT",
    body: split,
  });

/**
 * For staff: lets one guest pay for another, or not any more.
 *
 * @param {Send} send
 * @param {string} id
 * @param {{ participantId: string, guestId: string, isPaying?: boolean }} who `participantId` pays.
 * @returns {Promise<Sitting>}
 */
export const setPayer = (send, id, who) =>
  send(`/sittings/${encodeURIComponent(id)}/pay-for`, {
    method: "PUT",
    body: who,
  });

/**
 * For staff: books what the till has taken for any bill, and returns that bill.
 *
 * @param {Send} send
 * @param {string} billId
 * @param {{ method: "cash" | "card" | "upi", amount?: number } & ({ participantId: string } | { all: true })} taken
 *   `amount` is what was taken; it is refused with `amount_changed` if something else is owed.
 * @param {string} [key] The same for a retry.
 */
export const takePayment = (send, billId, taken, key) =>
  send(`/bills/${encodeURIComponent(billId)}/payments`, { body: taken, key });

/**
 * For managers: gives up all that is still owed on any bill, and returns that bill. It cannot be undone.
 *
 * @param {Send} send
 * @param {string} billId
 * @param {number} [amount] It is refused with `amount_changed` if something else is owed.
 */
export const writeOff = (send, billId, amount) =>
  send(`/bills/${encodeURIComponent(billId)}/write-off`, { body: { amount } });

/**
 * For staff: takes back a payment that was booked by mistake, or says that a UPI payment has not come. Returns its bill.
 *
 * @param {Send} send
 * @param {string} paymentId
 */
export const undoPayment = (send, paymentId) =>
  send(`/payments/${encodeURIComponent(paymentId)}/reject`, { method: "POST" });

/**
 * For staff: cancels all orders of a bill, also one that waits for payment, and returns that bill.
 *
 * @param {Send} send
 * @param {string} billId
 * @param {string} [reason] For the guests.
 */
export const cancelBill = (send, billId, reason) =>
  send(`/bills/${encodeURIComponent(billId)}/cancel`, { body: { reason } });
