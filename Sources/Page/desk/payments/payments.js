import { button, list, make, searchField, write } from "../../shared/dom.js";
import { reason } from "../../shared/http.js";
import { headCount } from "../../shared/party.js";
import { money } from "../../shared/text.js";
import { titleOf, when } from "../data/bill-facts.js";
import { words } from "../data/words.js";
import { stateOf } from "../parts/bill-shares.js";
import { acting, tasks } from "../parts/bill-tasks.js";
import { withoutDoubleTaps } from "../parts/double-taps.js";
import { choice } from "../parts/choice.js";
import { refill } from "../parts/refill.js";
import { billPage } from "./bill-page.js";

/**
 * @import { Bill } from "../../pay/bill.js"
 * @import { Member } from "../data/api.js"
 * @import { Bills } from "../data/bills.js"
 * @import { Orders } from "../data/orders.js"
 * @import { View } from "../parts/view.js"
 */

/** All bills, or one of them. @param {Member} member @param {{ bills: Bills, orders: Orders }} known @returns {View} */
export function open(member, { bills, orders }) {
  const overview = billList(bills, orders);
  const element = make("div.payments");
  /** @type {ReturnType<typeof billPage> | undefined} */
  let page;
  return {
    element,
    turn: (id) => {
      page?.end();
      page = id ? billPage(id, member, bills, orders) : undefined;
      element.replaceChildren(page?.element ?? overview);
      scrollTo(0, 0);
    },
    event: ({ type }) => type.startsWith("order.") && page?.update(),
  };
}

/** The text in which the search looks. @param {Bill} bill @param {Orders} orders */
const searchText = (bill, orders) =>
  [
    titleOf(bill, orders),
    ...bill.shares.map(({ participantName }) => participantName),
    ...bill.payments.map(({ reference = "" }) => reference),
  ].join(" ").toLocaleLowerCase();

/** What staff must do first, then all bills by status. @param {Bills} bills @param {Orders} orders */
function billList(bills, orders) {
  /** @type {Bill["status"]} */
  let status = "open";
  const toDo = withoutDoubleTaps(make("ul.tasks"));
  const urgent = make("section.to-do", { "aria-labelledby": "to-do" }, make("h2", { id: "to-do" }, words.toDo), toDo);
  const found = make("ul.bills");
  const nothing = make("p.hint", { role: "status" });
  const more = button(words.showMore, () => read(), "quiet");

  const read = async () => {
    try {
      await bills.more(status);
    } catch (error) {
      nothing.hidden = false;
      write(nothing, reason(error));
    }
  };

  const update = () => {
    const work = bills.forStaff.flatMap((bill) =>
      tasks(bill, acting(bill.orderId, bills)).map(({ id, content }) => ({ id, content: [link(bill), ...content] }))
    );
    urgent.hidden = work.length === 0;
    list(toDo, work, ({ id }) => id, () => make("li"), (row, { content }) => refill(row, content));

    const text = search.value.trim().toLocaleLowerCase();
    const some = bills.in(status).filter((bill) => !text || searchText(bill, orders).includes(text));
    list(
      found,
      some,
      ({ orderId }) => orderId,
      ({ orderId }) => make("li", null, make("a", { href: `#payments/${orderId}` })),
      (row, bill) =>
        refill(row.firstElementChild, [
          make("b", null, titleOf(bill, orders)),
          make("span", null, money(bill.total, bill.currency)),
          make("small", null, `${when(bill.createdAt)} · ${words.people(headCount(bill.shares))}`),
          make("small", null, bill.owed > 0 ? words.missing(money(bill.owed, bill.currency)) : stateOf(bill)),
        ]),
    );
    more.hidden = !bills.hasMore(status);
    write(nothing, words.noBills);
    nothing.hidden = some.length > 0 || !more.hidden;
  };

  /** @param {Bill} bill */
  const link = (bill) => make("a", { href: `#payments/${bill.orderId}` }, titleOf(bill, orders));

  const search = searchField(words.findBill, update);
  bills.listen(update);
  update();
  return make(
    "div",
    null,
    urgent,
    make(
      "header",
      null,
      choice(
        words.payments,
        {
          open: words.bills_open,
          settled: words.bills_settled,
          cancelled: words.bills_cancelled,
        },
        status,
        (chosen) => {
          status = chosen;
          update();
          if (bills.in(status).length === 0 && bills.hasMore(status)) read();
        },
      ),
      make("search.find", null, search),
    ),
    nothing,
    found,
    more,
  );
}
