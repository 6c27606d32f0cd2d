import { actButton } from "../pay/act.js";
import { coverRest, isSure } from "../pay/missing.js";
import { missingFrom } from "../pay/rules.js";
import { write } from "../shared/dom.js";
import { words } from "../shared/text.js";

/**
 * @import { BillWatch } from "../pay/watch.js"
 * @import { Entry } from "../shared/entry.js"
 */

/** Takes over all that others at the table have not paid. @param {Entry} entry @param {BillWatch} watch */
export function restButton(entry, watch) {
  const rest = actButton("button", "", watch, async (bill) => {
    if (await isSure("cover", bill, entry.participantId)) watch.take(await coverRest(entry, bill));
  });
  rest.hidden = true;
  watch.addEventListener("change", () => {
    if (!watch.bill) return;
    const { amount, isNone } = missingFrom(watch.bill, entry.participantId);
    rest.hidden = isNone;
    write(rest, `${words.coverAll} · ${amount}`);
  });
  return rest;
}
