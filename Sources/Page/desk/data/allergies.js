/**
 * Which of the guests' notes the kitchen must take for an allergy. A false alarm costs a second look, so a note that
 * asks to leave out a common allergen counts, too, and so does one that the server has marked.
 * English, Hindi, and Hindi in Latin letters.
 *
 * @module
 */

import { allergensIn, namesIllness } from "../../shared/allergens.js";

/** @import { Placed } from "../../client/placed.js" */

const refusal =
  /\b(no|not|non|without|free|avoid|never|skip|cannot|nahin?|bina|mat)\b|\b(do|ca)n['’]?t\b|नही|बिना|बगैर|फ्री|(^|\s)(मत|न|ना)(\s|$)/;

/** @param {string} [note] */
export function isAllergy(note = "") {
  return namesIllness(note) || allergensIn(note).length > 0 && refusal.test(note.normalize("NFC").toLowerCase());
}

/** What is said about the dish, and each note about the person. @param {string} note */
const partsOf = (note) => note.split(/\n(?=⚠ )/);

/** A line's note without those about the person, which only a placed line has. @param {string} [note] */
export const dishNote = (note = "") => partsOf(note).filter((part) => !part.startsWith("⚠ ")).join("\n");

/**
 * Allergies that hold for an order, but stand on none of its lines: they were told with a dish that has been replaced,
 * to the rider, or in another round at the table.
 *
 * @param {Pick<Placed, "items" | "changes" | "contact">} order
 * @param {Pick<Placed, "items" | "changes">[]} rounds
 * @returns {{ note: string, name?: string }[]}
 */
export function otherAllergies(order, rounds) {
  const known = new Set(order.items.flatMap(({ customization = "" }) => partsOf(customization)));
  return [order, ...rounds]
    .flatMap(({ items, changes = [] }) => [...items, ...changes.map(({ before }) => before)])
    .flatMap(({ customization = "", addedBy }) => partsOf(customization).map((note) => ({ note, name: addedBy })))
    .concat({ note: order.contact?.note ?? "", name: undefined })
    .filter(({ note }) => isAllergy(note) && !known.has(note) && !known.has(`⚠ ${note}`) && known.add(note));
}
