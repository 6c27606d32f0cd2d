/**
 * The bill and each participant's share, calculated like on the server.
 *
 * All amounts are in whole minor units.
 *
 * @module
 */

import { toMajor, toMinor } from "./money.js";

/** @import { Bill, Charges, Item, Order, Share, ShareLine, TaxPart } from "./stonepot.d.ts" */

const charges = /** @type {const} */ (["tax", "delivery", "tip", "discount"]);

/**
 * @param {Item} item
 * @param {string} currency
 */
export const itemCost = (item, currency) => toMinor(item.price, currency) * item.quantity;

/** @param {number[]} numbers */
const sum = (numbers) => numbers.reduce((sum, number) => sum + number, 0);

/**
 * @param {Order} order
 * @returns {Bill}
 */
export function bill(order) {
  const items = sum(order.items.map((item) => itemCost(item, order.currency)));
  const [tax, delivery, tip, discount] = charges.map((name) =>
    toMinor(order.charges?.[name]?.amount ?? 0, order.currency)
  );
  const taken = Math.min(discount, items);
  return { items, tax, delivery, tip, discount: taken, total: items + tax + delivery + tip - taken };
}

/**
 * The tax on an amount, rounded half up.
 *
 * @param {number} amount
 * @param {number} rate In percent, with at most 3 decimals.
 */
function taxOn(amount, rate) {
  // The product of both may be too large for a number.
  const [units, rest] = [Math.round(rate * 1000), amount % 100_000];
  return (amount - rest) / 100_000 * units + Math.floor((rest * units + 50_000) / 100_000);
}

/** The rates that are added to a class of dishes. @param {Order} order @param {string} [taxClass] */
function ratesOf({ charges }, taxClass) {
  const { rules, rates = [] } = charges?.tax ?? {};
  if (!rules || rules.included) return rates;
  return (rules.classes.find(({ name }) => name === taxClass) ?? rules).rates;
}

/** The dishes and the fee are divided by their rates, and each rate is rounded by itself. @param {Order} order */
function taxesByRate(order) {
  const { items, discount, delivery } = bill(order);
  const { classes = [], deliveryFee = "untaxed" } = order.charges?.tax?.rules ?? {};
  const key = (/** @type {string | undefined} */ name) => JSON.stringify(ratesOf(order, name));
  const sets = [...new Map([undefined, ...classes.map(({ name }) => name)].map((name) => [key(name), name]))];
  const prices = sets.map(([set]) =>
    sum(order.items.filter(({ taxClass }) => key(taxClass) === set).map((item) => itemCost(item, order.currency)))
  );
  const dishes = divide(items - discount, prices);
  const fees = deliveryFee === "untaxed"
    ? []
    : deliveryFee === "standard" || !items
    ? [delivery]
    : divide(delivery, prices);
  return sets.flatMap(([, taxClass], index) =>
    ratesOf(order, taxClass).map(({ name, rate }) => ({
      name,
      rate,
      amount: taxOn(dishes[index] + (fees[index] ?? 0), rate),
    }))
  );
}

/**
 * The charges, with the tax that the rates give for the present items.
 *
 * @param {Order} order
 * @returns {Charges | undefined}
 */
export function taxed(order) {
  const tax = order.charges?.tax;
  if (!tax?.rates?.length && tax?.rules?.included !== false) return order.charges;
  const amount = toMajor(sum(taxesByRate(order).map(({ amount }) => amount)), order.currency);
  return amount === tax.amount ? order.charges : { ...order.charges, tax: { ...tax, amount } };
}

/**
 * Divides the tax, or a participant's part of it, by its rates.
 *
 * @param {Order} order
 * @param {number} [amount]
 * @returns {TaxPart[]} They add up to the amount; empty if the tax has no rates.
 */
