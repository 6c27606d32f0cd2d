import { sum } from "../../client/money.js";
import { readSitting } from "../../client/sitting.js";
import { button, list, make, write } from "../../shared/dom.js";
import { reason } from "../../shared/http.js";
import { isListed, roundsInOrder, totalWithTips } from "../../shared/party.js";
import { attempt, loaded, say } from "../../shared/sheet.js";
import { clock, money, wishes } from "../../shared/text.js";
import { dishNote } from "../data/allergies.js";
import { ask, may } from "../data/api.js";
import { when } from "../data/bill-facts.js";
import { words } from "../data/words.js";
import { billPart } from "../parts/bill-shares.js";
import { billLink, canWriteOff, writeOffButton } from "../parts/bill-sheet.js";
import { refill } from "../parts/refill.js";
import { tableActions } from "./actions.js";
import { clear } from "./clear.js";
import { showSplit } from "./split.js";

/**
 * @import { Round, Sitting } from "../../client/sitting.js"
 * @import { PlacedStatus } from "../../shared/entry.js"
 * @import { Member } from "../data/api.js"
 * @import { Bills } from "../data/bills.js"
 * @import { Orders, PlacedOrder } from "../data/orders.js"
 * @import { Sittings } from "../data/sittings.js"
 */

/** @param {string} name @param {string} amount @param {string | false} [detail] */
const line = (name, amount, detail) =>
  make("li", null, make("span", null, name, detail && make("small", null, detail)), make("span", null, amount));

/** @param {Sitting} sitting */
function stateOf({ status, ending, openedAt, billRequestedAt = 0 }) {
  const { since, askedAt, endings } = words.sitting;
  const now = ending ? endings[ending] : status === "bill_requested" && askedAt(clock(billRequestedAt));
  return [since(when(openedAt)), now].filter(Boolean).join(" · ");
}

/** @param {Parameters<typeof wishes>[0]} item */
const choices = (item) => wishes({ ...item, customization: dishNote(item.customization) });

/**
 * The board may have forgotten a round that was served long ago, so its orders are read.
 *
 * @param {Round["orders"]} placed
 * @param {Round["items"][number]} item
 * @param {Orders} orders
 * @param {Member} member
 */
async function change(placed, { dishName, addedByName, ...item }, orders, member) {
  const file = await loaded(import("../parts/change-line.js"));
  for (const { id } of placed) {
    /** @type {PlacedOrder} */
    const order = await ask(`/orders/${encodeURIComponent(id)}`);
    const index = order.items.findIndex((line) =>
      line.dishName === dishName && line.quantity === item.quantity && (line.addedBy ?? addedByName) === addedByName &&
      choices(line) === choices(item)
    );
    if (index >= 0) return file?.changeLine(order, index, orders, may(member, "manager"));
  }
  say(words.changedElsewhere(dishName));
}

/** @param {Round} round @param {string} currency @param {Orders} orders @param {Member} member */
function roundOf({ round, placedAt, orders: placed, items }, currency, orders, member) {
  // A sitting's events leave out the kitchen's progress.
  const progress = placed.map(({ id, number, status }) =>
    `#${number} ${words[`status_${orders.all.get(id)?.status ?? /** @type {PlacedStatus} */ (status)}`]}`
  );
  const isCancelled = placed.every(({ status }) => status === "cancelled");
  const dishes = items.map((item) => {
    const row = line(
      `${item.quantity} × ${item.dishName}`,
      money(item.itemTotal, currency),
      [item.addedByName, wishes(item)].filter(Boolean).join(" · "),
    );
    const label = [words.changeIt, make("span.unseen", null, item.dishName)];
    if (!isCancelled) row.append(button(label, () => attempt(() => change(placed, item, orders, member)), "quiet"));
    return row;
  });
  return [
    make("h3", null, words.sitting.round(round), make("small", null, [clock(placedAt), ...progress].join(" · "))),
    make(isCancelled ? "ul.lines.void" : "ul.lines", null, ...dishes),
  ];
}

