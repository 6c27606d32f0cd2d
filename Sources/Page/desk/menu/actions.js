/**
 * Ways to a menu: from a file, by hand, and as a file.
 *
 * @module
 */

import { button, make } from "../../shared/dom.js";
import { say, sheet } from "../../shared/sheet.js";
import { ask, restaurant } from "../data/api.js";
import { said } from "../data/dishes.js";
import { words } from "../data/words.js";
import { saveFile } from "../parts/save-file.js";
import { dishForm, editDish } from "./dish-form.js";
import { importMenu, templateButton } from "./import/import.js";
import { editSections } from "./sections/sections.js";

/** @import { Dishes } from "../data/dishes.js" */

/** Lets people choose a file. @param {(files: File[]) => void} take */
export function chooseFile(take) {
  const input = make("input", {
    type: "file",
    accept: ".csv,.xlsx,.txt,.tsv,text/csv,application/vnd.openxmlformats-officedocument.spreadsheetml.sheet",
    onchange: () => take([...input.files]),
  });
  input.click();
}

/** @param {"xlsx" | "csv"} format */
async function save(format) {
  try {
    saveFile(await ask(`/menu/export?format=${format}`), `${restaurant.tenant}-menu.${format}`);
  } catch (error) {
    say(said(error));
  }
}

/** What managers do now and then. @param {Dishes} dishes */
export const showWays = (dishes) =>
  sheet(words.changeMenu, (close) => [
    button(words.addDish, () => {
      close();
      editDish(dishes);
    }, "main"),
    button(words.sectionsAndOrder, () => {
      close();
      editSections(dishes);
    }),
    make(
      "section",
      null,
      make("h3", null, words.fromFile),
      make("p.hint", null, words.fromFileHint),
      make(
        "div.ways",
        null,
        button(words.chooseFile, () =>
          chooseFile((files) => {
            close();
            importMenu(files, dishes);
          })),
        templateButton(),
      ),
    ),
    make(
      "section",
      null,
      make("h3", null, words.asFile),
      make("p.hint", null, words.asFileHint),
      make(
        "div.ways",
        null,
        button(words.excel, () => save("xlsx")),
        button(words.csv, () => save("csv")),
      ),
    ),
  ]);

/** What a restaurant without a menu sees. @param {Dishes} dishes @returns {HTMLElement[]} */
export const firstSteps = (dishes) => [
  make(
    "section",
    null,
    make("h2", null, words.firstFile),
    make("p", null, words.firstFileHint),
    button(words.chooseFile, () => chooseFile((files) => importMenu(files, dishes)), "main"),
    templateButton(),
  ),
  make("section", null, make("h2", null, words.firstDish), dishForm(dishes, undefined, () => {})),
];
