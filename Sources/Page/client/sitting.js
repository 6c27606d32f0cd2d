/**
 * A table's sitting: its rounds, its split and its one bill.
 *
 * Guests' functions take a `Send` below any room of the sitting, and staff's one below the tenant.
 *
 * @module
 */

/** @import { Send } from "./requests.js" */

/**
 * @import * as API from "./api.d.ts"
 * @typedef {API.Round} Round
 * @typedef {API.Sitting["people"][number]} Diner
 * @typedef {API.Sitting & { nextRound?: { hostName: string } }} Sitting
 * @typedef {API.SittingSplitRequest} SplitChoice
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

/**
 * For staff: moves a party.
 *
 * @param {Send} send
 * @param {string} id
 * @param {API.SittingMoveRequest} target
 * @returns {Promise<Sitting>} The one at that table.
 */
export const moveSitting = (send, id, target) => send(`/sittings/${encodeURIComponent(id)}/move`, { body: target });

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
 * @param {Omit<API.TakenPaymentRequest, "participantId" | "all"> & ({ participantId: string } | { all: true })} taken
 *   `amount` is what staff saw as owed; it is refused with `amount_changed` if something else is owed. `part: 0` adds a `tip` to
 *   an earlier payment.
 * @param {string} [key] The same for a retry.
 * @returns {Promise<API.Bill>}
 */
export const takePayment = (send, billId, taken, key) =>
  send(`/bills/${encodeURIComponent(billId)}/payments`, { body: taken, key });

/**
 * For managers: gives up all that is still owed on any bill, and returns that bill. It cannot be undone.
 *
 * @param {Send} send
 * @param {string} billId
 * @param {number} [amount] It is refused with `amount_changed` if something else is owed.
 * @returns {Promise<API.Bill>}
 */
export const writeOff = (send, billId, amount) =>
  send(`/bills/${encodeURIComponent(billId)}/write-off`, { body: { amount } });

/**
 * For staff: takes back a payment that was booked by mistake, or says that a UPI payment has not come. Returns its bill.
 *
 * @param {Send} send
 * @param {string} paymentId
 * @returns {Promise<API.Bill>}
 */
export const undoPayment = (send, paymentId) =>
  send(`/payments/${encodeURIComponent(paymentId)}/reject`, { method: "POST" });

/**
 * For staff: cancels all orders of a bill, also one that waits for payment, and returns that bill.
 *
 * @param {Send} send
 * @param {string} billId
 * @param {string} [reason] For the guests.
 * @returns {Promise<API.Bill>}
 */
export const cancelBill = (send, billId, reason) =>
  send(`/bills/${encodeURIComponent(billId)}/cancel`, { body: { reason } });
