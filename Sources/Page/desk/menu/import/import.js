/**
 * Takes over a menu from a file.
 *
 * @module
 */

import { button, make } from "../../../shared/dom.js";
import { Refused } from "../../../shared/http.js";
import { say, sheet } from "../../../shared/sheet.js";
import { ask } from "../../data/api.js";
import { said } from "../../data/dishes.js";
import { words } from "../../data/words.js";
import { saveFile } from "../../parts/save-file.js";
import { longestQuery, noChoices, queryOf } from "./choices.js";
import { currencyChoice, dishList, marksQuestion, sizeChoices, warningLists } from "./dishes.js";
import { comparison, fold } from "./preview.js";
import { fileTable, sheetChoice } from "./table.js";

/**
 * @import { Dishes, Menu } from "../../data/dishes.js"
 * @import { Choices, Choose } from "./choices.js"
 * @import { Understood } from "./preview.js"
 */

/** The server takes at most this many bytes. */
const most = 8 << 20;

/** Saves a table to fill in. */
export const templateButton = () =>
  button(words.template, () =>
    ask("/menu/template?format=xlsx").then(
      (file) => saveFile(file, "menu-template.xlsx"),
      (error) => say(said(error)),
    ));

/**
 * Shows what a file would change, lets the owner correct how it is read, and changes it after a confirmation.
 *
 * @param {File[]} files
 * @param {Dishes} dishes
 */
export async function importMenu(files, dishes) {
  const [file] = files;
  if (!file) return;
  if (files.length > 1) return say(words.oneFile);
  if (file.size > most) return say(words.fileTooLarge);
  /** @type {Blob} */
  let content;
  try {
    // What is confirmed is what was shown, even if the file changes meanwhile.
    content = new Blob([await file.arrayBuffer()]);
  } catch {
    return say(words.cannotReadFile);
  }
  if (content.size === 0) return say(words.emptyFile);
  await sheet(file.name, (close) => [new TakeOver(file.name, content, dishes, close).element]);
}

class TakeOver {
  element = make("div.takeover", {
    oninput: (/** @type {Event} */ { target }) => this.#edited = target,
    onchange: () => this.#edited = null,
  });
  /** The field in which somebody is typing. @type {EventTarget | null} */
  #edited = null;
  #choices = noChoices();
  /** What is on the screen. @type {{ understood: Understood, before: Menu, choices: Choices } | undefined} */
  #shown;
  #isLooking = false;
  /** The menu that may have been replaced, because the connection was lost meanwhile. @type {Menu | undefined} */
  #unsure;

  /**
   * @param {string} name
   * @param {Blob} content
   * @param {Dishes} dishes
   * @param {() => void} close
   */
  constructor(name, content, dishes, close) {
    this.name = name;
    this.content = content;
    this.dishes = dishes;
    this.close = close;
    this.#look();
  }

  /** @type {Choose} */
  #choose = (change) => {
    this.#choices = structuredClone(this.#choices);
    change(this.#choices);
    this.#look();
  };

  /** Asks what the file has. Choices that are made meanwhile wait for the answer. @param {string} [note] */
  async #look(note) {
    if (this.#isLooking) return;
    this.#isLooking = true;
    if (!this.#shown) this.element.replaceChildren(make("p.hint", { role: "status" }, words.reading));
    this.element.setAttribute("aria-busy", "true");
    // Only what has been shown can be confirmed.
    this.element.querySelector(".end .main")?.setAttribute("disabled", "");
    try {
      await this.#compare(note);
    } catch (error) {
      if (this.#shown) {
        this.#choices = this.#shown.choices;
        this.#show(this.#shown.understood, this.#shown.before);
        say(said(error));
      } else {
        this.#refuse(error instanceof Refused || !this.#unsure ? said(error) : words.noAnswer, error);
      }
    } finally {
      this.#isLooking = false;
      this.element.removeAttribute("aria-busy");
    }
  }

  /** Waits while somebody has typed into a field and not left it, because showing the answer would replace the field. */
  #typed() {
    const field = document.activeElement;
    const isEdited = field instanceof HTMLInputElement && field === this.#edited && this.element.contains(field);
    if (!isEdited) return undefined;
    return new Promise((resolve) => {
      for (const type of ["change", "blur"]) field.addEventListener(type, resolve, { once: true });
    });
  }

  /** Shows the file beside the menu with which it was compared. @param {string} [note] */
  async #compare(note) {
    for (let tries = 3; tries > 0;) {
      const choices = this.#choices;
      if (queryOf(choices).length > longestQuery) throw new Refused({ title: words.tooManyChoices });
      /** @type {Understood} */
      const understood = await ask(`/menu/import?apply=false${queryOf(choices)}`, { body: this.content });
      if (this.dishes.menu?.version !== (understood.version ?? 0)) await this.dishes.read();
      await this.#typed();
      if (choices !== this.#choices) continue;
      const { menu } = this.dishes;
      if (menu?.version === (understood.version ?? 0)) return this.#show(understood, menu, note);
      tries--;
    }
    this.#refuse(words.menuKeepsChanging);
  }

