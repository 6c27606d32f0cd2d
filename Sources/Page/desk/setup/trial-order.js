/**
 * The trial order is placed at a table of its own. A table can order at any hour and whoever else may, and no guest's
 * order can be taken for the trial. A table's invoice is issued when it pays or leaves, so a trial that is cancelled
 * before that takes no number.
 *
 * @module
 */

import { openTable } from "../../client/sitting.js";
import { tableOf } from "../../shared/entry.js";
import { Refused } from "../../shared/http.js";
import { ask, askAll } from "../data/api.js";
import { nameOf, previous } from "../data/orders.js";
import { words } from "../data/words.js";
import { readCodes } from "../tables/table-codes.js";

/**
 * @import { PlacedOrder } from "../data/orders.js"
 * @import { Code } from "../tables/table-codes.js"
 * @import { Desk } from "./step.js"
 */

export const trialTable = "Trial";

/** The trial's code, if one is running. */
export const readTrial = async () => (await readCodes()).find(({ table }) => table === trialTable);

/** @returns {Promise<Code>} */
export async function beginTrial() {
  const code = await ask(`/tables/${trialTable}`, { method: "PUT" });
  if ((await ask("/settings")).service?.staffOpenTables) await openTable(ask, trialTable);
  return code;
}

/** What was ordered in the trial and is not cancelled. A kitchen that waits for payment has only a bill. @param {Desk} desk */
export const trialOrders = ({ orders, bills }) => ({
  placed: [...orders.all.values()].filter(({ table, status }) => table === trialTable && status !== "cancelled"),
  waiting: bills.waiting.filter(({ sessionId }) => tableOf(sessionId) === trialTable),
});

/** @param {Desk} desk @param {PlacedOrder} order */
async function cancel({ orders }, order) {
  /** @type {PlacedOrder | undefined} */
  let present = order;
  // The owner may have tried the board's buttons to the end.
  while (present && ["ready", "delivered"].includes(present.status)) {
    present = await orders.move(present, previous(present), { takeBack: true });
  }
  if (!present || !await orders.move(present, "cancelled", { reason: words.setupSteps.trial.name })) {
    throw new Refused({ title: words.changedElsewhere(nameOf(order)) });
  }
}

/**
 * Cancels the trial's orders, and then removes its table.
 *
 * @param {Desk} desk
 * @returns {Promise<string | undefined>} What the owner is told, if there were orders.
 * @throws {Error}
 */
export async function endTrial(desk) {
  const code = await readTrial();
  if (!code) return undefined;
  // An order of which this desk has not heard yet would get an invoice when the table goes.
  for (const order of await askAll("/orders?status=pending", "orders")) desk.orders.take(order);
  const { placed, waiting } = trialOrders(desk);
  const reason = words.setupSteps.trial.name;
  for (const order of placed) await cancel(desk, order);
  for (const { orderId } of waiting) {
    await desk.bills.change(`/bills/${encodeURIComponent(orderId)}/cancel`, { reason });
  }
  await ask(`/invitations/${encodeURIComponent(code.id)}`, { method: "DELETE" });
  if (placed.length + waiting.length === 0) return undefined;
  const papers = await Promise.all(placed.map(({ id }) => ask(`/orders/${encodeURIComponent(id)}/invoices`)));
  const { cancelled, credited } = words.setupSteps.trial;
  return papers.some(({ invoices }) => invoices.length > 0) ? credited : cancelled;
}
