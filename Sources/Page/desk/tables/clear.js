import { clearTable } from "../../client/sitting.js";
import { make } from "../../shared/dom.js";
import { attempt, say } from "../../shared/sheet.js";
import { money } from "../../shared/text.js";
import { ask } from "../data/api.js";
import { words } from "../data/words.js";
import { confirm } from "../parts/confirm.js";

/**
 * @import { Sitting } from "../../client/sitting.js"
 * @import { Sittings } from "../data/sittings.js"
 */

/** What a party has not paid when its sitting ends. @param {Sitting | undefined} sitting */
export const unpaidWarning = (sitting) =>
  Boolean(sitting?.owed) &&
  make("p.warning", null, words.sitting.staysUnpaid(money(Number(sitting?.owed), sitting?.currency ?? "")));

/** Frees a table for the next party. @param {string} table @param {Sittings} sittings */
export async function clear(table, sittings) {
  const name = words.atTable(table);
  const sitting = sittings.at(table);
  const lines = [unpaidWarning(sitting), words.sureToClear];
  if (
    !await confirm(`${name}: ${words.sitting.clear}`, lines, words.sitting.clear, sitting?.owed ? "danger" : "main")
  ) {
    return;
  }
  // The party may have paid while the question was open, and the next may have sat down.
  if (sitting && sittings.at(table)?.id !== sitting.id) return;
  await attempt(async () => {
    await clearTable(ask, table);
    say(`${name}: ${words.cleared}`);
    await sittings.load();
  });
}