export function taxParts(order, amount = bill(order).tax) {
  const rates = taxesByRate(order);
  if (rates.length === 0) return [];
  // Rounding can make a participant's part negative.
  const parts = divide(Math.abs(amount), rates.map(({ amount }) => amount));
  return rates.map(({ name, rate }, index) => ({ name, rate, amount: amount < 0 ? -parts[index] : parts[index] }));
}

/**
 * Divides an amount by weights into whole parts that add up to it, with the largest remainder method. Ties are resolved
 * by position. If all weights are 0, the parts are equal.
 *
 * @param {number} amount
 * @param {number[]} weights
 * @returns {number[]}
 */
export function divide(amount, weights) {
  const whole = sum(weights);
  if (whole === 0) return divide(amount, weights.map(() => 1));
  // The product may be too large for a number.
  const products = weights.map((weight) => BigInt(amount) * BigInt(weight));
  const parts = products.map((product) => Number(product / BigInt(whole)));
  const remainders = products.map((product) => product % BigInt(whole));
  const turns = remainders.map((_, index) => index)
    .sort((a, b) => remainders[a] === remainders[b] ? a - b : remainders[a] > remainders[b] ? -1 : 1);
  for (const index of turns.slice(0, amount - sum(parts))) parts[index] += 1;
  return parts;
}

/**
 * Takes an amount from several pots as equally as possible.
 *
 * @param {number} amount At most the sum of all pots.
 * @param {number[]} pots
 */
function takeEqually(amount, pots) {
  const taken = pots.map(() => 0);
  const givers = pots.map((_, index) => index).sort((a, b) => pots[a] - pots[b] || a - b);
  while (givers.length > 0 && pots[givers[0]] <= Math.floor(amount / givers.length)) {
    const smallest = /** @type {number} */ (givers.shift());
    taken[smallest] = pots[smallest];
    amount -= pots[smallest];
  }
  if (givers.length > 0) {
    const parts = divide(amount, givers.map(() => 1));
    givers.sort((a, b) => a - b).forEach((giver, index) => taken[giver] = parts[index]);
  }
  return taken;
}

/**
 * Each participant's part of the items.
 *
 * @param {Order} order
 * @param {(item: Item) => number} [amountOf] For an itemized split.
 * @returns {number[]}
 */
function weights(order, amountOf = (item) => itemCost(item, order.currency)) {
  switch (order.splitType) {
    case "itemized": {
      const costs = new Map(order.participants.map(({ id }) => [id, 0]));
      for (const item of order.items) {
        // The owner pays for participants who have left.
        const payer = costs.has(item.addedBy) ? item.addedBy : order.ownerId;
        const cost = costs.get(payer);
        if (cost !== undefined) costs.set(payer, cost + amountOf(item));
      }
      return [...costs.values()];
    }
    case "percentage":
    case "shares": {
      const parts = new Map(
        order.splitDetails?.map((
          part,
        ) => [part.participantId, Math.round((part.percentage ?? 0) * 100) || part.shares || 0]),
      );
      return order.participants.map(({ id }) => parts.get(id) ?? 0);
    }
    default:
      return order.participants.map(() => 1);
  }
}

/**
 * What custom amounts lack to the total; below 0 if they are too high.
 *
 * @param {Order} order
 */
export function missing(order) {
  if (order.splitType !== "custom") return 0;
  return bill(order).total - sum((order.splitDetails ?? []).map((part) => toMinor(part.amount ?? 0, order.currency)));
}

/**
 * Those who have only looked in, if the split leaves them out.
 *
 * @param {Order} order
 */
export function onlookers({ excludesOnlookers, participants, ownerId, items, payers = [] }) {
  if (!excludesOnlookers) return [];
  const sharing = new Set([ownerId, ...items.map(({ addedBy }) => addedBy), ...payers.map((one) => one.participantId)]);
  return participants.filter(({ id, ready }) => !ready && !sharing.has(id));
}

/**
 * Each participant's present share, in joining order, with its parts.
 *
 * @param {Order | null} order
 * @returns {Share[]}
 */
