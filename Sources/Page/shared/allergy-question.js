import { allergensIn, namesIllness } from "./allergens.js";
import { button, make } from "./dom.js";
import { sheet } from "./sheet.js";
import { words } from "./text.js";

/** @import { Restaurant } from "./restaurant.js" */

/**
 * Asks whether a dish's note that names an allergen is about an allergy, once for each allergen and browser tab.
 *
 * @param {string} note
 * @param {Restaurant} restaurant
 * @returns {Promise<string>} The note. If it is one, those lines are marked, which puts them on all of the guest's dishes.
 */
export async function confirmAllergy(note, { tenant, menu }) {
  const key = `stonepot:allergens-asked:${tenant}`;
  const asked = sessionStorage.getItem(key)?.split("\n") ?? [];
  const listed = [...new Set(menu.dishes.flatMap(({ allergens = [] }) => allergens))];
  /** @param {string} line */
  const unasked = (line) => namesIllness(line) ? [] : allergensIn(line, listed).filter((one) => !asked.includes(one));
  const lines = note.split("\n");
  const open = lines.filter((line) => unasked(line).length > 0);
  if (open.length === 0) return note;
  const isAllergy = await sheet(words.isItAllergy, (/** @type {(answer: boolean) => void} */ close) => [
    make("p", null, `“${open.join(" ")}”`),
    make("p.hint", null, words.isItAllergyHint),
    make(
      "div.end",
      null,
      button(words.noAllergy, () => close(false)),
      button(words.yesAllergy, () => close(true), "main"),
    ),
  ]);
  if (isAllergy !== undefined) sessionStorage.setItem(key, [...asked, ...open.flatMap(unasked)].join("\n"));
  return lines.map((line) => isAllergy && open.includes(line) ? `⚠ ${line}` : line).join("\n");
}
