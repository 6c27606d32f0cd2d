import { same } from "../../shared/tests/testing.js";
import { claimedFor, missingFor, pendingPayer } from "./balance.js";

/** @import { Bill } from "../../pay/bill.js" */
/** @import { PlacedOrder } from "./orders.js" */

const orders =
  /** @type {PlacedOrder[]} */ ([{ customerName: "Asha", total: 105 }, { customerName: "Ravi", total: 441 }]);

/** Asha has taken over Ravi's share. @param {number} owed */
const covered = (owed) => /** @type {Bill} */ ({
  total: 546,
  owed,
  shares: [
    { participantId: "a", participantName: "Asha", owed },
    { participantId: "r", participantName: "Ravi", owed: 0, coveredBy: "a" },
  ],
});

Deno.test("a covered share is missing on its payer's order only", () => {
  same(orders.map((order) => missingFor(covered(546), order)), [546, 0]);
});

Deno.test("what is being checked counts on its payer's order, up to what they owe", () => {
  const payments = ["claimed", "ended"].map((status) => ({ participantId: "a", status, amount: 105 }));
  const bill = (/** @type {number} */ owed) => /** @type {Bill} */ ({ ...covered(owed), currency: "INR", payments });
  same([...orders, { ...orders[0], total: 546 }].map((order) => claimedFor(bill(546), order)), [105, 0, 105]);
  same(claimedFor(bill(100), orders[0]), 100);
});

Deno.test("a covered order names its payer until they have paid", () => {
  same([546, 0].map((owed) => pendingPayer(covered(owed), orders[1])?.participantName), ["Asha", undefined]);
});
