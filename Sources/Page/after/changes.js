import { list, make, write } from "../shared/dom.js";
import { wishes, words } from "../shared/text.js";

/** @import { Line, LineChange, Placed } from "../client/placed.js" */

/** @typedef {Pick<Placed, "id" | "number" | "status" | "reason" | "changes" | "discountReason">} Changed */

/** @param {Line} line @param {Line} [other] Its choices are named if only they tell the two apart. */
function nameOf(line, other) {
  const choices = other?.dishName === line.dishName && wishes(line);
  return `${line.quantity} × ${line.dishName}${choices ? ` (${choices})` : ""}`;
}

/** @param {LineChange} change */
function sentence({ before, after }) {
  if (!after) return words.lineRemoved(nameOf(before));
  const isSame = before.dishName === after.dishName && wishes(before) === wishes(after);
  if (isSame && after.price === 0 && before.price > 0) return words.onTheHouse(before.dishName);
  return isSame
    ? words.quantityChanged(before.dishName, before.quantity, after.quantity)
    : words.lineReplaced(nameOf(before, after), nameOf(after, before));
}

/** @param {string} [reason] */
export const because = (reason) => reason ? words.because(words.commonReason(reason)) : "";

/** A list for `showChanges`. What is added to it is read out. */
export const changeList = () => make("ul.changes", { "aria-live": "polite" });

/**
 * Says what the restaurant has changed, cancelled or taken off, and why.
 *
 * @param {HTMLElement} place
 * @param {readonly Changed[]} orders
 * @param {boolean} isAlone Otherwise it says whose dish it is.
 */
export function showChanges(place, orders, isAlone) {
  const entries = orders.flatMap(({ id, number, status, reason, changes = [] }) =>
    status === "cancelled"
      ? [{ key: id, text: words.orderCancelled(number), details: because(reason) }]
      : changes.map((change, index) => ({
        key: `${id} ${index}`,
        text: sentence(change),
        details: [!isAlone && change.before.addedBy, because(change.reason)].filter(Boolean).join(" · "),
      }))
  );
  // One discount covers several orders.
  for (const reason of new Set(orders.map(({ status, discountReason }) => status !== "cancelled" && discountReason))) {
    if (reason) entries.push({ key: `discount ${reason}`, text: words.discountGiven, details: because(reason) });
  }
  const row = () => make("li.warning", null, make("span"), make("small"));
  list(place, entries, ({ key }) => key, row, ({ children }, { text, details }) => {
    write(children[0], text);
    write(children[1], details);
  });
}
