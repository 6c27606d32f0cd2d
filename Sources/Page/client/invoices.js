/**
 * Invoices and credit notes, and the figures that they add up to.
 *
 * @module
 */

/** @import { Send } from "./requests.js" */

/**
 * An invoice or a credit note. It never changes. A credit note's amounts are what it takes back.
 *
 * `taxableValue` = `itemsTotal` − `discount` + `adjustment` − the taxes that prices include.
 * `total` = `taxableValue` + all taxes + `delivery` + `tip`.
 *
 * @typedef {object} Invoice
 * @property {string} id
 * @property {"invoice" | "credit_note"} kind
 * @property {string} number Such as `26-27/000123`.
 * @property {number} issuedAt
 * @property {number} orderedAt When the first of its orders was placed.
 * @property {Seller} seller
 * @property {{ id: string, number?: number }[]} orders
 * @property {"dine-in" | "takeaway" | "delivery"} orderType
 * @property {string} [table]
 * @property {{ number: string, issuedAt: number }[]} [corrects] The invoices that it takes from or adds to.
 * @property {string} currency
 * @property {InvoiceLine[]} items
 * @property {number} itemsTotal
 * @property {number} discount
 * @property {number} adjustment What no line explains, such as money given back in a provider's dashboard.
 * @property {number} taxableValue
 * @property {Tax[]} taxes
 * @property {number} delivery
 * @property {number} tip
 * @property {number} total
 */

/**
 * The restaurant when the invoice was issued.
 *
 * @typedef {{ name: string, address?: string, phone?: string, taxNumber?: string, timeZone?: string, footer?: string }} Seller
 */

/**
 * The quantity is negative for a dish that is set against the others, as when one dish replaces another.
 *
 * @typedef {object} InvoiceLine
 * @property {string} dishName
 * @property {string} [size]
 * @property {{ group?: string, name: string }[]} [options]
 * @property {number} quantity
 * @property {number} price
 * @property {number} amount
 */

/**
 * @typedef {object} Tax
 * @property {string} [name] Missing for a tax that is a fixed amount.
 * @property {number} [rate] In percent.
 * @property {boolean} included Whether the prices include it.
 * @property {number} amount
 */

/**
 * From an instant until before another one, or a business day such as `2026-12-26`.
 *
 * @typedef {{ from: number, to: number } | { day: string }} Period
 */

/**
 * A period, and which time of an invoice must be in it: that of its issue, which is the default, or of its order.
 *
 * @typedef {Period & { by?: "issued" | "ordered" }} Selection
 */

/**
 * The sums of the orders that were placed in some time.
 *
 * @typedef {object} Sums
 * @property {number} orders Without cancelled ones.
 * @property {number} cancelled
 * @property {number} total `sales` + `tax` + `delivery` + `tips`. Once all is served, also `invoiced` − `credited`.
 * @property {number} sales The taxable value.
 * @property {number} tax
 * @property {number} delivery
 * @property {number} tips
 * @property {number} paidBack What guests have got back, for any reason.
 * @property {number} refunded What was taken off `total` although the order stands, as in a provider's dashboard.
 * @property {number} invoiced
 * @property {number} credited
 */

/**
 * @typedef {object} Figures
 * @property {string} currency
 * @property {(Sums & { from: number })[]} steps
 * @property {{ dishName: string, quantity: number, total: number }[]} dishes Most sold first.
 * @property {{ method: "cash" | "card" | "upi" | "stripe" | "razorpay", amount: number }[]} received What was paid in this time,
 *   less what was paid back in it.
 */

/** @param {Record<string, string | number | undefined>} fields */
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
