import { make } from "../shared/dom.js";
import { words } from "../shared/text.js";
import { billOf } from "./bill.js";
import { OrderPayment } from "./payment.js";
import { BillWatch } from "./watch.js";

/**
 * Replaces the menu by the reader's share, if an empty room has a bill: that outlasts the room's retention.
 *
 * @param {import("../shared/session.js").Session} session
 */
export async function showOldBill(session) {
  const bill = await billOf(session.entry);
  if (!bill || session.room.order) return;
  const watch = new BillWatch(session);
  document.body.classList.add("ended");
  document.querySelector("main")?.replaceChildren(make(
    "div.own",
    null,
    make("h2", null, words.earlierOrder),
    new OrderPayment(session.entry, watch, { isAlone: bill.shares.length === 1 }),
    make("a.button", { href: `${session.restaurant.path}me` }, words.mine),
  ));
  watch.take(bill);
}
