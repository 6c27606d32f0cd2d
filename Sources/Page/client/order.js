/**
 * An order as clients see it, and the effect of each message.
 *
 * Orders are immutable. Unchanged parts are the same objects afterwards, so that a page can compare them with `===` and
 * only draws what is new.
 *
 * @module
 */

import { bill, taxed } from "./bill.js";
import { toMajor, toMinor } from "./money.js";

/** @import { HostAway, Item, Order, Participant, ServerMessage, SplitPart } from "./stonepot.d.ts" */

/** @param {Order} order */
export const hasEnded = (order) => order.status !== "active" && order.status !== "locked";

/**
 * Returns the order after a change.
 *
 * @param {Order | null} order
 * @param {ServerMessage} message
 * @param {string} room
 * @returns {Order | null}
 */
export function changed(order, message, room) {
  if (message.type === "order_created") return order ?? created(message, room);
  const change = order && changes[message.type];
  if (!order || !change) return order;
  /** @type {Order} */
  const after = {
    ...order,
    updatedAt: message.timestamp ?? order.updatedAt,
    ...change(order, message.data ?? {}, message),
  };
  if (after.items !== order.items || after.charges !== order.charges) {
    // The server says so in its next message, or will, if this is a prediction.
    after.charges = taxed(after);
    after.total = toMajor(bill(after).total, after.currency);
  }
  return after;
}

/**
 * Returns the host's absence after a message, by the server's clock.
 *
 * @param {HostAway | undefined} away
 * @param {ServerMessage} message
 * @param {Order | null} order The order after the message.
 * @returns {HostAway | undefined}
 */
export function awayAfter(away, { type, data, participantId, hostAway, timestamp = 0 }, order) {
  if (type === "sync") return hostAway;
  if (type === "presence") return data.participantId === order?.ownerId ? hostAway : away;
  const wait = away ? away.takeOverAt - away.since : 120_000;
  const anew = { since: timestamp, takeOverAt: timestamp + wait };
  if (type === "ownership_transferred") {
    return order?.participants.find(({ role }) => role === "owner")?.isOnline ? undefined : anew;
  }
  return away && participantId === order?.ownerId && timestamp > away.since ? anew : away;
}

/**
 * @param {ServerMessage} message
 * @param {string} room
 * @returns {Order}
 */
function created({ data, timestamp = 0 }, room) {
  return {
    ...data,
    sessionId: room,
    participants: [],
    items: [],
    total: 0,
    splitType: "equal",
    status: "active",
    createdAt: timestamp,
    updatedAt: timestamp,
  };
}

/**
 * The effect of each message.
 *
 * @type {Record<string, (order: Order, data: any, message: ServerMessage) => Partial<Order>>}
 */
