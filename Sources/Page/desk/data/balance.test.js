import { same } from "../../shared/tests/testing.js";
import { missingFor, pendingPayer } from "./balance.js";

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

Deno.test("a covered order names its payer until they have paid", () => {
  same([546, 0].map((owed) => pendingPayer(covered(owed), orders[1])?.participantName), ["Asha", undefined]);
});
