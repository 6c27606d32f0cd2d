/** @typedef {"apartment" | "street" | "landmark" | "city" | "state" | "pincode"} AddressPart */

/** As people write an address. @type {AddressPart[]} */
export const addressParts = ["apartment", "street", "landmark", "city", "state", "pincode"];

/** In one line. @param {Partial<Record<AddressPart, string>>} [address] */
export const addressText = (address = {}) => addressParts.map((part) => address[part]).filter(Boolean).join(", ");
