/** @typedef {"apartment" | "street" | "landmark" | "city" | "state" | "pincode"} AddressPart */

/** As people write an address. @type {AddressPart[]} */
export const addressParts = ["apartment", "street", "landmark", "city", "state", "pincode"];

/** In one line. @param {Partial<Record<AddressPart, string>>} [address] */
export const addressText = (address = {}) => addressParts.map((part) => address[part]).filter(Boolean).join(", ");

/** Digits of Arabic and Persian begin at a multiple of 16, those of India's scripts 6 later. @param {string} digit */
const latin = (digit) => `${(digit.charCodeAt(0) - (digit > "\u0900" && digit < "\u0e00" ? 6 : 0)) % 16}`;

/** Limbu digits and those beyond 16 bits follow other rules, and stay. @param {string} text */
export const latinDigits = (text) => text.replace(/[^\P{Nd}\u1946-\u194f\u{10000}-\u{10ffff}]/gu, latin);

/** @param {string} text @returns {string[]} */
const wordsOf = (text) => latinDigits(text.normalize()).toUpperCase().match(/[\p{L}\p{M}\p{N}]+/gu) ?? [];

/** @param {string} text */
const plain = (text) => wordsOf(text).join("");

/** How closely an entry describes a code, as in PostalCode.swift; 0 if not at all. @param {string} entry @param {string} code */
function specificity(entry, code) {
  const british = /^((([A-Z]{1,2})\d\d?)[A-Z]?)(\d)([A-Z])[A-Z]$/.exec(code);
  const units = british
    ? [...british.slice(1, 4), `${british[1]} ${british[4]}`, `${british[1]} ${british[4]}${british[5]}`]
    : /^(?:\d{5}(?=\d{4}$)|\D\d\D(?=\d\D\d$)|\d{4}(?=\D\D$))/.exec(code)?.slice() ?? [];
  const bare = plain(entry);
  if (bare === code) return Infinity;
  if (units.includes(wordsOf(entry).join(" ")) || entry.endsWith("*") && !british && code.startsWith(bare)) {
    return 2 * bare.length;
  }
  const [low, high, more] = entry.split(/[-–]+/).map(plain).sort();
  const number = [code, ...units].find((one) => one.length === low.length && !/\D/.test(one));
  if (more || low.length !== high?.length || /\D/.test(bare) || !number || number < low || number > high) return 0;
  return 2 * [...low, ""].findIndex((digit, place) => digit !== high[place]) + 1;
}

/** @param {import("../client/fulfilment.js").DeliveryArea[]} areas @param {string} [pincode] */
export function areaOf(areas, pincode = "") {
  const code = plain(pincode);
  const ranks = areas.map(({ pincodes }) => Math.max(...pincodes.map((entry) => specificity(entry, code))));
  const best = Math.max(1, ...ranks);
  return areas.find((_, index) => ranks[index] === best);
}
