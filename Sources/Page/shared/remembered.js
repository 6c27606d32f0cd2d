/**
 * What this browser keeps for its user's next order.
 *
 * @module
 */

import { readStorage } from "./text.js";

/**
 * @import { Contact } from "../client/fulfilment.js"
 * @typedef {Pick<import("../client/stonepot.d.ts").Item, "dishName" | "quantity" | "size" | "options" | "customization">} Again
 */

const keys = { contact: "stonepot:contact", again: "stonepot:again" };

/** @returns {Contact | undefined} */
export const ownContact = () => readStorage(() => JSON.parse(localStorage[keys.contact]));

/** @param {Contact | undefined} contact Without one, it is forgotten. */
export function keepContact(contact) {
  if (contact) localStorage.setItem(keys.contact, JSON.stringify(contact));
  else localStorage.removeItem(keys.contact);
}

/** The next page in this tab puts these dishes into a cart, at present prices. @param {Again[]} items */
export const keepDishes = (items) => sessionStorage.setItem(keys.again, JSON.stringify({ items }));

/** @returns {Again[]} The dishes, once. */
export const takeDishes = () =>
  readStorage(() => {
    const kept = sessionStorage[keys.again];
    sessionStorage.removeItem(keys.again);
    return JSON.parse(kept).items;
  }) ?? [];
