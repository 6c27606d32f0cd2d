import { addressText } from "../../shared/address.js";

export { addressParts } from "../../shared/address.js";

/** @import { AddressPart } from "../../shared/address.js" */

/**
 * @typedef {object} Customer
 * @property {string} phone
 * @property {string} name
 * @property {string} [email]
 * @property {Partial<Record<AddressPart, string>>} [deliveryAddress]
 * @property {{ label: string, isDefault: boolean }[]} addresses
 * @property {boolean} isVerified Whether they have given their name themselves.
 * @property {number} version
 */

/** @param {Customer} customer */
export const addressOf = ({ deliveryAddress }) => addressText(deliveryAddress);

/** The customer's path. @param {Pick<Customer, "phone">} customer */
export const pathOf = ({ phone }) => `/customers/${encodeURIComponent(phone)}`;
