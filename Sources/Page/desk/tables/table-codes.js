import { button, list, make, newTabLink } from "../../shared/dom.js";
import { reason } from "../../shared/http.js";
import { isLocalNetwork, isLoopback, loopbackNote, showLoopback } from "../../shared/loopback.js";
import { attempt, say, sheet } from "../../shared/sheet.js";
import { locale } from "../../shared/text.js";
import { ask, may, restaurant } from "../data/api.js";
import { words } from "../data/words.js";
import { withoutDoubleTaps } from "../parts/double-taps.js";
import { confirm } from "../parts/confirm.js";
import { printPages } from "../parts/paper.js";
import { clear, unpaidWarning } from "./clear.js";

/**
 * @import { Invitation } from "../../shared/entry.js"
 * @import { Member } from "../data/api.js"
 * @import { Sittings } from "../data/sittings.js"
 */

/** @typedef {Invitation & { id: string, table: string }} Code */

/** How many codes fit on a page. */
const perPage = 6;

/** @param {Code} code */
export const picture = ({ qr, table }) =>
  qr && make("img.qr", { src: `data:image/svg+xml,${encodeURIComponent(qr)}`, alt: words.codeOf(table) });

/** The codes in the order of their tables' names. @returns {Promise<Code[]>} @throws {Error} */
export async function readCodes() {
  const order = new Intl.Collator(locale, { numeric: true });
  /** @type {Code[]} */
  const codes = (await ask("/tables")).invitations;
  return codes.sort((a, b) => order.compare(a.table, b.table));
}

/** Shows the codes of all tables. @param {Member} member @param {Sittings} sittings */
export async function showCodes(member, sittings) {
  /** @type {Code[]} */
  let codes = [];
  const rows = make("ul");
  const nothing = make("p", null, words.noCodes);
  const note = make("div");
  const print = button(words.printCodes, () => printCodes(codes));
  const read = async () => {
    codes = await readCodes();
    nothing.hidden = codes.length > 0;
    print.hidden = codes.length === 0;
    // All codes have the server's one address.
    showLoopback(note, codes[0]?.url);
    list(
      rows,
      codes,
      ({ id }) => id,
      (code) => row(code, sittings, may(member, "manager") ? { replace, remove } : undefined),
      () => {},
    );
  };
  /** Gives a table another code, and shows it for printing. @param {string} table */
  const replace = async (table) => {
    const lines = [unpaidWarning(sittings.at(table)), words.sureToReplaceCode];
    if (!await confirm(`${words.atTable(table)}: ${words.replaceCode}`, lines, words.replaceCode)) return;
    await attempt(async () => {
      const made = await ask(`/tables/${encodeURIComponent(table)}/replace`, { method: "POST" });
      // The list first, because until then it shows and prints the code that no longer works.
      await read().finally(() => void showCode(made));
    });
  };
  /** @param {Code} code */
  const remove = async ({ id, table }) => {
    const lines = [unpaidWarning(sittings.at(table)), words.sureToRemoveTable];
    if (!await confirm(`${words.atTable(table)}: ${words.removeTable}`, lines, words.removeTable)) return;
    await attempt(async () => {
      await ask(`/invitations/${encodeURIComponent(id)}`, { method: "DELETE" });
      await read();
    });
  };
  try {
    await read();
  } catch (error) {
    return say(reason(error));
  }
  const name = make("input", { name: "table", required: true, maxLength: 64, autocomplete: "off" });
  const form = make(
    "form",
    {
      /** @param {SubmitEvent} event */
      onsubmit: async (event) => {
        event.preventDefault();
        /** @type {string} */
        const table = name.value.trim();
        await attempt(async () => {
          await ask(`/tables/${encodeURIComponent(table)}`, { method: "PUT" });
          // Tables are mostly numbered, so one tap adds the next.
          name.value = /\d$/.test(table)
            ? table.replace(/\d+$/, (last) => `${Number(last) + 1}`.padStart(last.length, "0"))
            : "";
          await read();
          say(words.tableAdded(words.atTable(table)));
        });
      },
    },
    make("label", null, words.tableName, name),
    withoutDoubleTaps(make("button", null, words.makeCode)),
  );
  await sheet(words.tableCodes, () => [
    make("p.hint", null, words.codesHint),
    may(member, "manager") && form,
    note,
    make("div.tables", null, nothing, rows),
    print,
  ]);
}

/**
 * @param {Code} code
 * @param {Sittings} sittings
 * @param {{ replace: (table: string) => void, remove: (code: Code) => void }} [manager] What only a manager may do.
 */
const row = (code, sittings, manager) => {
  const { table } = code;
  const of = () => make("span.unseen", null, words.atTable(table));
  return make(
    "li",
    null,
    make("b", null, words.atTable(table)),
    button([words.sitting.clear, of()], () => clear(table, sittings)),
    button([words.showCode, of()], () => showCode(code)),
    manager && [
      button([words.replaceCode, of()], () => manager.replace(table)),
      button([words.removeTable, of()], () => manager.remove(code)),
    ],
  );
};

/** @param {Code} code */
const showCode = (code) =>
  sheet(words.codeOf(code.table), () => [
    loopbackNote(code.url),
    make("div.code", null, picture(code)),
    button(words.print, () => printCodes([code]), "main"),
    newTabLink(words.openCode, code.url),
  ]);

/** Prints codes to cut out. @param {Code[]} codes */
export function printCodes(codes) {
  const pages = [];
  for (let first = 0; first < codes.length; first += perPage) {
    pages.push(make(
      "section",
      null,
      ...codes.slice(first, first + perPage).map((code) =>
        make(
          "div",
          null,
          make("p", null, restaurant.name),
          make("h1", null, words.atTable(code.table)),
          picture(code),
          // On each code, because they are cut apart.
          isLoopback(code.url)
            ? make("b", null, words.loopbackCode)
            : make("p", null, isLocalNetwork(code.url) ? words.scanInWifi : words.scan),
        )
      ),
    ));
  }
  return printPages(pages, "codes");
}
