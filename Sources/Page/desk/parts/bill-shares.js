import { sum } from "../../client/money.js";
import { button, list, make, write } from "../../shared/dom.js";
import { isListed, wholeTable } from "../../shared/party.js";
import { loaded } from "../../shared/sheet.js";
import { clock, money } from "../../shared/text.js";
import { hasClaimed, hasTestMoney, hostIn, nameIn, payable } from "../data/bill-facts.js";
import { words } from "../data/words.js";
import { acting, tasks, undoPayment } from "./bill-tasks.js";
import { withoutDoubleTaps } from "./double-taps.js";
import { refill } from "./refill.js";
import { inCash, methodsIn } from "./till/cash.js";

/**
 * @import { Bill, Method, Share } from "../../pay/bill.js"
 * @import { Bills } from "../data/bills.js"
 * @import { Act } from "./bill-tasks.js"
 */

/** Such as `₹580 of ₹870 to pay`. @param {Bill} bill */
export function stateOf(bill) {
  if (bill.status === "cancelled") return bill.isFree ? words.till.free : words.status_cancelled;
  const { owed, total, currency } = bill;
  if (owed === 0 && bill.writtenOff) return words.writtenOff(money(bill.writtenOff, currency));
  if (owed === 0) return hasTestMoney(bill) ? words.testMode : words.isPaid;
  return owed < total
    ? words.missingOf(money(owed, currency), money(total, currency))
    : words.missing(money(owed, currency));
}

/** Who has chosen the till has no deadline. @param {Bill} bill @param {string} id */
const paysAtTill = ({ payments }, id) =>
  payments.some(({ participantId, way, status }) => participantId === id && way === "cash" && status === "open");

/** When the kitchen begins, and what happens to unpaid shares by itself. @param {Bill} bill */
function nextOf(bill) {
  const { status, isPlaced, kitchenBegins, unpaid, shares, hostId } = bill;
  if (status !== "open") return "";
  const dueAt = bill.hasDeadline && bill.dueAt;
  const host = hostIn(bill);
  const othersOwe = shares.some(({ owed, participantId: id }) => owed > 0 && id !== hostId && !paysAtTill(bill, id));
  const isCancelled = !isPlaced && (unpaid === "cancel" || !othersOwe);
  return [
    !isPlaced && (kitchenBegins === "vouched" ? words.kitchenWaitsForHost(host) : words.kitchenWaits),
    dueAt && isCancelled && words.cancelledAt(clock(dueAt)),
    dueAt && !isCancelled && othersOwe && words.hostOwesAt(clock(dueAt), host),
  ].filter(Boolean).join(" ");
}

/** Whether somebody has paid, and how. @param {Bill} bill @param {Share} share */
function shareText(bill, { participantId, share, owed, paid, coveredBy }) {
  const isDisputed = bill.disputes?.some(({ paymentId, status }) =>
    status === "open" && bill.payments.some((one) => one.id === paymentId && one.participantId === participantId)
  );
  if (isDisputed) return words.dispute_open;
  if (paid > share) return words.getsBack(money(paid - share, bill.currency));
  if (coveredBy && owed === 0 && paid === 0 && bill.status !== "cancelled") {
    return words.paidBy(nameIn(bill, coveredBy));
  }
  if (owed === 0 && paid === 0) return words.nothingToPay;
  if (owed > 0 && hasClaimed(bill, participantId)) return words.payment_claimed;
  const methods = bill.payments.filter((one) => one.participantId === participantId && one.status === "paid")
    .flatMap(({ way, isTest }) => [words[`method_${way}`], isTest && words.testMode]);
  return [
    owed > 0 && words.missing(money(owed, bill.currency)),
    owed > 0 && paysAtTill(bill, participantId) && words.paysAtTill,
    paid > 0 && (owed > 0 ? words.paidPart(money(paid, bill.currency)) : words.isPaid),
    ...new Set(methods),
  ].filter(Boolean).join(" · ");
}

/**
 * A button for each way in which the till takes what one person owes, or what all owe.
 *
 * @param {Bill} bill
 * @param {Share[]} shares
 * @param {Act} act
 */
function ways(bill, shares, act) {
  const { orderId, currency } = bill;
  const amount = sum(shares.map(({ owed }) => owed), currency);
  const [{ participantId, participantName: name }] = shares;
  const buttons = methodsIn(currency).map((method) => {
    const due = method === "cash" ? inCash(amount, bill) : amount;
    const [text, way] = [money(due, currency), words[`method_${method}`]];
    // With `part`, the money is the table's, and no guest is refunded what another has handed over.
    const [who, from, done] = shares.length > 1
      ? [{ all: true, part: amount }, words.fromEverybody(text), words.allPaid(text)]
      : [{ participantId }, words.moneyFrom(text, name), words.hasPaid(name, text)];
    return button(
      [way, due !== amount && make("span", { "aria-hidden": "true" }, ` ${text}`), make("span.unseen", null, from)],
      () =>
        act(`/bills/${encodeURIComponent(orderId)}/payments`, `${done} · ${way}`, {
          body: { ...who, method, amount },
          payers: [shares.length > 1 ? wholeTable : participantId],
        }),
    );
  });
  return make("div.ways", null, buttons);
}

/** A person with their share. @param {Bill} bill @param {Share} share @param {Act} act */
const person = (bill, share, act) => [
  make("b", null, share.participantName),
  make("span", null, money(share.share, bill.currency)),
  make(share.owed > 0 ? "strong" : "small", null, shareText(bill, share)),
  undoPayment(bill, share, act),
  payable(bill).includes(share) && ways(bill, [share], act),
];

/** One payment for all who still owe something. @param {Bill} bill @param {Act} act */
function everybody(bill, act) {
  const owing = payable(bill);
  if (owing.length < 2) return [];
  const amount = money(sum(owing.map(({ owed }) => owed), bill.currency), bill.currency);
  return [make("b", null, words.everybody), make("span", null, amount), ways(bill, owing, act)];
}

/**
 * What each person owes and has paid, and what staff can do. It follows the bill.
 *
 * @param {string} id
 * @param {Bills} bills
 * @returns {{ element: HTMLElement, end: () => void }}
 */
export function billPart(id, bills) {
  const act = acting(id, bills);
  const state = make("p");
  const next = make("p.hint");
  const toDo = make("ul.tasks");
  const all = make("div.everybody");
  const people = make("ul.shares");
  const custom = button(
    words.till.open,
    async () => (await loaded(import("./till/payment.js")))?.takePayment(id, bills),
  );
  custom.hidden = true;
  const row = () => make("li");
  const update = () => {
    const bill = bills.get(id);
    if (!bill) return;
    write(state, stateOf(bill));
    write(next, nextOf(bill));
    list(toDo, tasks(bill, act), ({ id }) => id, row, (row, { content }) => refill(row, content));
    refill(all, everybody(bill, act));
    const isPaid = bill.status === "settled" && bill.payments.some(({ status }) => status === "paid");
    custom.hidden = payable(bill).length === 0 && !isPaid;
    write(custom, isPaid ? words.till.addTip : words.till.open);
    list(
      people,
      bill.shares.filter(isListed),
      ({ participantId }) => participantId,
      row,
      (row, share) => refill(row, person(bill, share, act)),
    );
  };
  update();
  const element = withoutDoubleTaps(make("div.bill-part", null, state, next, toDo, all, people, custom));
  return { element, end: bills.listen(update) };
}
