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

/**
 * Loads files before they are needed. Errors are shown when they are.
 *
 * Older WebKit can crash if it imports several modules at once that share imports (https://bugs.webkit.org/show_bug.cgi?id=258540).
 * It is recognized by its lack of `modulepreload`, and only gets the files into its cache.
 *
 * @param {string[]} files
 */
export function preload(files) {
  const mayImport = document.createElement("link").relList.supports("modulepreload");
  const urls = files.map((name) => new URL(`../${name}.js`, import.meta.url).href);
  return Promise.allSettled(urls.map((url) => mayImport ? import(url) : fetch(url).then((file) => file.blob())));
}

export const loadOrder = () => preload(orderFiles);
