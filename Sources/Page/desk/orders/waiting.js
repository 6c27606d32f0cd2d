import { list, make, write } from "../../shared/dom.js";
import { loaded } from "../../shared/sheet.js";
import { clock, money } from "../../shared/text.js";
import { groupOf } from "../data/bill-facts.js";
import { words } from "../data/words.js";
import { refill } from "../parts/refill.js";

/** @import { Bills } from "../data/bills.js" */

/** Orders that the kitchen gets when they are paid. Only the till sees them. @param {Bills} bills */
export function waitingOrders(bills) {
  const count = make("span.count");
  const cards = make("ul.cards");
  const element = make(
    "section.waiting",
    { hidden: true, "aria-labelledby": "waiting" },
    make("h2", { id: "waiting" }, words.waitForPayment, count),
    cards,
  );
  bills.listen(() => {
    const all = bills.waiting;
    element.hidden = all.length === 0;
    write(count, `${all.length}`);
    list(cards, all, ({ orderId }) => orderId, ({ orderId }) =>
      make(
        "li",
        null,
        make("button.group", {
          type: "button",
          onclick: async () => {
            const bill = bills.get(orderId);
            if (bill) (await loaded(import("../parts/bill-sheet.js")))?.showBill(bill, bills);
          },
        }),
      ), (row, bill) =>
      refill(row.firstElementChild, [
        make("b", null, groupOf(bill)),
        bill.hasDeadline && make("time", null, words.until(clock(Number(bill.dueAt)))),
        make("span", null, words.missing(money(bill.owed, bill.currency))),
      ]));
  });
  return element;
}
