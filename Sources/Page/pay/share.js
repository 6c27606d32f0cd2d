import { sum } from "../client/money.js";
import { icon, write } from "../shared/dom.js";
import { money, names, words } from "../shared/text.js";
import { actButton } from "./act.js";
import { decide } from "./bill.js";
import { isSure } from "./missing.js";
import { mayBeCovered, mustPay } from "./standing.js";

/**
 * @import { Entry } from "../shared/entry.js"
 * @import { Share } from "./bill.js"
 * @import { BillWatch } from "./watch.js"
 */

/**
 * What a participant gets back, or has got.
 *
 * @param {Share} share
 * @param {string} currency
 */
const backTo = ({ share, paid, refunded }, currency) =>
  [
    paid > share && words.getsBack(money(sum([paid, -share], currency), currency)),
    refunded > 0 && words.gotBack(money(refunded, currency)),
  ].filter(Boolean).join(" · ");

/**
 * How a participant stands, as others see it.
 *
 * @param {Share} own
 * @param {readonly Share[]} shares
 * @param {string} currency
 * @param {boolean} [isDue] Whether it is time to pay.
 */
export function stateOf(own, shares, currency, isDue = true) {
  const { participantId: id, share, paid, owed, claimed = 0, coveredBy } = own;
  const payer = shares.find(({ participantId }) => participantId === coveredBy);
  const others = shares.filter(({ coveredBy }) => coveredBy === id).map(({ participantName }) => participantName);
  const due = words.due(money(sum([owed, -claimed], currency), currency));
  const state = owed === 0 ? words.hasPaid : mustPay(own) && (paid + claimed > 0 ? due : isDue && words.hasNotPaid);
  return [
    payer && (share > 0 ? words.paidPartlyBy : words.paidBy)(payer.participantName),
    share > 0 && state,
    claimed > 0 && words.beingChecked(money(claimed, currency)),
    others.length > 0 && words.paysFor(names(others)),
    backTo(own, currency),
  ].filter(Boolean).join(" · ");
}

/**
 * Shows in a participant's line on the receipt whether they have paid, and lets the host pay for them.
 *
 * @param {BillWatch} watch
 * @param {Entry} entry
 * @param {string} id
 * @param {{ face: Element, how: Element, amount: Element }} line
 * @returns {() => void} Shows what the bill says now.
 */
export function shareLine(watch, entry, id, { face, how, amount }) {
  const cover = actButton("button.treat", words.treat, watch, async (bill) => {
    if (await isSure("cover", bill, entry.participantId, id)) watch.take(await decide(entry, "cover", id));
  });
  cover.hidden = true;
  amount.before(cover);
  const tick = icon("tick");
  return () => {
    const { bill } = watch;
    const share = bill?.shares.find(({ participantId }) => participantId === id);
    if (!bill || !share) return;
    const { shares, currency, hostId, status } = bill;
    const isOpen = status === "open";
    cover.ariaLabel = words.treatOne(share.participantName);
    cover.hidden = !isOpen || !mayBeCovered(share) || hostId !== entry.participantId || hostId === id;
    write(how, status === "cancelled" ? backTo(share, currency) : stateOf(share, shares, currency));
    write(amount, money(share.share, currency));
    if (share.paid > 0 && share.owed === 0 && status !== "cancelled") face.append(tick);
    else tick.remove();
  };
}
