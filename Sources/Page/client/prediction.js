/**
 * The order as it will be after an operation. It is shown at once, and corrected if the server refuses.
 *
 * @module
 */

import { changed } from "./order.js";

/**
 * @import { Item, Operation, Order } from "./stonepot.d.ts"
 */

/**
 * The server's message for an operation; undefined for operations whose result is not shown in advance.
 *
 * @type {Record<string, (order: Order, data: any, operation: Operation) => { type: string, data: any } | undefined>}
 */
const messages = {
  add_item: (order, data, { participantId, participantName }) => {
    const { id, dishName, dishType, quantity, price, customization, size, options } = data;
    if (price === undefined || !id) return undefined;
    const addedByName = order.participants.find(({ id }) => id === participantId)?.name ?? participantName ?? "";
    const item = { id, dishName, dishType, quantity, price, itemTotal: price * quantity, customization, size };
    return {
      type: "item_added",
      data: {
        item: {
          ...item,
          ...chosen(options),
          addedBy: participantId,
          addedByName,
          addedAt: Date.now(),
          isPending: true,
        },
        index: order.items.length,
      },
    };
  },
  remove_item: (_, { itemId }) => ({ type: "item_removed", data: { itemId } }),
  update_quantity: (_, { itemId, quantity }) =>
    quantity === 0
      ? { type: "item_removed", data: { itemId } }
      : { type: "quantity_updated", data: { itemId, quantity } },
  update_item: (order, { itemId, ...change }) => {
    const item = order.items.find(({ id }) => id === itemId);
    if (!item) return undefined;
    const after = { ...item, ...change };
    return { type: "item_updated", data: { item: { ...after, itemTotal: after.price * after.quantity } } };
  },
  set_dietary_note: (_, { dietaryNote }, { participantId }) => ({
    type: "dietary_note_set",
    data: { participantId, dietaryNote },
  }),
  ready: (_, { ready = true }, { participantId }) => ({ type: "ready_changed", data: { participantId, ready } }),
  set_charges: (order, data) => {
    const none = { amount: 0 };
    const { tax = none, delivery = none, tip = none, discount = none } = order.charges ?? {};
    const charges = /** @type {Record<string, any>} */ ({ tax, delivery, tip, discount });
    for (const [name, charge] of Object.entries(data)) {
      const before = charges[name];
      const after = {
        ...before,
        ...(typeof charge === "number" ? { amount: charge } : /** @type {object} */ (charge)),
        rates: undefined,
      };
      // Another amount replaces the rates.
      const isSame = after.amount === before.amount && after.allocation === before.allocation;
      charges[name] = isSame ? before : after;
    }
    return { type: "charges_set", data: { charges } };
  },
  lock: () => ({ type: "order_locked", data: {} }),
  unlock: () => ({ type: "order_unlocked", data: {} }),
};

/** @param {(string | { group?: string, name: string })[]} [options] */
const chosen = (options) =>
  options?.length ? { options: options.map((option) => typeof option === "string" ? { name: option } : option) } : {};

/**
 * @param {Order | null} order
 * @param {Operation} operation
 */
export function predicted(order, operation) {
  const message = order && messages[operation.type]?.(order, operation.data ?? {}, operation);
  return message ? changed(order, message, order.sessionId) : order;
}
