/**
 * Invoices and credit notes, and the figures that they add up to.
 *
 * @module
 */

/** @import { Send } from "./requests.js" */

/**
 * @import * as API from "./api.d.ts"
 * @typedef {API.Invoice} Invoice
 * @typedef {API.Invoice["seller"]} Seller
 * @typedef {API.Invoice["items"][number]} InvoiceLine
 * @typedef {API.Invoice["taxes"][number]} Tax
 * @typedef {Omit<API.Figures["steps"][number], "from">} Sums
 * @typedef {API.Figures} Figures
 */

/**
 * From an instant until before another one, or a business day such as `2026-12-26`.
 *
 * @typedef {{ from: number, to: number } | { day: string }} Period
 */

/**
 * A period, and which time of an invoice must be in it: that of its issue, which is the default, or of its order.
 *
 * @typedef {Period & { by?: "issued" | "ordered", details?: boolean }} Selection
 */

/** @param {Record<string, string | number | boolean | undefined>} fields */
const query = (fields) =>
  new URLSearchParams(
    Object.entries(fields).flatMap(([name, value]) => value === undefined ? [] : [[name, `${value}`]]),
  );

/** @param {string} order */
const ofOrder = (order) => `/orders/${encodeURIComponent(order)}/invoices`;

/**
 * For guests: the invoices and credit notes of their order or their table, oldest first.
 *
 * @param {Send} send Below the room's path.
 * @returns {Promise<Invoice[]>}
 */
export const ownInvoices = async (send) => (await send("/invoices")).invoices;

/**
 * The invoices and credit notes of an order, oldest first. Those at a table are for all its rounds.
 *
 * @param {Send} send Below the tenant's path, as for the functions that follow.
 * @param {string} order
 * @returns {Promise<Invoice[]>}
 */
export const invoicesOf = async (send, order) => (await send(ofOrder(order))).invoices;

/**
 * Issues an order's invoice before it is served or paid. If it has one, nothing changes.
 *
 * @param {Send} send
 * @param {string} order
 * @returns {Promise<Invoice[]>} As `invoicesOf`.
 */
export const issueInvoice = async (send, order) => (await send(ofOrder(order), { method: "POST" })).invoices;

/** @param {Send} send @param {string} id @returns {Promise<Invoice>} */
export const invoice = (send, id) => send(`/invoices/${encodeURIComponent(id)}`);

/**
 * A page of invoices and credit notes, newest first.
 *
 * @param {Send} send
 * @param {Selection} selection
 * @param {{ size?: number, token?: string }} [page]
 * @returns {Promise<{ invoices: Invoice[], nextPageToken?: string }>}
 */
export const invoices = (send, selection, { size, token } = {}) =>
  send(`/invoices?${query({ ...selection, page_size: size, page_token: token })}`);

/**
 * A CSV file for the accountant, in the form in which `send` returns files.
 *
 * @param {Send} send
 * @param {Selection} selection
 * @returns {Promise<string | Blob>}
 */
export const invoiceFile = (send, selection) => send(`/invoices/export?${query(selection)}`);

/**
 * @param {Send} send
 * @param {Period} period
 * @param {number} [step] In milliseconds. A business day has steps of an hour by default.
 * @returns {Promise<Figures>}
 */
export const figures = (send, period, step) => send(`/figures?${query({ ...period, step })}`);
