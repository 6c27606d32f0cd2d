import { dietMark, thumbnailOf } from "../../shared/dishes.js";
import { button, list, make, write } from "../../shared/dom.js";
import { money } from "../../shared/text.js";
import { words } from "../data/words.js";
import { priceField } from "../parts/price-field.js";
import { showPicture } from "./pictures/frame.js";

/**
 * @import { Dish } from "../../shared/dishes.js"
 * @import { Change } from "../data/dishes.js"
 * @import { Photo } from "./pictures/photos.js"
 */

/**
 * What can be done with a dish in the list.
 *
 * @typedef {object} Actions
 * @property {(dish: Dish, change: Change) => void} change
 * @property {(dish: Dish) => void} [open] Only managers change more than what is sold out.
 * @property {(dish: Dish) => void} [photograph]
 */

let count = 0;

/** A dish in the list: its picture, its prices, and whether it is sold out. */
export class DishRow {
  #name = make("span", { id: `menu-dish-${++count}` });
  #mark = make("span");
  #prices = make("div.prices");
  #state = make("span");
  /** @type {WeakMap<Element, ReturnType<typeof priceField>>} */
  #fields = new WeakMap();
  #switch;
  /** @type {HTMLElement | undefined} */
  #picture;

  /** @param {Dish} dish @param {Actions} actions */
  constructor(dish, actions) {
    this.dish = dish;
    this.actions = actions;
    const { open, photograph } = actions;
    this.#picture = photograph && make("button.dish-picture", {
      type: "button",
      "aria-describedby": this.#name.id,
      onclick: () => photograph(this.dish),
    });
    const name = [this.#mark, this.#name];
    this.#switch = make(
      "button.available",
      {
        type: "button",
        role: "switch",
        onclick: () => actions.change(this.dish, { available: !this.dish.available }),
      },
      this.#state,
    );
    this.element = make(
      "li.dish",
      null,
      this.#picture,
      open ? button(name, () => open(this.dish), "name") : make("div.name", null, ...name),
      this.#prices,
      this.#switch,
    );
  }

  /** @param {Dish} dish @param {string} currency */
  show(dish, currency) {
    this.dish = dish;
    const { name, available, price, sizes = [] } = dish;
    const state = available ? words.available : words.soldOut;
    this.element.classList.toggle("gone", !available);
    write(this.#name, name);
    this.#switch.setAttribute("aria-checked", `${available}`);
    this.#switch.setAttribute("aria-label", `${state}: ${name}`);
    write(this.#state, state);
    const mark = dietMark(dish);
    if (mark.className !== this.#mark.className) {
      this.#mark.replaceWith(mark);
      this.#mark = mark;
    }
    const prices = sizes.length > 0 ? sizes : [{ name: "", price }];
    this.#prices.classList.toggle("one", prices.length === 1);
    this.#prices.classList.toggle("many", prices.length > 2);
    list(
      this.#prices,
      prices,
      (size) => `${name}\n${size.name}`,
      (size) => this.#price(size.name),
      (element, size) => {
        const field = this.#fields.get(element);
        if (field) field.show(size.price, currency);
        else write(element, [size.name, money(size.price, currency)].filter(Boolean).join(" "));
      },
    );
  }

  /** @param {Photo | undefined} photo One that is under way. */
  showPicture(photo) {
    if (!this.#picture) return;
    const { image } = this.dish;
    const state = photo ? (photo.trouble ? "failed" : "sending") : image ? "shown" : "none";
    this.#picture.dataset.state = state;
    this.#picture.setAttribute("aria-label", words.pictureStates[state]);
    showPicture(this.#picture, photo?.preview ?? (image && thumbnailOf(image)));
  }

  /** @param {string} size @returns {HTMLElement} */
  #price(size) {
    if (!this.actions.open) return make("span.fixed");
    const field = priceField(
      this.dish.name,
      size,
      (price) => this.actions.change(this.dish, size ? { sizes: [{ name: size, price }] } : { price }),
    );
    this.#fields.set(field.element, field);
    return field.element;
  }
}
