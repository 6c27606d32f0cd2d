import { write } from "../shared/dom.js";
import { words } from "../shared/text.js";
import { kitchenRule, makesWait } from "./rules.js";

/**
 * @import { PaymentRules } from "../shared/restaurant.js"
 * @import { Bill } from "./bill.js"
 * @import { BillWatch } from "./watch.js"
 */

/**
 * Says whether the kitchen has the order or still waits for payments.
 *
 * @param {BillWatch} watch
 * @param {PaymentRules} rules
 * @param {string} me
 * @param {{ title: Element, hint: Element }} heading
 * @param {() => void} cook Called once, when the kitchen has the order.
 */
export function followOutcome(watch, rules, me, { title, hint }, cook) {
  let isCooking = false;
  const draw = () => {
    const { bill, isMissing } = watch;
    const isCancelled = bill?.status === "cancelled";
    const isWaiting = makesWait(rules) && (bill ? bill.status === "open" && !bill.isPlaced : !isMissing);
    write(title, isCancelled ? words.cancelled : isWaiting ? words.nearlyPlaced : words.placed);
    if (isWaiting) write(hint, bill ? kitchenRule(bill, me) : "");
    else write(hint, isCancelled ? fate(bill) : words.placedHint);
    if (isCooking || isWaiting || isCancelled) return;
    isCooking = true;
    cook();
  };
  watch.addEventListener("change", draw);
  draw();
}

/** What a cancelled order means for those who have paid. @param {Bill} bill */
function fate({ shares, payments }) {
  // A UPI app does not report whether it has paid.
  const mayHavePaid = payments.some(({ way, status }) => way === "upi" && status !== "ended");
  const hasPaid = shares.some(({ paid, refunded }) => paid > 0 || refunded > 0);
  return hasPaid || mayHavePaid ? words.allGetBack : words.nothingPaid;
}

/**
 * Buttons that are not needed any more go, and would take the focus with them. Then the title gets it.
 *
 * @param {BillWatch} watch Without other listeners yet.
 * @param {HTMLElement} title
 */
export function keepFocus(watch, title) {
  watch.addEventListener("change", () => {
    const { activeElement } = document;
    // After the other listeners.
    queueMicrotask(() => activeElement?.checkVisibility() === false && title.focus());
  });
}