/** What is between the dishes and the total, and the total. @param {Sitting} sitting */
function sumsOf(sitting) {
  const { charges, tips = 0, rounds, currency = "" } = sitting;
  const why = rounds.flatMap(({ orders }) => orders).find(({ discountReason }) => discountReason)?.discountReason;
  const rows = /** @type {const} */ (["discount", "tax", "tip"]).flatMap((name) => {
    const amount = sum([charges[name]?.amount ?? 0, name === "tip" ? tips : 0], currency);
    return amount
      ? [line(words[name], money(name === "discount" ? -amount : amount, currency), name === "discount" && why)]
      : [];
  });
  return [...rows, line(words.total, money(totalWithTips(sitting), currency))];
}

/** Who owes what where the restaurant takes no payments. @param {Sitting} sitting */
const sharesOf = ({ people, currency = "" }) =>
  people.filter(isListed).map(({ participantName, share, paidBy }) => {
    const payer = people.find(({ participantId }) => participantId === paidBy);
    return line(participantName, money(share, currency), payer && words.paidBy(payer.participantName));
  });

/**
 * One sitting at the till: its rounds, and who pays what.
 *
 * @param {string} id
 * @param {Member} member
 * @param {{ bills: Bills, orders: Orders, sittings: Sittings }} known
 */
export function sittingPage(id, member, { bills, orders, sittings }) {
  const title = make("h2");
  const state = make("p.hint", { role: "status" });
  const trouble = make("p.warning", { role: "status" });
  const [rounds, sums, shares] = [make("div.rounds"), make("ul.lines.sums"), make("ul.lines")];
  const nothing = make("p.hint", { hidden: true }, words.sitting.nothingYet);
  const part = billPart(id, bills);
  const ledger = billLink(id);
  const split = button(words.split, () => showSplit(id, sittings));
  const actions = tableActions(id, member, { bills, sittings });
  const free = button(words.sitting.clear, () => clear(sittings.get(id)?.table ?? "", sittings));
  const paying = make("section.paying", null, split, part.element, shares, ledger);
  const content = make("div.columns", { hidden: true }, paying, make("section", null, rounds, sums));
  const writeOff = writeOffButton(id, bills);
  free.hidden = writeOff.hidden = true;

  const update = () => {
    const sitting = sittings.get(id);
    if (!sitting) return;
    if (sitting.mergedInto && location.hash === `#tables/${id}`) {
      return location.replace(`#tables/${sitting.mergedInto}`);
    }
    write(title, words.atTable(sitting.table));
    write(state, stateOf(sitting));
    nothing.hidden = sitting.rounds.length > 0;
    content.hidden = !nothing.hidden;
    actions.update();
    free.hidden = sitting.status === "ended";
    writeOff.hidden = !free.hidden || !canWriteOff(member, bills.get(id));
    split.hidden = !sitting.canChangeSplit || sitting.people.filter(isListed).length < 2;
    part.element.hidden = ledger.hidden = !sitting.billId;
    refill(shares, sitting.billId ? [] : sharesOf(sitting));
    const parts = roundsInOrder(sitting).map((round) => ({
      round,
      content: roundOf(round, sitting.currency ?? "", orders, member),
    }));
    list(rounds, parts, ({ round }) => round.sessionId, () => make("div"), (row, { content }) => refill(row, content));
    if (parts.length > 0) refill(sums, sumsOf(sitting));
  };
  const read = async () => {
    try {
      const sitting = await readSitting(ask, id);
      sittings.take(sitting);
      if (sitting.billId) await bills.read(sitting.billId);
    } catch (error) {
      write(trouble, reason(error));
    }
  };
  const ends = [sittings.listen(update), bills.listen(update)];
  update();
  read();
  const header = make("header", null, make("a.button", { href: "#tables" }, words.sitting.all), free, writeOff);
  return {
    element: make("article.sitting", null, header, title, state, trouble, actions.element, nothing, content),
    update,
    end: () => {
      part.end();
      for (const end of ends) end();
    },
  };
}
