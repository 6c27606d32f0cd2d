import { sum } from "../../client/money.js";
import { button, list, make, write } from "../../shared/dom.js";
import { clock, money } from "../../shared/text.js";
import { claims, hasTestMoney, hostIn, nameIn } from "../data/bill-facts.js";
import { words } from "../data/words.js";
import { acting, tasks, undoPayment } from "./bill-tasks.js";
import { withoutDoubleTaps } from "./double-taps.js";
import { refill } from "./refill.js";

/**
 * @import { Bill, Method, Share } from "../../pay/bill.js"
 * @import { Bills } from "../data/bills.js"
 * @import { Act } from "./bill-tasks.js"
 */

/** Such as `₹580 of ₹870 to pay`. @param {Bill} bill */
export function stateOf(bill) {
  if (bill.status === "cancelled") return words.status_cancelled;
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

/** Whether somebody says that they have paid. @param {Bill} bill @param {string} id */
const hasClaimed = (bill, id) => claims(bill).some(({ participantId }) => participantId === id);

/** Whether somebody has paid, and how. @param {Bill} bill @param {Share} share */
function shareText(bill, { participantId, share, owed, paid, coveredBy }) {
  const isDisputed = bill.disputes?.some(({ paymentId, status }) =>
    status === "open" && bill.payments.some((one) => one.id === paymentId && one.participantId === participantId)
  );
  if (isDisputed) return words.dispute_open;
  if (paid > share) return words.getsBack(money(paid - share, bill.currency));
  if (coveredBy && bill.status !== "cancelled") return words.paidBy(nameIn(bill, coveredBy));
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

/** Whether the till can take somebody's money. @param {Bill} bill @param {Share} share */
const canPay = (bill, { owed, participantId }) =>
  owed > 0 && !hasClaimed(bill, participantId) && bill.status !== "cancelled";

/**
 * A button for each way in which the till takes what one person owes, or what all owe.
 *
 * @param {Bill} bill
 * @param {Share[]} shares
 * @param {Act} act
 */
function ways({ orderId, currency }, shares, act) {
  const amount = sum(shares.map(({ owed }) => owed), currency);
  const [text, [{ participantId, participantName: name }]] = [money(amount, currency), shares];
  const [who, from, done] = shares.length > 1
    ? [{ all: true }, words.fromEverybody(text), words.allPaid(text)]
    : [{ participantId }, words.moneyFrom(text, name), words.hasPaid(name, text)];
  const buttons = /** @type {const} */ (["cash", "card", "upi"]).filter((method) =>
    method !== "upi" || currency === "INR"
  )
    .map((method) =>
      button(
        [words[`method_${method}`], make("span.unseen", null, from)],
        () =>
          act(`/bills/${encodeURIComponent(orderId)}/payments`, `${done} · ${words[`method_${method}`]}`, {
            body: { ...who, method, amount },
            payers: shares.map(({ participantId }) => participantId),
          }),
      )
    );
  return make("div.ways", null, buttons);
}

/** A person with their share. @param {Bill} bill @param {Share} share @param {Act} act */
const person = (bill, share, act) => [
  make("b", null, share.participantName),
  make("span", null, money(share.share, bill.currency)),
  make(share.owed > 0 ? "strong" : "small", null, shareText(bill, share)),
  undoPayment(bill, share, act),
  canPay(bill, share) && ways(bill, [share], act),
];

/** One payment for all who still owe something. @param {Bill} bill @param {Act} act */
function everybody(bill, act) {
  const owing = bill.shares.filter((share) => canPay(bill, share));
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
  const row = () => make("li");
  const update = () => {
    const bill = bills.get(id);
    if (!bill) return;
    write(state, stateOf(bill));
    write(next, nextOf(bill));
    list(toDo, tasks(bill, act), ({ id }) => id, row, (row, { content }) => refill(row, content));
    refill(all, everybody(bill, act));
    list(
      people,
      bill.shares,
      ({ participantId }) => participantId,
      row,
      (row, share) => refill(row, person(bill, share, act)),
    );
  };
  update();
  const element = withoutDoubleTaps(make("div.bill-part", null, state, next, toDo, all, people));
  return { element, end: bills.listen(update) };
}
