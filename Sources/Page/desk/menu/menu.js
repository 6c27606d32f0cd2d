import { folded } from "../../shared/dishes.js";
import { button, icon, list, make, searchField, write } from "../../shared/dom.js";
import { reason } from "../../shared/http.js";
import { ofRestaurant, WiderSearch } from "../../shared/search.js";
import { loaded, say } from "../../shared/sheet.js";
import { money } from "../../shared/text.js";
import { may, restaurant } from "../data/api.js";
import { Dishes, said } from "../data/dishes.js";
import { words } from "../data/words.js";
import { dropArea, hasPicture, takeDrops } from "../parts/drop-area.js";
import { DishRow } from "./dish-row.js";
import { showReplaced } from "./import/undo.js";

/**
 * @import { Dish } from "../../shared/dishes.js"
 * @import { Member } from "../data/api.js"
 * @import { Change } from "../data/dishes.js"
 * @import { View } from "../parts/view.js"
 * @import { Photos } from "./pictures/photos.js"
 */

/** In milliseconds, until the menu is asked for again if it could not be read. */
const pause = 5000;

/** @param {Member} member @returns {View} */
export const open = (member) => new MenuView(may(member, "manager"));

/** All dishes, what is sold out, and prices. */
export class MenuView {
  #dishes = new Dishes(() => this.#update());
  /** @type {WeakMap<Element, DishRow>} */
  #rows = new WeakMap();
  /** Loaded with the first picture. @type {Photos | undefined} */
  #photos;
  /** Dishes that were sold out since only those are shown. They stay in their place, so that no tap hits another. */
  #kept = new Set();
  #isOpen = false;
  #sectionCount = 0;
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  #again;
  #search = searchField(words.searchMenu, () => {
    this.#wider.look(this.#search.value);
    this.#update();
  });
  #wider = new WiderSearch(ofRestaurant(restaurant.tenant), () => this.#update());
  #count = make("span.count");
  #soldOut = make("button.toggle", { type: "button", "aria-pressed": "false", onclick: () => this.#toggle() });
  #jumps = make("nav.jumps", { "aria-label": words.sections });
  #bar = make("div.bar", null, make("search.find", null, this.#search), this.#soldOut, this.#jumps);
  #replaced = make("div.replaced", { role: "status", hidden: true });
  #allAgain = button(words.allAvailable, () => this.#makeAvailable(), "again");
  #nothing = make("p.hint", { role: "status" }, words.reading);
  #first = make("div.first", { hidden: true });
  #sections = make("div.sections");
  element = make(
    "div.carte",
    null,
    this.#bar,
    this.#replaced,
    this.#allAgain,
    this.#nothing,
    this.#first,
    this.#sections,
  );

  /** @param {boolean} isManager @param {{ showsAdd?: boolean }} [options] Else *Add a dish* is only behind the dots. */
  constructor(isManager, { showsAdd = false } = {}) {
    this.isManager = isManager;
    this.#soldOut.append(words.soldOut, this.#count);
    this.#allAgain.hidden = true;
    if (!isManager) return;
    if (showsAdd) this.#sections.before(button([icon("plus"), words.addDish], () => this.#edit(), "another"));
    const showWays = async () => (await loaded(import("./actions.js")))?.showWays(this.#dishes);
    this.#jumps.before(
      button([make("span", null, words.changeMenu), icon("dots")], showWays, "more"),
    );
    this.drop = dropArea(this.element, words.dropHere, async (files) => {
      (await loaded(import("./import/import.js")))?.importMenu(files, this.#dishes);
    });
    /** @param {DragEvent} event */
    const findRow = (event) => hasPicture(event) ? /** @type {Element} */ (event.target).closest("li.dish") : undefined;
    takeDrops(this.#sections, findRow, async (file, element) => {
      const row = element && this.#rows.get(element);
      if (row) (await this.#loadPhotos())?.take(row.dish, file);
      else say(words.dropOnDish);
    });
  }

  open() {
    this.#isOpen = true;
    this.drop?.open();
    this.#read();
  }

  close() {
    this.#isOpen = false;
    clearTimeout(this.#again);
    this.drop?.close();
  }

  gap = () => this.#read();

  /** @type {View["event"]} */
  event = ({ type, data }) => {
    if (type === "menu.updated" && !(data.version <= (this.#dishes.menu?.version ?? -1))) this.#read();
  };

  async #read() {
    clearTimeout(this.#again);
    try {
      await this.#dishes.read();
    } catch (error) {
      // What is known stays.
      if (!this.#dishes.menu) write(this.#nothing, reason(error));
      clearTimeout(this.#again);
      if (this.#isOpen) this.#again = setTimeout(() => this.#read(), pause);
    }
  }

  /** @param {Dish} dish @param {Change} change */
  #change = async (dish, change) => {
    const { price, sizes } = dish;
    try {
      await this.#dishes.change(dish.id, change);
    } catch (error) {
      this.#dishes.read().catch(() => {});
      return say(said(error));
    }
    if (change.available !== undefined) return;
    const [size] = change.sizes ?? [];
    const amount = money(size?.price ?? change.price ?? price, this.#dishes.menu?.currency ?? "INR");
    const before = size ? { sizes: sizes?.filter(({ name }) => name === size.name) } : { price };
    say([dish.name, size?.name, amount].filter(Boolean).join(" · "), {
      label: words.undo,
      act: () => this.#dishes.change(dish.id, before).catch((error) => say(said(error))),
    });
  };

  /** @param {Dish} [dish] None for a new one. */
  #edit = async (dish) => (await loaded(import("./dish-form.js")))?.editDish(this.#dishes, dish);

  /** @param {Dish} dish */
  #photograph = async (dish) => (await this.#loadPhotos())?.open(dish);

  async #loadPhotos() {
    const file = await loaded(import("./pictures/photos.js"));
    return this.#photos ??= file && new file.Photos(this.#dishes, (id) => {
      const rows = [...this.#sections.querySelectorAll("li.dish")].map((element) => this.#rows.get(element));
      rows.find((row) => row?.dish.id === id)?.showPicture(this.#photos?.of(id));
    });
  }

  /** @param {Dish[]} some @param {boolean} available */
  async #changeAll(some, available) {
    const answers = await Promise.allSettled(some.map(({ id }) => this.#dishes.change(id, { available })));
    const failed = answers.find(({ status }) => status === "rejected");
    if (failed) say(said(/** @type {PromiseRejectedResult} */ (failed).reason));
    return !failed;
  }

  async #makeAvailable() {
    const some = this.#shown().filter(({ available }) => !available);
    if (!await this.#changeAll(some, true)) return;
    say(words.availableAgain(some.length), { label: words.undo, act: () => this.#changeAll(some, false) });
  }

  #isOnlyGone = () => this.#soldOut.getAttribute("aria-pressed") === "true";

  #toggle() {
    this.#soldOut.setAttribute("aria-pressed", `${!this.#isOnlyGone()}`);
    this.#kept.clear();
    this.#update();
    scrollTo({ top: 0, behavior: "instant" });
  }

  #shown(all = this.#dishes.all) {
    const text = folded(this.#search.value.trim());
    const some = this.#isOnlyGone() ? all.filter(({ id }) => this.#kept.has(id)) : all;
    if (!text) return some;
    return some.filter(({ id, name, section = "" }) =>
      this.#wider.ids.has(id) || folded(`${name} ${section}`).includes(text)
    );
  }

  #update() {
    const { menu, all } = this.#dishes;
    if (!menu) return;
    const gone = all.filter(({ available }) => !available);
    for (const { id } of gone) this.#kept.add(id);
    write(this.#count, gone.length > 0 ? `${gone.length}` : "");
    const shown = this.#shown(all);
    this.#allAgain.hidden = !this.#isOnlyGone() || !shown.some(({ available }) => !available);
    const isEmpty = all.length === 0;
    this.#bar.hidden = isEmpty;
    this.#nothing.hidden = isEmpty ? this.isManager : shown.length > 0;
    const notFound = this.#isOnlyGone() && !this.#search.value.trim() ? words.nothingGone : words.noSuchDish;
    write(this.#nothing, isEmpty ? words.noMenu : notFound);
    this.#showFirst(isEmpty && this.isManager);
    showReplaced(this.#replaced, this.#dishes);
    const isShown = new Set(shown);
    list(
      this.#sections,
      [...Map.groupBy(all, ({ section }) => section ?? "")],
      ([name]) => name,
      ([name]) => this.#section(name),
      (element, [, some]) => this.#fill(element, some, isShown, menu.currency ?? "INR"),
    );
    this.#showJumps([...this.#sections.children].filter(({ hidden }) => !hidden));
  }

  /** Buttons that lead to the sections, if they do not fit on a screen. @param {HTMLElement[]} some */
  #showJumps(some) {
    this.#jumps.hidden = some.length < 5;
    /** @param {HTMLElement} section */
    const jump = (section) =>
      button(section.querySelector("h2")?.textContent, () => section.scrollIntoView({ block: "start" }), "quiet");
    list(
      this.#jumps,
      this.#jumps.hidden ? [] : some,
      (section) => section.getAttribute("aria-labelledby") ?? "",
      jump,
      () => {},
    );
  }

  /** @param {string} name @returns {HTMLElement} */
  #section(name) {
    const id = `menu-section-${++this.#sectionCount}`;
    const onclick = async () => (await loaded(import("./sections/sections.js")))?.editSection(this.#dishes, name);
    const heading = make(
      "div.section-top",
      null,
      make("h2", { id }, name || words.noSection),
      this.isManager && make("button.quiet", { type: "button", "aria-describedby": id, onclick }, words.editSection),
    );
    return make("section", { "aria-labelledby": id }, heading, make("ul"));
  }

  /** @param {HTMLElement} section @param {Dish[]} some @param {Set<Dish>} isShown @param {string} currency */
  #fill(section, some, isShown, currency) {
    const place = /** @type {HTMLElement} */ (section.lastElementChild);
    list(place, some, ({ id }) => id, (dish) => {
      const row = new DishRow(dish, {
        change: this.#change,
        ...(this.isManager && { open: this.#edit, photograph: this.#photograph }),
      });
      this.#rows.set(row.element, row);
      return row.element;
    }, (element, dish) => {
      const row = this.#rows.get(element);
      row?.show(dish, currency);
      row?.showPicture(this.#photos?.of(dish.id));
      element.classList.toggle("sending", this.#dishes.isSending(dish.id));
    });
    // Rows stay while others are searched, with everything that is typed there.
    for (const [index, row] of [...place.children].entries()) {
      /** @type {HTMLElement} */ (row).hidden = !isShown.has(some[index]);
    }
    section.hidden = !some.some((dish) => isShown.has(dish));
  }

  /** How to get a menu. @param {boolean} isWanted */
  async #showFirst(isWanted) {
    this.#first.hidden = !isWanted;
    if (!isWanted) return this.#first.replaceChildren();
    if (this.#first.childElementCount > 0) return;
    const place = make("div");
    this.#first.append(place);
    const file = await loaded(import("./actions.js"));
    if (file && place.isConnected) place.replaceWith(...file.firstSteps(this.#dishes));
  }
}
