import { make, stepper } from "./dom.js";
import { names, words } from "./text.js";

/** @import { Item } from "../client/stonepot.d.ts" */

/**
 * @import * as API from "../client/api.d.ts"
 * @typedef {API.MenuOption & { group?: string }} Option `group` is set once it is chosen.
 * @typedef {API.Dish} Dish
 * @typedef {API.OptionGroup} OptionGroup
 */

/**
 * A dish's choices.
 *
 * @typedef {object} Choice
 * @property {number} quantity
 * @property {string} [size]
 * @property {Option[]} options
 * @property {string} [note]
 * @property {Restored} [restored]
 */

/**
 * Of a line that comes back after a cancellation, or moves from another cart.
 *
 * @typedef {object} Restored
 * @property {string} id Its `copiedId`. A cart takes each id once, however many people restore the line.
 * @property {string} [allergy] The marked note of its eater, if that is not the reader.
 */

/** @typedef {Pick<Dish, "type" | "diet" | "unmarked">} Marked */

/** What a dish is, as a name in `words`. @param {Marked} dish */
export const kindOf = ({ type, diet, unmarked }) => unmarked ? "unmarked" : diet ?? (type === "veg" ? "veg" : "nonVeg");

/** The Indian mark for vegetarian and other food: a dot in a square. Its place is empty if nobody has said which it is. */
export function dietMark(/** @type {Marked} */ dish) {
  const kind = kindOf(dish);
  return kind === "unmarked"
    ? make("span.no-diet")
    : make(`span.diet.${kind}`, { role: "img", "aria-label": words[kind] });
}

/** Nothing is shown without any, because that does not say that there are none. @param {Dish} dish */
export const allergenLine = ({ allergens }) =>
  allergens && make("p.allergens", null, `${words.allergens}: ${allergens.join(", ")}`);

/** Pictures that could not be loaded. Each search draws the rows anew, and they must not jump each time. */
const failed = new Set();
addEventListener("online", () => failed.clear());

/** Only the server's own pictures have a thumbnail. @param {string} image */
export const thumbnailOf = (image) => image.startsWith("/pictures/") ? `${image}?size=small` : image;

/**
 * A picture of a dish, if there is one. If it cannot be loaded, it removes itself, and its `.picture` with it.
 *
 * @param {string | undefined} src
 * @returns {HTMLImageElement | undefined}
 */
export function pictureAt(src) {
  if (!src || failed.has(src)) return;
  const onerror = () => {
    failed.add(src);
    (picture.closest(".picture") ?? picture).remove();
  };
  // Firefox and Safari load at once unless `loading` is set before `src`.
  const picture = make("img", { loading: "lazy", decoding: "async", alt: "", onerror, src });
  return picture;
}

/** @param {Dish} dish */
export const thumbnail = ({ image }) => pictureAt(image && thumbnailOf(image));

/** @param {Dish} dish */
export const hasChoices = ({ sizes, options, optionGroups }) =>
  Boolean(sizes?.length || options?.length || optionGroups?.length);

/**
 * @param {Dish} dish
 * @param {Pick<Choice, "size" | "options">} choice
 */
export function price(dish, { size, options }) {
  const base = dish.sizes?.find(({ name }) => name === size)?.price ?? dish.price;
  const units = [base, ...options.map(({ price }) => price)].reduce((sum, price) => sum + Math.round(price * 1000), 0);
  return units / 1000;
}

/**
 * A dish with its choices, as a room takes it.
 *
 * @param {Dish} dish
 * @param {Choice} choice
 */
export function itemOf(dish, choice) {
  const { quantity, size, options, note, restored } = choice;
  return {
    dishName: dish.name,
    dishType: dish.type,
    quantity,
    price: price(dish, choice),
    customization: [note, restored?.allergy].filter(Boolean).join("\n") || undefined,
    ...restored && { id: restored.id },
    ...(hasChoices(dish) ? { size, options: options.map(({ group, name }) => group ? { group, name } : name) } : {}),
  };
}

/**
 * The id of a line that is copied from another room. The ids that a room creates are only unique in that room.
 *
 * @param {string} room
 * @param {string} id
 */
export const copiedId = (room, id) => `${room}:${id}`.slice(-120);

/** The dish of this name, if it can be ordered. @param {{ dishes: Dish[] }} menu @param {string} wanted */
export const availableDish = ({ dishes }, wanted) => dishes.find(({ name, available }) => available && name === wanted);

/** Each dish once, in a sentence. @param {readonly { dishName: string }[]} items */
export const dishNames = (items) => names([...new Set(items.map(({ dishName }) => dishName))]);

/** The total quantity. @param {Item[]} [items] */
export const countOf = (items = []) => items.reduce((sum, { quantity }) => sum + quantity, 0);

/**
 * Adds one of a dish, or removes one.
 *
 * @param {string} dish
 * @param {(step: 1 | -1) => void} turn
 * @param {number} [quantity]
 */
export const dishStepper = (dish, turn, quantity) =>
  stepper({ fewer: `${words.fewer}: ${dish}`, more: `${words.more}: ${dish}` }, turn, quantity);

/** Without accents, for searching. */
export const folded = (/** @type {string} */ text) => text.normalize("NFKD").replace(/\p{M}/gu, "").toLocaleLowerCase();
