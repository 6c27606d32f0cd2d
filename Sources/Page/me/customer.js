/**
 * A customer's own records and actions.
 *
 * @typedef {object} Customer
 * @property {string} name
 * @property {(path: string, body?: object | null, method?: string) => Promise<any>} ask
 */

export {};
