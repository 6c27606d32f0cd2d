/** Throws unless two values are the same in JSON. @param {unknown} is @param {unknown} expected */
export function same(is, expected) {
  const [one, other] = [is, expected].map((value) => JSON.stringify(value));
  if (one !== other) throw new Error(`${one} is not ${other}`);
}
