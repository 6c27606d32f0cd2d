import { searchMenu } from "../client/dictation.js";
import { call } from "./http.js";

/** @import { Send } from "../client/requests.js" */

/** Sends requests that need no token, so also those of visitors and of the kitchen. @param {string} tenant @returns {Send} */
export const ofRestaurant = (tenant) => (path, { body } = {}) =>
  call(`/v1/restaurants/${encodeURIComponent(tenant)}${path}`, body ?? null);

/** After the last key, in milliseconds. */
const pause = 250;
/** Shorter texts fit too many dishes, and longer ones are no names. */
const lengths = { least: 2, most: 100 };

/**
 * The dishes that only the server finds: by an alias, in another spelling or in another script. A page shows its own
 * matches at once and adds these, so its search works without a network.
 */
export class WiderSearch {
  /** @type {Set<string>} */
  ids = new Set();
  #text = "";
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  #timer;
  #send;
  #changed;

  /** @param {Send} send @param {() => void} changed Called when `ids` has changed. */
  constructor(send, changed) {
    this.#send = send;
    this.#changed = changed;
  }

  /** @param {string} typed */
  look(typed) {
    const [before, text] = [this.#text, typed.trim()];
    if (text === before) return;
    this.#text = text;
    clearTimeout(this.#timer);
    if (text.length < lengths.least || text.length > lengths.most || !navigator.onLine) return this.#take([]);
    // While a word grows or shrinks its dishes stay, so that they do not flicker.
    if (!text.startsWith(before) && !before.startsWith(text)) this.#take([]);
    this.#timer = setTimeout(async () => {
      // The page's own matches remain.
      const ids = await searchMenu(this.#send, text).catch(() => []);
      if (text === this.#text) this.#take(ids);
    }, pause);
  }

  /** @param {string[]} ids */
  #take(ids) {
    if (ids.length === this.ids.size && ids.every((id) => this.ids.has(id))) return;
    this.ids = new Set(ids);
    this.#changed();
  }
}
