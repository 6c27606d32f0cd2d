import { allergenLine, countOf, dietMark, dishStepper, folded, hasChoices, thumbnail } from "../shared/dishes.js";
import { icon, make, pending, searchField } from "../shared/dom.js";
import { money, words } from "../shared/text.js";

/**
 * @import { Item } from "../client/stonepot.d.ts"
 * @import { Dish } from "../shared/dishes.js"
 * @import { Shop } from "../shared/restaurant.js"
 */

/** The file of the dishes' sheets; undefined if it cannot be loaded. */
const sheets = async () => (await pending(import("../shared/sheet.js"))).loaded(import("../shared/choose-dish.js"));

/** The menu: sections, search, and the reader's items. */
export class OrderMenu extends HTMLElement {
  /** @type {Shop | undefined} */
  #shop;
  /** @type {Map<string, Item[]>} The reader's items by dish. */
  #mine = new Map();
  /** @type {Map<string, { row: HTMLElement, dish: Dish }>} */
  #rows = new Map();
  /** The row of the field. Other ways to order append a button. */
  ways = make("search.find");
  /** @type {HTMLInputElement} */
  field = searchField(words.search, () => this.#look({ text: folded(this.field.value.trim()) }));
  #filter = { text: "", isVeg: false, ids: new Set() };
  #sections = make("div.sections");
  #tabs = make("nav", { "aria-label": words.all });
  #nothing = make("p.nothing", { hidden: true }, words.nothingFound);
  #near = new IntersectionObserver(
    (seen) => seen.forEach(({ target, isIntersecting }) => isIntersecting && this.#fill(target)),
    {
      rootMargin: "600px",
    },
  );
  /** @type {Map<Element, Dish[]>} Sections whose dishes are not created yet. */
  #empty = new Map();

  /** @param {Shop} shop */
  open(shop) {
    this.#shop = shop;
    const veg = make(
      "button.toggle",
      {
        type: "button",
        "aria-pressed": "false",
        onclick: () => {
          const isVeg = veg.getAttribute("aria-pressed") !== "true";
          veg.setAttribute("aria-pressed", `${isVeg}`);
          this.#look({ isVeg });
        },
      },
      dietMark({ type: "veg" }),
      words.onlyVeg,
    );
    this.ways.prepend(this.field);
    this.append(this.ways, make("div.tabs", null, veg, this.#tabs), this.#nothing, this.#sections);
    this.#draw();
  }

  /**
   * Uses another cart from now on.
   *
   * @param {Shop} shop
   */
  serve(shop) {
    this.#shop = shop;
    this.update();
  }

  /** Updates the steppers of dishes whose quantity has changed. */
  update() {
    const mine = Map.groupBy(/** @type {Shop} */ (this.#shop).mine, ({ dishName }) => dishName);
    const before = this.#mine;
    this.#mine = mine;
    for (const name of new Set([...before.keys(), ...mine.keys()])) {
      const shown = this.#rows.get(name);
      if (shown && countOf(before.get(name)) !== countOf(mine.get(name))) this.#step(shown.row, shown.dish);
    }
  }

  /**
   * Shows a new version of the menu. Only rows of changed dishes are replaced, so readers keep their place.
   *
   * @param {Dish[]} before
   */
  renew(before) {
    const { dishes } = /** @type {Shop} */ (this.#shop).restaurant.menu;
    /** @param {Dish} dish */
    const place = ({ name, section, type }) => `${section}\n${name}\n${type}`;
    if (dishes.map(place).join("\n") !== before.map(place).join("\n")) return this.#draw();
    const now = new Map(dishes.map((dish) => [dish.name, dish]));
    for (const [section, some] of this.#empty) {
      this.#empty.set(section, some.map((dish) => now.get(dish.name) ?? dish));
    }
    for (const [index, dish] of dishes.entries()) {
      const shown = this.#rows.get(dish.name);
      if (shown && JSON.stringify(dish) !== JSON.stringify(before[index])) shown.row.replaceWith(this.#row(dish));
    }
  }

  /** Adds dishes to those that the search finds. @param {Set<string>} ids */
  alsoShow(ids) {
    this.#look({ ids });
  }

  /** @param {Dish} dish */
  hasText = (dish) =>
    folded(`${dish.name} ${dish.description ?? ""} ${dish.section ?? ""}`).includes(this.#filter.text);

  /** @param {object} change */
  #look(change) {
    Object.assign(this.#filter, change);
    this.#draw();
  }

  #draw() {
    const { text, isVeg, ids } = this.#filter;
    const dishes = /** @type {Shop} */ (this.#shop).restaurant.menu.dishes.filter((dish) =>
      (!isVeg || dish.type === "veg") &&
      (!text || ids.has(dish.id) || this.hasText(dish))
    );
    const sections = Map.groupBy(dishes, ({ section }) => section ?? "");
    this.#near.disconnect();
    this.#empty.clear();
    this.#rows.clear();
    this.#sections.replaceChildren(...[...sections].map(([name, dishes], index) => {
      const id = `section-${index}`;
      const section = make(
        "section",
        { id, "aria-labelledby": `${id}-name` },
        make("h2", { id: `${id}-name` }, name || words.all),
        make("ul"),
      );
      section.style.setProperty("--dishes", `${dishes.length}`);
      this.#empty.set(section, dishes);
      this.#near.observe(section);
      return section;
    }));
    this.#tabs.hidden = sections.size < 2;
    this.#tabs.replaceChildren(
      ...[...sections.keys()].map((name, index) =>
        make("a", {
          href: `#section-${index}`,
          /** @param {MouseEvent} event */
          onclick: (event) => {
            // Going back should leave the page, not a section.
            event.preventDefault();
            this.#show(index);
          },
        }, name || words.all)
      ),
    );
    this.#nothing.hidden = dishes.length > 0;
    // The first screen is created at once. A dish covers at least this many pixels.
    const fitting = innerWidth * innerHeight / 30_000;
    for (const [index, section] of [...this.#sections.children].entries()) {
      if (index < 2 || this.#rows.size < fitting) this.#fill(section);
    }
  }

  /**
   * Scrolls to a section. Sections on the way are created first, so that their height is correct.
   *
   * @param {number} index
   */
  #show(index) {
    const section = this.#sections.children[index];
    let frames = 20;
    const go = () => {
      section.scrollIntoView({ behavior: "instant" });
      if (--frames > 0) requestAnimationFrame(go);
    };
    this.#fill(section);
    go();
  }

  /** @param {Element} section */
  #fill(section) {
    const dishes = this.#empty.get(section);
    if (!dishes) return;
    this.#empty.delete(section);
    this.#near.unobserve(section);
    section.querySelector("ul")?.append(...dishes.map((dish) => this.#row(dish)));
    section.classList.add("full");
  }

  /** @param {Dish} dish */
  #row(dish) {
    const { currency } = /** @type {Shop} */ (this.#shop);
    const least = Math.min(dish.price, ...(dish.sizes ?? []).map(({ price }) => price));
    const cost = money(least, currency);
    const picture = thumbnail(dish);
    const onclick = async () => {
      // Styles hide the buttons wherever nothing can be added.
      const mayAdd = row.querySelector(".stepper button")?.offsetParent;
      const file = await sheets();
      await (mayAdd ? file?.chooseDish(/** @type {Shop} */ (this.#shop), dish) : file?.showDish(dish));
    };
    const row = make(
      "li.dish",
      null,
      make(
        "div.text",
        picture || dish.description ? { onclick } : null,
        make(
          "h3",
          null,
          dietMark(dish),
          make(
            "span",
            null,
            dish.name,
            dish.spicy && make("span.spicy", { role: "img", "aria-label": words.spicy }, icon("chilli")),
          ),
        ),
        make("p.price", null, dish.sizes?.length ? words.from(cost) : cost),
        dish.description && make("p.description", null, dish.description),
        allergenLine(dish),
      ),
      make(
        "div.side",
        null,
        picture &&
          make("button.picture", { type: "button", "aria-label": words.showDish(dish.name), onclick }, picture),
        make("div.stepper"),
      ),
    );
    row.classList.toggle("gone", !dish.available);
    this.#rows.set(dish.name, { row, dish });
    this.#step(row, dish);
    return row;
  }

  /**
   * @param {HTMLElement} row
   * @param {Dish} dish
   */
  #step(row, dish) {
    const { name } = dish;
    const shop = /** @type {Shop} */ (this.#shop);
    const place = /** @type {HTMLElement} */ (row.querySelector(".stepper"));
    // Keep the focus on the same button, or on the last one if it is gone.
    const before = [...place.querySelectorAll("button")];
    const had = before.findIndex((button) => button === document.activeElement);
    const mine = this.#mine.get(name) ?? [];
    if (!dish.available) {
      place.replaceChildren(make("span.sold", null, words.soldOut));
      return;
    }
    // Read the present quantity, because fast taps are ahead of the display.
    const newest = () => /** @type {Shop} */ (this.#shop).mine.findLast(({ dishName }) => dishName === name);
    const more = async () => {
      const last = newest();
      if (hasChoices(dish)) return (await sheets())?.chooseDish(shop, dish);
      if (last) shop.setQuantity(last, last.quantity + 1);
      else shop.add(dish, { quantity: 1, options: [] });
    };
    if (mine.length === 0) {
      place.replaceChildren(
        make(
          "button.add",
          { type: "button", "aria-label": words.addDish(name), onclick: more },
          words.add,
          hasChoices(dish) && icon("more"),
        ),
      );
    } else {
      const turn = (/** @type {1 | -1} */ step) => {
        const last = newest();
        if (step > 0) more();
        else if (last) shop.setQuantity(last, last.quantity - 1);
      };
      place.replaceChildren(...dishStepper(name, turn, countOf(mine)).children);
    }
    if (had < 0) return;
    const buttons = place.querySelectorAll("button");
    buttons[buttons.length === before.length ? had : buttons.length - 1]?.focus();
  }
}

customElements.define("order-menu", OrderMenu);
