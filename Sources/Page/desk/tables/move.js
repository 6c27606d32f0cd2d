import { moveSitting } from "../../client/sitting.js";
import { button, make } from "../../shared/dom.js";
import { Refused } from "../../shared/http.js";
import { say, sheet } from "../../shared/sheet.js";
import { ask } from "../data/api.js";
import { words } from "../data/words.js";
import { confirm } from "../parts/confirm.js";
import { readCodes } from "./table-codes.js";

/**
 * @import { Sitting } from "../../client/sitting.js"
 * @import { Sittings } from "../data/sittings.js"
 */

/** Moves a party to a free table, or merges it with another. @param {Sitting} sitting @param {Sittings} sittings */
export async function moveParty({ id, table: from }, sittings) {
  const texts = words.sitting;
  const tables = (await readCodes()).map(({ table }) => table).filter((table) => table !== from);
  const table = await sheet(texts.move, (/** @type {(table?: string) => void} */ close) => [
    make("p.hint", null, tables.length > 0 ? texts.moveHint : texts.noOtherTable),
    make(
      "div.chips",
      null,
      tables.map((table) =>
        button(`${words.atTable(table)} · ${sittings.at(table) ? texts.merge : texts.free}`, () => close(table))
      ),
    ),
  ]);
  if (!table) return;
  const merge = Boolean(sittings.at(table));
  const title = `${words.atTable(from)} + ${words.atTable(table)}`;
  if (merge && !await confirm(title, [texts.sureToMerge, words.cannotBeUndone], texts.merge, "main")) return;
  try {
    const moved = await moveSitting(ask, id, { table, merge });
    sittings.take(moved);
    if (moved.id !== id) location.hash = `tables/${moved.id}`;
    say(texts.moved(words.atTable(table)));
  } catch (error) {
    if (!merge || !(error instanceof Refused) || error.code !== "invalid_transition") throw error;
    say(texts.cannotMerge);
  }
}
