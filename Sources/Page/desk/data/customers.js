import { addressText } from "../../shared/address.js";

export { addressParts } from "../../shared/address.js";

/** @typedef {import("../../client/api.d.ts").Customer} Customer */

/** @param {Customer} customer */
export const addressOf = ({ deliveryAddress }) => addressText(deliveryAddress);

/** The customer's path. @param {Pick<Customer, "phone">} customer */
export const pathOf = ({ phone }) => `/customers/${encodeURIComponent(phone)}`;
