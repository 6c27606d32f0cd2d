/**
 * The ledger in words. Each amount is there twice: an account gives it, and another one gets it.
 *
 * @module
 */

import { sum } from "../../client/money.js";
import { make } from "../../shared/dom.js";
import { money } from "../../shared/text.js";
import { nameIn, when } from "../data/bill-facts.js";
import { words } from "../data/words.js";

/** @import { Bill, LedgerEntry, Method } from "../../pay/bill.js" */

/** @param {Bill} bill @param {string} account */
function nameOf(bill, account) {
  const [kind, ...rest] = account.split("/");
  const name = rest.join("/");
  if (kind === "person") return nameIn(bill, name);
  return kind === "money"
    ? words[`method_${/** @type {Method} */ (name)}`]
    : words[`account_${/** @type {"sales" | "fees"} */ (kind)}`];
}

/**
 * A row about money.
 *
 * @param {Bill} bill
 * @param {{ at: number, amount: number, text: string, details: (string | false | undefined)[] }} row
 */
export function movement(bill, { at, amount, text, details }) {
  return make(
    "tr",
    null,
    make("td", null, make("time", null, when(at, bill.createdAt))),
    make("th", { scope: "row" }, text, make("small", null, details.filter(Boolean).join(" · "))),
    make("td", null, money(amount, bill.currency)),
  );
}

/** What to look for at the bank or the provider. @param {Bill} bill @param {string} cause */
function referenceIn(bill, cause) {
  // `payment/{id}`, or `{provider}/{its id}`.
  const [kind, id] = cause.split("/");
  if (kind === "payment") return bill.payments.find((payment) => payment.id === id)?.reference;
  return kind === "stripe" || kind === "razorpay" ? id : undefined;
}

/**
 * The words for a movement that its kind does not explain.
 *
 * @param {LedgerEntry} giver
 * @param {LedgerEntry} getter
 * @param {string} from
 * @param {string} to
 */
function unusual(giver, { cause, kind, account }, from, to) {
  const isToPerson = account.startsWith("person/");
  if (cause.startsWith("dispute/") && kind === "correction") {
    return account === "sales" ? words.bankTook : words.bankReturned;
  }
  if (cause.startsWith("rounding/")) return words.till.rounding;
  if (cause.includes("/tip/")) return words.tip;
  if (cause.endsWith("/waived")) return words.needNotPayAgain(from);
  if (cause.includes("/written-off/")) return words.writtenOffFor(from);
  if (cause.includes("/uncover/")) return words.paysAfterAll(to);
  if (kind !== "refund") return undefined;
  if (cause.endsWith("/returned")) return words.refundReturned(from);
  if (giver.account === "sales") return isToPerson ? words.hasItAlready(to) : words.task_outcomes.recovered;
  if (account === "sales") return cause.startsWith("dispute/") ? words.bankReturned : words.wentBackTwice(from);
  return undefined;
}

/** All movements in order, with what has caused each. @param {Bill} bill */
export const movements = (bill) =>
  [...Map.groupBy(bill.entries ?? [], ({ cause }) => cause)].map(([cause, entries]) => {
    const [giver, getter] = [...entries].sort((a, b) => a.amount - b.amount);
    const [from, to] = [giver, getter].map(({ account }) => nameOf(bill, account));
    return movement(bill, {
      at: getter.at,
      amount: getter.amount,
      text: unusual(giver, getter, from, to) ?? words[`entry_${getter.kind}`](from, to, getter.account === "sales"),
      details: [`${from} → ${to}`, referenceIn(bill, cause)],
    });
  });

/** What has come in each way, and what providers have kept. @param {Bill} bill */
export function received(bill) {
  const accounts = Map.groupBy(
    (bill.entries ?? []).filter(({ account }) => account === "fees" || account.startsWith("money/")),
    ({ account }) => account,
  );
  const amounts = [...accounts].map(([account, entries]) => {
    const amount = sum(entries.map(({ amount }) => amount), bill.currency);
    return `${nameOf(bill, account)} ${money(amount, bill.currency)}`;
  });
  return amounts.length > 0 && words.received(amounts.join(" · "));
}
