/**
 * The first rows of a menu's file, with a choice above each column.
 *
 * @module
 */

import { make } from "../../../shared/dom.js";
import { words } from "../../data/words.js";

/**
 * @import { Choose } from "./choices.js"
 * @import { Column, Understood } from "./preview.js"
 */

/** The others are only offered for columns that have them. */
const roles = [
  "name",
  "price",
  "size",
  "section",
  "description",
  "type",
  "veg",
  "available",
  "sold-out",
  "aliases",
  "allergens",
  "ignore",
];
/** What a column of yes and no can mean. */
const rolesOfYes = /** @type {const} */ (["veg", "available", "sold-out", "spicy", "allergens", "ignore"]);
/** A dish has one of each. */
const single = ["name", "size", "description"];

/**
 * The sheets of a workbook, of which those that are read are ticked.
 *
 * @param {Understood} understood
 * @param {Choose} choose
 */
export function sheetChoice({ sheets, otherSheets }, choose) {
  const names = [...sheets, ...otherSheets.map(({ name }) => name)].sort((one, other) => one.localeCompare(other));
  /** @param {string} name */
  const box = (name) => {
    const isRead = sheets.includes(name);
    return make("input", {
      type: "checkbox",
      "data-key": `sheet ${name}`,
      checked: isRead,
      disabled: isRead && sheets.length === 1,
      onchange: () =>
        choose((choices) => {
          choices.sheets = isRead ? sheets.filter((other) => other !== name) : [...sheets, name];
          // They were chosen for a sheet that may no longer be the one that is shown.
          Object.assign(choices, { headings: undefined, columns: [] });
        }),
    });
  };
  return names.length > 1 && make(
    "fieldset.sheets",
    null,
    make("legend", null, words.sheetsToRead),
    ...names.map((name) => make("label.tick", null, box(name), name)),
  );
}

/**
 * Changes what a column means. The others are sent too, so that they stay as they are shown, except those that the server
 * asks about: that would answer its question.
 *
 * @param {Understood} understood
 * @param {Choose} choose
 * @returns {(column: Column, change: Partial<Column>) => void}
 */
const columnSetter = ({ table, warnings }, choose) => (column, change) =>
  choose((choices) => {
    const all = table.columns.flatMap((shown) => {
      const isAsked = shown.letter !== column.letter && warnings.some((warning) => warning.column === shown.letter);
      return choices.columns.find(({ letter }) => letter === shown.letter) ?? (isAsked ? [] : shown);
    });
    const same = all.filter(({ role }) => role === change.role && single.includes(role));
    choices.columns = all.map((one) =>
      one.letter === column.letter
        ? { ...one, ...change }
        : same.length === 1 && one === same[0]
        ? { ...one, role: "ignore" }
        : one
    );
  });

/**
 * Asks what a column of yes and no means.
 *
 * @param {string} letter
 * @param {Understood} understood
 * @param {Choose} choose
 */
export function columnQuestion(letter, understood, choose) {
  const { headings, columns, rows } = understood.table;
  const place = columns.findIndex((column) => column.letter === letter);
  const heading = rows.find(({ row }) => row === headings)?.cells[place];
  const question = words.askColumn(words.column(letter) + (heading ? ` (${heading})` : ""));
  const select = make(
    "select",
    {
      "aria-label": question,
      "data-key": `question ${letter}`,
      onchange: () => columnSetter(understood, choose)(columns[place], { role: select.value }),
    },
    make("option", { value: "", selected: true, disabled: true }, words.chooseMeaning),
    ...rolesOfYes.map((value) => make("option", { value }, words.columnRoles[value])),
  );
  return make("li", null, make("span", null, question), select);
}

/**
 * @param {Understood} understood
 * @param {Choose} choose
 */
export function fileTable(understood, choose) {
  const { headings, columns, rows } = understood.table;
  const set = columnSetter(understood, choose);
  const hasSizes =
    columns.filter(({ role }) => role === "price").length > columns.filter(({ role }) => role === "name").length &&
    columns.some(({ role }) => role === "name");
  const below = rows.filter(({ row }) => row > headings);
  return [
    make(
      "div.cells",
      { tabIndex: 0, role: "region", "aria-label": words.firstRows, "data-key": "cells" },
      make(
        "table",
        null,
        make(
          "thead",
          null,
          make("tr", null, make("td"), ...columns.map((column) => columnChoice(column, hasSizes, set))),
        ),
        make(
          "tbody",
          null,
          ...rows.map(({ row, cells }) =>
            make(
              row === headings ? "tr.headings" : "tr",
              null,
              make("th", { scope: "row" }, row),
              ...cells.map((text, place) => {
                const { role, example } = columns[place];
                // A column may begin further down.
                const isLate = row === below.at(-1)?.row && example && below.every(({ cells }) => !cells[place]);
                return make(
                  role === "ignore" || row < headings ? "td.unused" : "td",
                  null,
                  isLate ? `… ${example}` : text,
                );
              }),
            )
          ),
        ),
      ),
    ),
    headingChoice(headings, rows.map(({ row }) => row), choose),
  ];
}

/**
 * @param {Column} column
 * @param {boolean} hasSizes
 * @param {(column: Column, change: Partial<Column>) => void} set
 */
function columnChoice(column, hasSizes, set) {
  const { letter, role, size } = column;
  const select = make(
    "select",
    {
      "aria-label": words.column(letter),
      "data-key": `column ${letter}`,
      onchange: () => set(column, { role: select.value }),
    },
    ...[...new Set([...roles, role])].map((value) =>
      make("option", { value, selected: value === role }, words.columnRoles[/** @type {"name"} */ (value)])
    ),
  );
  const input = make("input", {
    value: size ?? "",
    maxLength: 120,
    placeholder: words.size,
    "aria-label": `${words.size} · ${words.column(letter)}`,
    "data-key": `size ${letter}`,
    onchange: () => set(column, { size: input.value.trim() }),
  });
  return make("td", null, select, hasSizes && role === "price" && input);
}

/** @param {number} headings @param {number[]} rows @param {Choose} choose */
function headingChoice(headings, rows, choose) {
  const select = make(
    "select",
    {
      "data-key": "headings",
      onchange: () => choose((choices) => Object.assign(choices, { headings: Number(select.value), columns: [] })),
    },
    ...[0, ...rows].map((value) =>
      make("option", { value, selected: value === headings }, value ? words.rowNumber(value) : words.noHeadings)
    ),
  );
  return make("label", null, make("span", null, words.headings), select);
}
