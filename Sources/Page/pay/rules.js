import { clock, locale, money, names, words } from "../shared/text.js";
import { debtors, mayBeCovered, owedWithoutTips } from "./standing.js";

/**
 * @import { PaymentRules } from "../shared/restaurant.js"
 * @import { Bill, Share } from "./bill.js"
 */

/** @param {number} minutes Whole hours are shown as such. */
function duration(minutes) {
  const isWhole = minutes % 60 === 0;
  const unit = isWhole ? "hour" : "minute";
  return new Intl.NumberFormat(locale, { style: "unit", unit, unitDisplay: "long" })
    .format(isWhole ? minutes / 60 : minutes);
}

/** Whether the kitchen waits for payments. @param {PaymentRules} [rules] */
export const makesWait = (rules) => rules !== undefined && rules.kitchenBegins !== "finalized";

/**
 * The one sentence that the host should know about paying before placing the order.
 *
 * @param {PaymentRules | undefined} rules
 * @param {boolean} paysAlone
 * @param {string} orderType
 */
export function ruleForHost(rules, paysAlone, orderType) {
  if (!rules) return words.payDirectly;
  if (orderType !== "dine-in" && !makesWait(rules) && rules.ways.every((way) => way === "till")) {
    return orderType === "delivery" ? words.payAtDoor : words.payAtCounter;
  }
  const time = duration(rules.minutes);
  if (!makesWait(rules)) return paysAlone ? words.payHere : words.payWithin(time);
  if (paysAlone) return words.payAloneWithin(time);
  const start = rules.kitchenBegins === "vouched" ? words.startsIfVouched : words.startsIfPaid;
  return `${start}; ${(rules.unpaid === "cancel" ? words.payOrCancel : words.payOrHostPays)(time)}`;
}

/**
 * When the kitchen begins.
 *
 * @param {Bill} bill
 * @param {string} me
 * @param {boolean} isAlone
 */
export const kitchenRule = ({ kitchenBegins, hostId, shares }, me, isAlone) =>
  isAlone
    ? words.cookedOncePaid
    : words.kitchenRules[kitchenBegins](hostId === me ? undefined : nameOf(hostId, shares));

/** What a cancelled order means for those who have paid. @param {Bill} bill */
export function fate({ shares, payments }) {
  // A UPI app does not report whether it has paid.
  const mayHavePaid = payments.some(({ way, status }) => way === "upi" && status !== "ended");
  const hasPaid = shares.some(({ paid, refunded }) => paid > 0 || refunded > 0);
  return hasPaid || mayHavePaid ? words.allGetBack : words.nothingPaid;
}

/** @param {string} id @param {readonly Share[]} shares */
const nameOf = (id, shares) => shares.find(({ participantId }) => participantId === id)?.participantName ?? "";

/**
 * What happens to missing shares, and when; empty if nothing happens by itself.
 *
 * @param {Bill} bill
 * @param {string} me
 */
export function consequence(bill, me) {
  const { dueAt, hostId, isPlaced, unpaid, shares } = bill;
  if (!dueAt || !bill.hasDeadline || bill.status !== "open") return "";
  const time = clock(dueAt);
  // Once only the host owes, nobody else can keep a waiting order.
  const isHosts = debtors(bill).every(({ participantId }) => participantId === hostId);
  if (!isPlaced && (unpaid === "cancel" || isHosts)) return words.cancelledAt(time);
  if (isHosts) return "";
  if (hostId === me) return words.yoursAt(time);
  return words.hostsAt(time, nameOf(hostId, shares));
}

/**
 * The unpaid shares of others: whose, and how much.
 *
 * @param {Bill} bill
 * @param {string} me
 * @param {string} [only] One of them; everybody if missing.
 * @param {boolean} [withClaimed] Whether those count whose payment is being checked.
 */
export function missingFrom(bill, me, only, withClaimed = false) {
  const others = debtors(bill).filter(({ participantId: id }) => id !== me && (!only || id === only))
    .filter((share) => withClaimed || mayBeCovered(share));
  return {
    who: names(others.map(({ participantName }) => participantName)),
    amount: money(owedWithoutTips(others, bill.currency), bill.currency),
    isNone: others.length === 0,
  };
}
