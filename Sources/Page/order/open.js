/**
 * Loads what an order needs and the menu does not.
 *
 * @module
 */

/** join.js with all that it imports. One by one, a browser would learn of each import only when it has the file. */
export const orderFiles = [
  "cart/cart",
  "cart/unavailable",
  "client/bill",
  "client/connection",
  "client/dictation",
  "client/money",
  "client/options",
  "client/order",
  "client/outbox",
  "client/prediction",
  "client/sender",
  "client/speakers",
  "client/stonepot",
  "fulfilment/following",
  "notices/push",
  "order/begin",
  "order/join",
  "order/moved",
  "order/page",
  "people/absence",
  "people/people",
  "shared/all-words",
  "shared/dietary",
  "shared/entry",
  "shared/lines",
  "shared/region",
  "shared/secret",
  "shared/session",
  "shared/steady",
  "words/en/after",
  "words/en/order",
];

/** Loads files before they are needed. Errors are shown when they are. @param {string[]} files */
export const preload = (files) => Promise.allSettled(files.map((name) => import(`../${name}.js`)));

export const loadOrder = () => preload(orderFiles);
