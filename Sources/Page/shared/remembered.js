/**
 * What this browser keeps for its user's next order.
 *
 * @module
 */

import { readStorage } from "./text.js";

/**
 * @import { Contact } from "../client/fulfilment.js"
 * @typedef {Pick<import("../client/stonepot.d.ts").Item, "dishName" | "quantity" | "size" | "options" | "customization">
 *   & { restored?: import("./dishes.js").Restored }} Again
 */

const keys = { contact: "stonepot:contact", again: "stonepot:again" };

/** @returns {Contact | undefined} */
export const ownContact = () => readStorage(() => JSON.parse(localStorage[keys.contact]));

/** @param {Contact | undefined} contact Without one, it is forgotten. */
export function keepContact(contact) {
  if (contact) localStorage.setItem(keys.contact, JSON.stringify(contact));
  else localStorage.removeItem(keys.contact);
}

/**
 * A contact with this browser's own address and rider's note in place of another member's.
 *
 * @param {Contact} contact
 * @param {Contact} [borrowed] Has the other member's.
 * @returns {Contact}
 */
export function withoutBorrowed(contact, borrowed) {
  const { deliveryAddress, note } = isSameAddress(contact, borrowed) ? ownContact() ?? {} : contact;
  return { ...contact, deliveryAddress, note: note === borrowed?.note ? undefined : note };
}

/** @param {Contact} [contact] */
const streetOf = (contact) => contact?.deliveryAddress?.street?.toLowerCase().match(/[^\s,.]+/g) ?? [];

/** By their streets, as on the server. @param {Contact} [one] @param {Contact} [other] */
export function isSameAddress(one, other) {
  const [shorter, longer] = [streetOf(one), streetOf(other)].sort((a, b) => a.length - b.length);
  return shorter.length > 0 && shorter.every((word, index) => word === longer[index]);
}

/** After this time an order is not offered any more. */
const mealMillis = 6 * 3600_000;

/**
 * This browser's orders that may still be running, as it has last seen them.
 *
 * @param {string} tenant
 * @returns {import("../client/stonepot.d.ts").Order[]} The last one first.
 */
export const runningOrders = (tenant) =>
  readStorage(() =>
    Object.keys(localStorage).filter((name) => name.startsWith("stonepot:order:"))
      .map((name) => JSON.parse(localStorage.getItem(name) ?? ""))
      .filter(({ order, me }) =>
        order.tenantId === tenant && order.status === "active" && Date.now() - order.updatedAt < mealMillis &&
        order.participants.some((/** @type {{ id: string }} */ { id }) => id === me)
      )
      .map(({ order }) => order).sort((a, b) => b.updatedAt - a.updatedAt)
  ) ?? [];

/** The rooms in whose outboxes operations wait, each once. */
export const roomsWithOperations = () => [
  ...new Set(Object.keys(localStorage).flatMap((name) => name.match(/^stonepot:operation:([^:]+):/)?.[1] ?? [])),
];

/** The next page in this tab puts these dishes into a cart, at present prices. @param {Again[]} items */
export const keepDishes = (items) => sessionStorage.setItem(keys.again, JSON.stringify({ items }));

/** @returns {Again[]} The dishes, once. */
export const takeDishes = () =>
  readStorage(() => {
    const kept = sessionStorage[keys.again];
    sessionStorage.removeItem(keys.again);
    return JSON.parse(kept).items;
  }) ?? [];
