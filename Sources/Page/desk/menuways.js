/**
 * Ways to a menu: from a file, by hand, and as a file.
 *
 * @module
 */

import { make } from "../shared/dom.js";
import { say, sheet } from "../shared/sheet.js";
import { ask, restaurant } from "./api.js";
import { dishForm, editDish } from "./dishform.js";
import { said } from "./dishes.js";
import { saveFile } from "./savefile.js";
import { takeOver, templateButton } from "./takeover.js";
import { words } from "./words.js";

/** @import { Dishes } from "./dishes.js" */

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
    make("button.main", {
      type: "button",
      onclick: () => {
        close();
        editDish(dishes);
      },
    }, words.addDish),
    make(
      "section",
      null,
      make("h3", null, words.fromFile),
      make("p.hint", null, words.fromFileHint),
      make(
        "div.ways",
        null,
        make("button", {
          type: "button",
          onclick: () =>
            chooseFile((files) => {
              close();
              takeOver(files, dishes);
            }),
        }, words.chooseFile),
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
        make("button", { type: "button", onclick: () => save("xlsx") }, words.excel),
        make("button", { type: "button", onclick: () => save("csv") }, words.csv),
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
    make(
      "button.main",
      { type: "button", onclick: () => chooseFile((files) => takeOver(files, dishes)) },
      words.chooseFile,
    ),
    templateButton(),
  ),
  make("section", null, make("h2", null, words.firstDish), dishForm(dishes, undefined, () => {})),
];
