/**
 * Words for allergies and for common allergens. English, Hindi, and Hindi in Latin letters.
 *
 * @module
 */

const illness = /⚠|\b[ae]l+[ae]r[gj]|allerg|anaph[yi]la|epi.?pen|intoleran|co?eliac|(ल|ले)(र्|र)ज|सीलिएक/;

const allergen = new RegExp(
  [
    /\b(pea|ground|wal|hazel|tree.?)?nuts?\b|cashew|almond|pista|sesame|gluten|wheat|lactose|dairy|\bsoya?\b/,
    /shellfish|seafood|prawn|shrimp|\bm[ou]+n?g.?(ph|f)al|\bkaju\b|\bbadam\b/,
    /म[ूु][ंँ]?ग ?फ\u093c?ली|काजू|बादाम|अखरोट|पिस्ता|नट्स|मेव[ाे]|(^|\s)तिल|ग्लूट[ेन]|गेहू|लैक्टोज|सोया|झींग/,
  ].map(({ source }) => source).join("|"),
  "g",
);

/** @param {string} text */
const plain = (text) => text.normalize("NFC").toLowerCase();

/** @param {string} text */
export const namesIllness = (text) => illness.test(plain(text));

/**
 * The allergens that a text names, in lower case.
 *
 * @param {string} text
 * @param {string[]} [listed] Further ones, in the restaurant's language. They count at the start of a word.
 */
export function allergensIn(text, listed = []) {
  const spaced = (/** @type {string} */ words) => ` ${plain(words).replace(/[^\p{L}\p{M}]+/gu, " ").trim()}`;
  const said = spaced(text);
  const own = listed.map(spaced).filter((name) => name.length > 2 && said.includes(name));
  return [...plain(text).match(allergen) ?? [], ...own].map((name) => name.trim());
}
