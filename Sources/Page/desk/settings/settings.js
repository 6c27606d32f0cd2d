import { make } from "../../shared/dom.js";
import { loaded } from "../../shared/sheet.js";
import { words } from "../data/words.js";
import { choice } from "../parts/choice.js";
import { restaurantForm } from "./restaurant.js";

/**
 * @import { Member } from "../data/api.js"
 * @import { View } from "../parts/view.js"
 */

/**
 * A part of the settings. Each is loaded when it is first opened.
 *
 * @typedef {object} Part
 * @property {HTMLElement} element
 * @property {() => void} load
 * @property {() => Promise<boolean>} [mayLeave]
 */

/**
 * The restaurant's settings, which orders it takes, how it is paid, its voice agent, and its staff.
 *
 * @param {Member} member
 * @returns {View}
 */
export function open(member) {
  /** @type {Record<string, () => Promise<Part | undefined>>} */
  const create = {
    service: async () => (await loaded(import("./service.js")))?.serviceForm(member),
    payments: async () => (await loaded(import("./payments.js")))?.paymentsForm(),
    voice: async () => (await loaded(import("./voice.js")))?.voiceForm(),
    staff: async () => {
      const file = await loaded(import("./staff.js"));
      return file && new file.Staff(member);
    },
  };
  /** @type {Part} */
  let shown = restaurantForm(member);
  /** @type {Map<string, Part>} */
  const parts = new Map([["restaurant", shown]]);
  const mayLeave = async () => await shown.mayLeave?.() ?? true;
  const names = {
    restaurant: words.restaurant,
    service: words.serviceSettings.title,
    payments: words.payments,
    voice: words.voiceSettings.title,
    staff: words.staff,
  };
  const element = make(
    "div.settings",
    null,
    choice(words.settings, names, "restaurant", async (name) => {
      const part = parts.get(name) ?? await create[name]();
      if (!part || part !== shown && !await mayLeave()) return false;
      parts.set(name, part);
      shown.element.replaceWith(part.element);
      shown = part;
      part.load();
    }),
    shown.element,
  );
  return { element, open: () => shown.load(), mayLeave };
}
