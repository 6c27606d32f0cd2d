/**
 * A guest's allergies and diet. They are put on all of that guest's placed dishes, and this browser tells the next order at the same
 * restaurant.
 *
 * @module
 */

import { hasEnded } from "../client/order.js";
import { button, make, write } from "./dom.js";
import { sheet } from "./sheet.js";
import { words } from "./text.js";

/** @import { Room } from "../client/stonepot.js" */

/** Begins a line of a note that is about the person. */
const marker = "⚠ ";
const maxLength = 500;

export class DietaryNote {
  #key;
  #room;

  /** @param {string} tenant @param {Room} [room] There is none on the restaurant's page. */
  constructor(tenant, room) {
    this.#key = `stonepot:dietary:${tenant}`;
    this.#room = room;
    let hasJoined = false;
    let last = "";
    room?.on("change", () => {
      if (this.#me && !hasJoined) queueMicrotask(() => this.add(this.#remembered));
      // A voice agent has replaced it. An empty note may be one that the room has refused, so that is not followed.
      else if (this.#me && this.text && this.text !== last) localStorage.setItem(this.#key, this.text);
      [hasJoined, last] = [this.#me !== undefined, this.text];
    });
  }

  get #remembered() {
    return localStorage.getItem(this.#key) ?? "";
  }

  /** The guest, while they take part in a running order. */
  get #me() {
    return this.#room?.order && !hasEnded(this.#room.order) ? this.#room.me : undefined;
  }

  get text() {
    return this.#me ? this.#room?.order?.dietaryNotes?.[this.#me.id] ?? "" : this.#remembered;
  }

  /** @param {string} text */
  #save(text) {
    if (this.#me && text !== this.text) this.#room?.setDietaryNote(text);
    if (text) localStorage.setItem(this.#key, text);
    else localStorage.removeItem(this.#key);
  }

  /** Joins the room's note, the remembered one and more. @param {string} more @returns Whether it fits. */
  add(more) {
    const lines = [this.text, this.#remembered, more].flatMap((text) => text.split("\n")).filter(Boolean);
    const text = [...new Set(lines)].join("\n");
    if (text.length <= maxLength) this.#save(text);
    return text.length <= maxLength;
  }

  /** Takes over what a dish's note says about the person. @returns The rest. */
  takeFrom(note = "") {
    const lines = note.split("\n");
    const own = lines.filter((line) => line.startsWith(marker));
    const isTaken = own.length > 0 && this.add(own.map((line) => line.slice(marker.length)).join("\n"));
    return isTaken ? lines.filter((line) => !own.includes(line)).join("\n") : note;
  }

  /** Shows the note, and lets the guest change it. */
  button() {
    const update = () => write(element, this.text ? words.dietaryNoteIs(this.text) : words.addDietaryNote);
    const element = button("", () => this.#ask().then(update), "quiet.dietary");
    update();
    return { element, update };
  }

  #ask() {
    return sheet(words.dietaryNote, (/** @type {() => void} */ close) => {
      const field = make("textarea", { rows: 3, maxLength, value: this.text, placeholder: words.dietaryExample });
      /** @param {Event} event */
      const onsubmit = (event) => {
        event.preventDefault();
        this.#save(field.value.trim());
        close();
      };
      return [make(
        "form.choice",
        { onsubmit },
        make("label.note", null, make("span", null, words.dietaryLabel), field),
        make("p.hint", null, words.dietaryHint),
        make("div.end", null, make("button.main", null, words.saveDietaryNote)),
      )];
    });
  }
}
