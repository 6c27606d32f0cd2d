import { sum } from "../client/money.js";
import { icon, make, write } from "../shared/dom.js";
import { money, names, words } from "../shared/text.js";
import { actButton } from "./act.js";
import { decide } from "./bill.js";
import { isSure } from "./missing.js";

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
 * @param {Share} share
 * @param {readonly Share[]} shares
 * @param {string} currency
 */
function stateOf({ participantId: id, share, paid, owed, coveredBy }, shares, currency) {
  const payer = shares.find(({ participantId }) => participantId === coveredBy);
  if (payer) return words.paidBy(payer.participantName);
  const others = shares.filter(({ coveredBy }) => coveredBy === id).map(({ participantName }) => participantName);
  const state = owed === 0 ? words.hasPaid : paid > 0 ? words.missing(money(owed, currency)) : words.hasNotPaid;
  return [share > 0 && state, others.length > 0 && words.paysFor(names(others))].filter(Boolean).join(" · ");
}

/**
 * Shows in a participant's line on the receipt whether they have paid, and lets the host pay for them.
 *
 * @param {BillWatch} watch
 * @param {Entry} entry
 * @param {string} id
 * @param {{ face: Element, how: Element, amount: Element }} line
 */
export function followShare(watch, entry, id, { face, how, amount }) {
  const cover = actButton("button.treat", words.treat, watch, async (bill) => {
    if (await isSure("cover", bill, entry.participantId, id)) watch.take(await decide(entry, "cover", id));
  });
  cover.hidden = true;
  amount.before(cover);
  const tick = icon("tick");
  watch.addEventListener("change", () => {
    const { bill } = watch;
    const share = bill?.shares.find(({ participantId }) => participantId === id);
    if (!bill || !share) return;
    const { shares, currency, hostId, status } = bill;
    const isOpen = status === "open";
    cover.ariaLabel = words.treatOne(share.participantName);
    cover.hidden = !isOpen || share.owed === 0 || hostId !== entry.participantId || hostId === id;
    write(how, status === "cancelled" ? backTo(share, currency) : stateOf(share, shares, currency));
    write(amount, money(share.share, currency));
    if (share.paid > 0 && share.owed === 0 && status !== "cancelled") face.append(tick);
    else tick.remove();
  });
}

/**
 * The receipt's total, with a line for what was cancelled.
 *
 * @param {BillWatch | undefined} watch
 * @param {number} ordered
 * @param {string} currency
 */
export function totalOf(watch, ordered, currency) {
  const [less, total] = [make("dd"), make("dd", null, money(ordered, currency))];
  const cancelled = make("div", { hidden: true }, make("dt", null, words.cancelledPart), less);
  watch?.addEventListener("change", () => {
    if (!watch.bill) return;
    const part = sum([watch.bill.total, -ordered], currency);
    cancelled.hidden = part === 0;
    write(less, money(part, currency));
    write(total, money(watch.bill.total, currency));
  });
  return [cancelled, make("div.total", null, make("dt", null, words.total), total)];
}
