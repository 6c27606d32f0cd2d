/** @typedef {"apartment" | "street" | "landmark" | "city" | "state" | "pincode"} AddressPart */

/** As people write an address. @type {AddressPart[]} */
export const addressParts = ["apartment", "street", "landmark", "city", "state", "pincode"];

/** In one line. @param {Partial<Record<AddressPart, string>>} [address] */
export const addressText = (address = {}) => addressParts.map((part) => address[part]).filter(Boolean).join(", ");

/** As the server compares postal codes. @param {string} code */
const plain = (code) =>
  code.replace(/[०-९]/g, (digit) => `${digit.charCodeAt(0) - 0x966}`).replace(/[^\p{L}\p{N}]/gu, "").toUpperCase();

/** @param {import("../client/fulfilment.js").DeliveryArea[]} areas @param {string} [pincode] */
export const areaOf = (areas, pincode = "") =>
  areas.find(({ pincodes }) => pincodes.some((one) => plain(one) === plain(pincode)));