  /** @param {Understood} understood @param {Menu} before @param {string} [note] */
  #show(understood, before, note) {
    const { added, changed, removed, dishes, leftOut, warnings } = understood;
    const isSame = added.length + changed.length + removed.length === 0;
    const { menu } = this.dishes;
    if (isSame && menu && this.#unsure && menu.version > this.#unsure.version) return this.#finish(this.#unsure, menu);
    const canApply = dishes.length > 0 && !isSame;
    const [choices, choose] = [this.#choices, this.#choose];
    this.#shown = { understood, before, choices };
    const alert = note && make("p.warning", { role: "alert" }, note);
    renew(this.element, [
      alert,
      make("p.sum", null, dishes.length > 0 ? words.dishesInFile(dishes.length) : words.noDishInFile),
      dishes.length === 0 && make("p", null, words.chooseColumns),
      dishes.length > 0 && leftOut.length > 0 && make("p", null, words.rowsLeftOut(leftOut.length)),
      sheetChoice(understood, choose),
      fold("table", words.firstRows, undefined, true, ...fileTable(understood, choose)),
      dishes.length === 0 && templateButton(),
      ...sizeChoices(understood, choices, choose),
      ...warningLists(understood, choose),
      ...comparison(understood, before.dishes),
      dishList(understood, choices, choose),
      make(
        "div.end",
        null,
        canApply && marksQuestion(understood, this.element),
        // Beside the button that waits for it.
        currencyChoice(understood, choices, choose),
        button(canApply ? words.leaveIt : words.close, this.close),
        canApply && make(
          "button.main",
          {
            type: "button",
            /** @param {MouseEvent} event */
            onclick: ({ currentTarget }) => {
              if (!warnings.some(({ code }) => code === "currency")) {
                return this.#apply(before, /** @type {HTMLButtonElement} */ (currentTarget));
              }
              const box = /** @type {HTMLInputElement} */ (this.element.querySelector('[data-key="currency"]'));
              box.setCustomValidity(words.settleCurrency);
              box.reportValidity();
            },
          },
          before.dishes.length > 0 ? words.replaceMenu : words.useMenu,
        ),
      ),
    ]);
    if (alert) alert.scrollIntoView({ block: "center" });
  }

  /** @param {string} text @param {unknown} [error] */
  #refuse(text, error) {
    this.#shown = undefined;
    this.element.replaceChildren(
      make("p.warning", { role: "alert" }, text),
      make("p.hint", { hidden: this.#unsure !== undefined }, words.menuUnchanged),
      make(
        "div.ways",
        null,
        // The same file is refused for the same reason.
        error instanceof Refused && error.code !== "overloaded"
          ? templateButton()
          : button(words.tryAgain, () => this.#look()),
        button(words.close, this.close),
      ),
    );
  }

  /** @param {Menu} before @param {HTMLButtonElement} button */
  async #apply(before, button) {
    button.disabled = true;
    try {
      /** @type {Understood & Menu} */
      const { version, currency, dishes } = await ask(`/menu/import?apply=true${queryOf(this.#choices)}`, {
        body: this.content,
        version: before.version,
      });
      this.#finish(before, { version, currency, dishes });
    } catch (error) {
      if (!(error instanceof Refused) || error.code === "outcome_unknown") {
        this.#unsure = before;
        return this.#refuse(words.noAnswer);
      }
      if (error.code === "version_mismatch") return this.#look(words.menuHasChanged);
      button.disabled = false;
      say(said(error));
    }
  }

  /** @param {Menu} before @param {Menu} menu */
  #finish(before, menu) {
    const { dishes } = menu;
    this.close();
    this.dishes.keep(before.dishes.length > 0 ? { file: this.name, before: before.dishes, after: dishes } : undefined);
    this.dishes.take(menu);
    say(words.menuTaken(dishes.length));
  }
}

/**
 * Replaces an element's content, and keeps what somebody has opened and scrolled to, and where they are. Elements with the
 * same `data-key` are the same to them.
 *
 * @param {HTMLElement} element
 * @param {unknown[]} children
 */
function renew(element, children) {
  const keyed = () =>
    new Map(
      [.../** @type {NodeListOf<HTMLDetailsElement>} */ (element.querySelectorAll("[data-key]"))]
        .map((one) => [one.dataset.key, one]),
    );
  const before = [...keyed()].map(([key, one]) => ({
    key,
    open: one.open,
    left: one.matches("[role=region]") ? one.scrollLeft : 0,
    top: one === document.activeElement ? one.getBoundingClientRect().top : undefined,
  }));
  const dialog = element.closest("dialog");
  const scrolled = dialog?.scrollTop ?? 0;
  element.replaceChildren(...children.filter((child) => child instanceof Node));
  const after = keyed();
  for (const { key, open, left } of before) {
    const one = after.get(key);
    if (one && open !== undefined) one.open = open;
    if (one && left) one.scrollLeft = left;
  }
  dialog?.scrollTo({ top: scrolled });
  const focused = before.find(({ top }) => top !== undefined);
  const successor = focused && after.get(focused.key);
  if (!successor) return;
  successor.focus({ preventScroll: true });
  dialog?.scrollBy({ top: successor.getBoundingClientRect().top - (focused.top ?? 0) });
}
