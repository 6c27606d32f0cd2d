import { offerOfOrder } from "../notices/offer.js";
import { make, write } from "../shared/dom.js";
import { placedOrders } from "../shared/entry.js";
import { words } from "../shared/text.js";

/** @import { Entry, PlacedStatus } from "../shared/entry.js" */

const steps = /** @type {const} */ (["pending", "confirmed", "preparing", "ready", "delivered"]);

/** The interval between two requests, in milliseconds. */
const pause = 10_000;

/**
 * Shows the kitchen's progress until the order is delivered.
 *
 * @param {Entry} entry
 * @param {() => void} [rest] Called after that.
 */
export function progress(entry, rest) {
  const said = make("p.status", { role: "status" });
  const bar = make("progress", { max: steps.length - 1, value: 0, "aria-label": words.progress });
  const notices = offerOfOrder(entry);
  const place = make("div.progress", null, said, bar, notices);

  /** @type {ReturnType<typeof setTimeout> | undefined} */
  let timer;
  let isOver = false;
  const look = async () => {
    clearTimeout(timer);
    /** @type {PlacedStatus[]} */
    let found = [];
    try {
      found = (await placedOrders(entry)).map(({ status }) => status);
    } catch {
      // Retried with the next request.
    }
    isOver = found.length > 0 && found.every((status) => status === "delivered" || status === "cancelled");
    // If there are several orders, the last one counts.
    const least = Math.min(...found.filter((status) => status !== "cancelled").map((status) => steps.indexOf(status)));
    const status = /** @type {PlacedStatus} */ (found.length === 0 ? "pending" : steps[least] ?? "cancelled");
    write(said, words[`status_${status}`]);
    bar.value = Math.max(0, steps.indexOf(/** @type {typeof steps[number]} */ (status)));
    bar.hidden = status === "cancelled";
    notices.hidden = ["ready", "delivered", "cancelled"].includes(status);
    place.parentElement?.classList.toggle("declined", status === "cancelled");
    if (isOver) rest?.();
    else timer = setTimeout(look, pause);
  };
  document.addEventListener("visibilitychange", () => {
    if (document.visibilityState === "visible" && !isOver) look();
  });
  look();
  return place;
}
