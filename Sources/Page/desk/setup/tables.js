import { button, make, write } from "../../shared/dom.js";
import { showLoopback } from "../../shared/loopback.js";
import { attempt } from "../../shared/sheet.js";
import { ask } from "../data/api.js";
import { words } from "../data/words.js";
import { textField } from "../parts/fields.js";
import { sendForm } from "../parts/form.js";
import { picture, printCodes, readCodes, showCodes } from "../tables/table-codes.js";
import { panel } from "./pieces.js";
import { trialTable } from "./trial-order.js";

/**
 * @import { Code } from "../tables/table-codes.js"
 * @import { Desk, Step } from "./step.js"
 */

/** Each is a request, and these stay within the server's usual rate. */
const mostTables = 150;
/** Enough to see what will be printed. */
const mostShown = 6;

/** Codes for all tables at once. @param {Desk} desk @returns {Step} */
export function tables({ member, sittings, checklist }) {
  const texts = words.setupSteps.tables;
  /** @type {Code[]} */
  let codes = [];
  const count = textField("count", texts.count, { type: "number", required: true, min: 1, max: mostTables });
  const made = make("h3");
  const [note, preview] = [make("div"), make("ul.code-preview")];
  const more = make("p.hint");
  const print = button(words.printCodes, () => printCodes(codes), "main");
  const result = panel(made, note, print, make("small.hint", null, texts.printHint), preview, more);
  result.hidden = true;

  const read = async () => {
    codes = (await readCodes()).filter(({ table }) => table !== trialTable);
    result.hidden = codes.length === 0;
    write(made, texts.made(codes.length));
    const shown = codes.slice(0, mostShown).map((code) => make("li", null, picture(code), words.atTable(code.table)));
    preview.replaceChildren(...shown);
    more.hidden = codes.length <= mostShown;
    write(more, texts.more(codes.length - shown.length));
    showLoopback(note, codes[0]?.url);
  };
  const create = async () => {
    const known = new Set(codes.map(({ table }) => table));
    for (let table = 1, last = Number(count.get()); table <= last; table++) {
      if (!known.has(`${table}`)) await ask(`/tables/${table}`, { method: "PUT" });
    }
  };
  const form = sendForm("form", [count.element, make("small.hint", null, texts.countHint)], texts.create, async () => {
    // If some fail, the next try has only the rest to do.
    await create().finally(read);
    checklist.refresh();
    print.focus();
  });
  const others = button(texts.others, async () => {
    await showCodes(member, sittings);
    await read();
  }, "quiet");
  return {
    element: make("div.parts", null, panel(form, others), result),
    open: () => attempt(read),
    finish: async () => {
      await read();
      return codes.length > 0 || texts.lacks;
    },
  };
}