const changes = {
  participant_joined: (order, { participant }) => {
    if (order.participants.some(({ id }) => id === participant.id)) return {};
    const role = participant.id === order.ownerId ? "owner" : "member";
    return { participants: [...order.participants, { ...participant, role, isOnline: false }] };
  },
  participant_left: (order, { participantId }) => ({
    participants: order.participants.filter(({ id }) => id !== participantId),
    payers: someOf(order.payers?.filter((one) => one.participantId !== participantId && one.payerId !== participantId)),
    ...withPartMoved(order, participantId, order.ownerId),
    ...order.dietaryNotes && withNotes(
      order.dietaryNotes,
      (id) =>
        id !== participantId && order.participants.some((one) => one.id === id) ||
        order.items.some(({ addedBy }) => addedBy === id),
    ),
  }),
  ownership_transferred: (order, { participantId }) => ({
    ownerId: participantId,
    participants: order.participants.map((participant) => {
      const role = participant.id === participantId ? "owner" : "member";
      return participant.role === role ? participant : { ...participant, role };
    }),
    // The last owner's part is kept for the next one.
    ...(order.participants.some(({ id }) => id === order.ownerId)
      ? {}
      : withPartMoved(order, order.ownerId, participantId)),
  }),
  presence: (order, { participantId, isOnline }) => withParticipant(order, participantId, { isOnline }),
  dietary_note_set: (order, { participantId, dietaryNote }) =>
    withNotes({ ...order.dietaryNotes, [participantId]: dietaryNote }, (id) => id !== participantId || dietaryNote),
  ready_changed: (order, { participantId, ready }) => withParticipant(order, participantId, { ready }),

  item_added: (order, { item, index }) =>
    order.items.some(({ id }) => id === item.id)
      ? {}
      : { items: [...order.items.slice(0, index), item, ...order.items.slice(index)] },
  item_removed: (order, { itemId, leftOut }) => ({
    items: order.items.filter(({ id }) => id !== itemId),
    ...(leftOut && { leftOut: [...order.leftOut ?? [], ...order.items.filter(({ id }) => id === itemId)] }),
  }),
  quantity_updated: (order, { itemId, quantity }) =>
    withItem(order, itemId, (item) => ({ ...item, quantity, itemTotal: total(item.price, quantity, order.currency) })),
  item_updated: (order, { item }) => withItem(order, item.id, () => item),

  split_updated: (_, { splitType, splitDetails, payers, excludesOnlookers }) => ({
    splitType,
    splitDetails,
    payers,
    excludesOnlookers,
  }),
  charges_set: (_, { charges }) => {
    // Like the server's state, without zeros. A tax with rates is 0 only as long as the order is empty.
    const set = Object.entries(charges).filter(([, charge]) => charge.amount !== 0 || charge.rates || charge.rules);
    return { charges: set.length > 0 ? Object.fromEntries(set) : undefined };
  },
  limits_set: (_, { editing, ...limits }) => ({ limits, editing }),
  deadline_set: (_, { deadline }) => ({ deadline: deadline ?? undefined }),
  fulfilment_set: (_, { fulfilment }) => ({ fulfilment }),

  order_locked: () => ({ status: "locked" }),
  order_unlocked: () => ({ status: "active" }),
  order_cancelled: () => ({ status: "cancelled" }),
  order_expired: () => ({ status: "expired" }),
  order_finalized: (_, { shares }, { timestamp }) => ({ status: "finalized", shares, finalizedAt: timestamp }),
  undone: () => ({}),
};

/**
 * Removes empty fields.
 *
 * @template One
 * @param {One[]} [list]
 */
const someOf = (list) => list?.length ? list : undefined;

/**
 * @param {number} price
 * @param {number} quantity
 * @param {string} currency
 */
const total = (price, quantity, currency) => toMajor(toMinor(price, currency) * quantity, currency);

/**
 * @param {Order} order
 * @param {string} participantId
 * @param {Partial<Participant>} change
 */
const withParticipant = (order, participantId, change) => ({
  participants: order.participants.map((participant) =>
    participant.id === participantId ? { ...participant, ...change } : participant
  ),
});

/**
 * @param {Order} order
 * @param {string} itemId
 * @param {(item: Item) => Item} change
 */
const withItem = (order, itemId, change) => ({
  items: order.items.map((item) => item.id === itemId ? change(item) : item),
});

/**
 * Gives a leaver's part of the split to another participant, so that the others' parts stay the same.
 *
 * @param {Order} order
 * @param {string} leaver
 * @param {string} heir
 * @returns {Partial<Order>}
 */
function withPartMoved(order, leaver, heir) {
  const part = order.splitDetails?.find(({ participantId }) => participantId === leaver);
  if (!part || !order.splitDetails || leaver === heir) return {};
  const own = order.splitDetails.find(({ participantId }) => participantId === heir);
  /** @type {SplitPart} */
  const merged = { participantId: heir };
  if (part.amount !== undefined) {
    const units = toMinor(part.amount, order.currency) + toMinor(own?.amount ?? 0, order.currency);
    merged.amount = toMajor(units, order.currency);
  }
  if (part.percentage !== undefined) {
    merged.percentage = (Math.round(part.percentage * 100) + Math.round((own?.percentage ?? 0) * 100)) / 100;
  }
  if (part.shares !== undefined) merged.shares = part.shares + (own?.shares ?? 0);
  return {
    splitDetails: [...order.splitDetails.filter((other) => other !== part && other !== own), merged]
      .sort((a, b) => a.participantId < b.participantId ? -1 : 1),
  };
}

/** @param {Record<string, string>} notes @param {(participantId: string) => unknown} isKept */
function withNotes(notes, isKept) {
  const kept = Object.entries(notes).filter(([id]) => isKept(id));
  return { dietaryNotes: kept.length > 0 ? Object.fromEntries(kept) : undefined };
}
