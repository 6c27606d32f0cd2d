import { button, list, make, write } from "../shared/dom.js";
import { ask, reason } from "./api.js";
import { Journal } from "./journal.js";
import { summary } from "./texts.js";

/**
 * @import { Room } from "./api.js"
 * @import { Process } from "./cluster.js"
 */

/** Finds rooms by the beginning of their names, and shows one. */
export class Rooms {
  #field = make("input", {
    type: "search",
    placeholder: "Find a room",
    "aria-label": "Find a room by the beginning of its name",
    autocomplete: "off",
    spellcheck: false,
    oninput: () => this.#find(),
    onfocus: () => this.#find(),
  });
  #found = make("ul");
  #note = make("p.hint", { role: "status" });
  #close = button("Close", () => this.#leave(), "quiet");
  #panel = make("section.found", { "aria-label": "Rooms", hidden: true }, this.#close, this.#note, this.#found);
  element = make("div.rooms", null, this.#field, this.#panel);
  /** The number of the last search. */
  #search = 0;
  /** @type {Journal | undefined} */
  #journal;
  /** @type {() => readonly Process[]} */
  #processes;

  /** @param {() => readonly Process[]} processes */
  constructor(processes) {
    this.#processes = processes;
    this.element.addEventListener("keydown", (/** @type {KeyboardEvent} */ event) => {
      if (event.key === "Escape") this.#leave();
    });
  }

  async #find() {
    const search = ++this.#search;
    // People type several letters at once.
    await new Promise((resolve) => setTimeout(resolve, 200));
    if (search !== this.#search) return;
    /** @type {Room[]} */
    let rooms = [];
    let note = "";
    try {
      ({ rooms } = await ask(`/rooms?prefix=${encodeURIComponent(this.#field.value.trim())}`));
      if (rooms.length === 0) note = "No room begins like this.";
    } catch (error) {
      note = reason(error);
    }
    if (search !== this.#search) return;
    this.#end();
    this.#panel.hidden = false;
    write(this.#note, note);
    this.#note.hidden = !note;
    list(this.#found, rooms, ({ room }) => room, () => this.#row(), (row, room) => {
      row.dataset.room = room.room;
      const [name, about] = row.querySelectorAll("button > *");
      write(name, room.room);
      write(about, summary(room));
    });
  }

  /** @returns {HTMLElement} */
  #row() {
    const row = make("li", null, make("button", { type: "button" }, make("b"), make("span")));
    row.firstChild.onclick = () => this.#open(row.dataset.room);
    return row;
  }

  /** @param {string} room */
  #open(room) {
    this.#end();
    this.#search++;
    this.#journal = new Journal(room, this.#processes);
    list(this.#found, [], String, () => this.#row(), () => {});
    this.#note.hidden = true;
    this.#panel.append(this.#journal.element);
  }

  #end() {
    this.#journal?.end();
    this.#journal = undefined;
  }

  #leave() {
    this.#end();
    this.#search++;
    this.#panel.hidden = true;
  }
}
