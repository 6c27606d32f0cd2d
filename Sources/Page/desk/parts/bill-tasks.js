import { sum as exactSum } from "../../client/money.js";
import { button, make } from "../../shared/dom.js";
import { reason } from "../../shared/http.js";
import { say } from "../../shared/sheet.js";
import { money } from "../../shared/text.js";
import { nameIn, when } from "../data/bill-facts.js";
import { words } from "../data/words.js";
import { confirm } from "./confirm.js";

/**
 * @import { Bill, Outcome, Payment, Share, Task } from "../../pay/bill.js"
 * @import { Bills } from "../data/bills.js"
 */

/**
 * Changes a bill, and says what was done or why it was refused.
 *
 * @callback Act
 * @param {string} path
 * @param {string} done
 * @param {{ body?: object, payers?: string[] }} [options] `payers`: whose money was taken. That can be undone.
 * @returns {Promise<void>}
 */

/** @param {Pick<Payment, "id">} payment */
const pathOf = ({ id }) => `/payments/${encodeURIComponent(id)}`;

/** Requests without an answer yet. A second tap does not send them again. @type {Set<string>} */
const sent = new Set();

/** @param {string} id @param {Bills} bills @returns {Act} */
export function acting(id, bills) {
  /** @type {Act} */
  const act = async (path, done, { body, payers = [] } = {}) => {
    const request = `${path} ${JSON.stringify(body)}`;
    if (sent.has(request)) return;
    sent.add(request);
    try {
      const { payments } = await bills.change(path, body);
      const taken = payers.flatMap((payer) =>
        payments.findLast(({ participantId, status }) => participantId === payer && status === "paid") ?? []
      );
      const undo = async () => {
        for (const payment of taken) await act(`${pathOf(payment)}/reject`, words.undone);
      };
      say(done, taken.length > 0 ? { label: words.undo, act: undo } : undefined);
    } catch (error) {
      say(reason(error));
      // Perhaps somebody else was quicker.
      bills.read(id).catch(() => {});
    }
    sent.delete(request);
  };
  return act;
}

/**
 * Takes back somebody's last payment, if staff have entered it and nothing of it goes back.
 *
 * @param {Bill} bill
 * @param {Share} share
 * @param {Act} act
 */
export function undoPayment(bill, { participantId: id, participantName: name, share, paid, refunded }, act) {
  const payment = bill.payments.findLast(({ participantId, status }) => participantId === id && status === "paid");
  if (!payment || !["cash", "card", "upi"].includes(payment.way) || paid > share || refunded > 0) return undefined;
  const given = exactSum([payment.amount, payment.rounding ?? 0], bill.currency);
  const what = `${words.moneyFrom(money(given, bill.currency), name)} · ${words[`method_${payment.way}`]}`;
  return button([words.undoPayment, make("span.unseen", null, what)], async () => {
    if (!await confirm(words.undoPayment, [what, words.sureToUndoPayment], words.undoPayment)) return;
    act(`${pathOf(payment)}/reject`, words.undone);
  }, "quiet");
}

/**
 * What staff must do for a bill.
 *
 * @param {Bill} bill
 * @param {Act} act
 */
export const tasks = (bill, act) =>
  (bill.tasks ?? []).flatMap((task) => {
    const payment = bill.payments.find(({ id }) => id === task.paymentId);
    if (!payment) return [];
    const about = {
      bill,
      task,
      payment,
      name: nameIn(bill, task.participantId),
      sum: money(task.amount, task.currency),
    };
    const show = task.kind === "check_payment" ? claim : task.outcomes.length > 0 ? trouble : payBack;
    const [title, ...rest] = show(about, act);
    return [{ id: task.id, content: [title, ...payment.isTest ? [make("span", null, words.testMode)] : [], ...rest] }];
  });

/**
 * A task, with the payer's name and its amount in words.
 *
 * @typedef {{ bill: Bill, task: Task, payment: Payment, name: string, sum: string }} About
 */

/** A payment that may be in the bank's list. @param {About} about @param {Act} act */
function claim({ payment, name, sum }, act) {
  const path = pathOf(payment);
  const isClaimed = payment.status === "claimed";
  return [
    make("b", null, words.moneyFrom(sum, name)),
    isClaimed
      ? make("span", null, words[`method_${payment.way}`], ...bankReference(payment.reference))
      : make("span", null, words.mayHavePaid(name, when(payment.createdAt))),
    make(
      "div.ways",
      null,
      button(
        words.arrived,
        () => act(`${path}/confirm`, words.hasPaid(name, sum), { payers: [payment.participantId] }),
        "main",
      ),
      button(words.notArrived, async () => {
        if (isClaimed && !await confirm(words.notArrived, [words.sureNotArrived(name)], words.notArrived)) return;
        act(`${path}/reject`, isClaimed ? words.mustPayAgain(name) : words.taskDone);
      }),
    ),
  ];
}

/** Money that no provider sends back, or not now. @param {About} about @param {Act} act */
function payBack({ bill, task: { id, kind, amount, reason }, payment, name, sum }, act) {
  const refund = bill.refunds.find((refund) => refund.id === id);
  const method = words[`method_${refund?.way ?? payment.way}`];
  const isStuck = kind === "refund_stuck";
  const isProviders = isStuck || refund?.status === "failed";
  const path = `/refunds/${encodeURIComponent(id)}`;
  const advice = isStuck ? words.refundStuck : words.refundRefused;
  const label = isProviders ? words.paidInCash : words.paidBack;
  return [
    make("b", null, words.moneyBackTo(sum, name)),
    // A reason begins with the provider's name.
    isProviders && make("span", null, advice(method, reason?.replace(`${method}: `, ""))),
    make("span", null, method, ...bankReference(payment.reference)),
    make(
      "div.ways",
      null,
      isProviders && button(words.sendAgain, () => act(`${path}/retry`, words.refund_open), "main"),
      button(label, async () => {
        const done = words.hasBack(name, sum);
        const lines = [done, isProviders && words.onlyIfNotRefunded(method), words.cannotBeUndone];
        if (await confirm(label, lines, label, "main")) act(`${path}/done`, done, { body: { amount } });
      }, isProviders ? undefined : "main"),
    ),
  ];
}

/** What a provider has reported, and staff must know or decide. @param {About} about @param {Act} act */
function trouble({ bill, task: { id, kind, amount, reason, dueAt, outcomes }, payment, name, sum }, act) {
  const { title, advice } = words.troubles[/** @type {import("../../pay/bill.js").Trouble} */ (kind)];
  /** @param {Outcome} outcome */
  const end = async (outcome) => {
    const label = words.task_outcomes[outcome];
    if (outcome !== "seen" && !await confirm(label, [words.sureOutcome[outcome](sum, name)], label, "main")) return;
    const path = `/bills/${encodeURIComponent(bill.orderId)}/tasks/${encodeURIComponent(id)}`;
    act(path, words.taskDone, { body: { outcome, amount } });
  };
  return [
    make("b", null, title(sum, name)),
    make("span", null, advice(words[`method_${payment.way}`]), dueAt ? ` ${words.answerBy(when(dueAt))}` : ""),
    make("span", null, words[`method_${payment.way}`], reason && `: ${reason}`, ...bankReference(payment.reference)),
    make("div.ways", null, ...outcomes.map((one) => button(words.task_outcomes[one], () => end(one)))),
  ];
}

/** What staff look for in the bank's list. @param {string} [reference] */
const bankReference = (reference) => reference ? [` · ${words.reference} `, make("strong", null, reference)] : [];