export function shares(order) {
  if (!order) return [];
  const excluded = new Set(onlookers(order));
  const divided = sharesAlone({ ...order, participants: order.participants.filter((one) => !excluded.has(one)) });
  const byId = new Map(divided.map((share) => [share.participantId, share]));
  /** @type {Share[]} */
  const alone = order.participants.map(({ id }) => byId.get(id) ?? { participantId: id, amount: 0, lines: [] });
  for (const { participantId, payerId } of order.payers ?? []) {
    const share = alone.find((share) => share.participantId === participantId);
    const payers = alone.find((share) => share.participantId === payerId);
    if (!share?.amount || !payers) continue;
    payers.lines.push({ kind: "paysFor", amount: share.amount, with: participantId });
    share.lines.push({ kind: "paidBy", amount: -share.amount, with: payerId });
    payers.amount += share.amount;
    share.amount = 0;
  }
  return alone;
}

/**
 * The shares before anybody pays for others.
 *
 * @param {Order} order
 * @returns {Share[]}
 */
function sharesAlone(order) {
  if (order.participants.length === 0) return [];
  if (order.splitType === "custom") {
    const amounts = new Map(
      order.splitDetails?.map((part) => [part.participantId, toMinor(part.amount ?? 0, order.currency)]),
    );
    return order.participants.map(({ id }) => {
      const amount = amounts.get(id) ?? 0;
      return { participantId: id, amount, lines: amount === 0 ? [] : [{ kind: "amount", amount }] };
    });
  }
  const parts = weights(order);
  const costs = bill(order);
  const areSame = parts.every((part) => part === parts[0]);
  const ones = parts.map(() => 1);
  /** @param {"tax" | "delivery" | "tip" | "discount"} name */
  const isEqual = (name) =>
    (order.charges?.[name]?.allocation ?? (name === "delivery" ? "equal" : "proportional")) === "equal";

  // Amounts with the same rule are divided together, so that there is one rounding. A line is what it adds to the
  // parts.
  const lines = parts.map(() => /** @type {ShareLine[]} */ ([]));
  const amounts = parts.map(() => 0);
  /**
   * @param {ShareLine["kind"]} kind
   * @param {number[]} before
   * @param {number[]} after
   */
  const add = (kind, before, after) =>
    after.forEach((part, index) => {
      const amount = part - before[index];
      amounts[index] += amount;
      if (amount !== 0) lines[index].push({ kind, amount });
    });
  /**
   * @param {number[]} weights
   * @param {boolean} isForEqual
   * @param {number} start
   */
  const follow = (weights, isForEqual, start) => {
    let [whole, before] = [start, divide(start, weights)];
    for (const name of charges) {
      if (costs[name] === 0 || !areSame && isEqual(name) !== isForEqual) continue;
      if (name === "discount" && !areSame && isForEqual) continue;
      whole += name === "discount" ? -costs[name] : costs[name];
      const after = divide(whole, weights);
      add(name, before, after);
      before = after;
    }
  };
  const kind = order.splitType === "itemized" ? "items" : "part";
  add(kind, ones.map(() => 0), divide(costs.items, parts));
  if (kind === "items" && order.charges?.tax?.rules?.classes.length && !isEqual("tax")) {
    // Each pays the tax of their own dishes.
    const own = weights(
      order,
      (item) => sum(ratesOf(order, item.taxClass).map(({ rate }) => taxOn(itemCost(item, order.currency), rate))),
    );
    add("tax", ones.map(() => 0), divide(costs.tax, own));
    costs.tax = 0;
  }
  follow(parts, false, costs.items);
  if (!areSame) {
    follow(ones, true, 0);
    if (costs.discount > 0 && isEqual("discount")) {
      add("discount", ones.map(() => 0), takeEqually(costs.discount, amounts).map((amount) => -amount));
    }
  }
  return order.participants.map(({ id }, index) => ({
    participantId: id,
    amount: amounts[index],
    lines: lines[index],
  }));
}
