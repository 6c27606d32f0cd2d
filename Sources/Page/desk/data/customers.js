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

/** @typedef {"apartment" | "street" | "landmark" | "city" | "state" | "pincode"} AddressPart */

/** As people write an address. @type {AddressPart[]} */
export const addressParts = ["apartment", "street", "landmark", "city", "state", "pincode"];

/** @param {Customer} customer */
export const addressOf = ({ deliveryAddress = {} }) =>
  addressParts.map((part) => deliveryAddress[part]).filter(Boolean).join(", ");

/** The customer's path. @param {Pick<Customer, "phone">} customer */
export const pathOf = ({ phone }) => `/customers/${encodeURIComponent(phone)}`;
