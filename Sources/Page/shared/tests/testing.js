/** Throws unless two values are the same in JSON. @param {unknown} is @param {unknown} expected */
export function same(is, expected) {
  const [one, other] = [is, expected].map((value) => JSON.stringify(value));
  if (one !== other) throw new Error(`${one} is not ${other}`);
}

/** Gives this test an empty `localStorage` in memory. */
export function emptyStorage() {
  /** @type {Record<string, string>} */
  const value = Object.create({
    getItem: (/** @type {string} */ key) => value[key] ?? null,
    setItem: (/** @type {string} */ key, /** @type {string} */ text) => value[key] = text,
    removeItem: (/** @type {string} */ key) => delete value[key],
  });
  Object.defineProperty(globalThis, "localStorage", { value, configurable: true });
}
