/**
 * A customer's own record, and a way to send requests below `/v1/me`.
 *
 * @typedef {import("../client/api.d.ts").Customer & {
 *   ask: (path: string, body?: object | null, method?: string) => Promise<any>,
 * }} Customer
 */

export {};
