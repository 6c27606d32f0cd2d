import { words } from "../shared/all-words.js";
import { make, write } from "../shared/dom.js";

/** @import { Caption } from "../client/conversation.js" */

/** Older captions are dropped. */
const most = 50;

/** What was said, the newest last. */
export class Captions {
  /** Not read out: the agent is heard already, and the microphone would hear the screen reader. @type {HTMLElement} */
  element = make("div.captions", { role: "log", "aria-live": "off", "aria-label": words.captions, tabIndex: 0 });
  /** Each speaker's caption that is not final yet. @type {Map<string, HTMLElement>} */
  #growing = new Map();
  /** False while the reader has scrolled back. */
  #isAtEnd = true;

  constructor() {
    const { element } = this;
    element.addEventListener("scroll", () => {
      this.#isAtEnd = element.scrollHeight - element.scrollTop - element.clientHeight < 24;
    });
    new ResizeObserver(() => this.#follow()).observe(element);
  }

  /** @param {Caption} caption */
  show({ who, text, isFinal }) {
    const row = this.#growing.get(who) ?? this.#row(who);
    if (isFinal) this.#growing.delete(who);
    else this.#growing.set(who, row);
    write(/** @type {Element} */ (row.lastElementChild), text);
    row.hidden = !text.trim();
    this.#follow();
  }

  /** @param {string} text */
  showTyped(text) {
    this.#growing.delete("guest");
    this.#isAtEnd = true;
    this.show({ who: "guest", text, isFinal: true });
  }

  /** A new conversation knows nothing of the last. */
  clear() {
    this.#growing.clear();
    this.element.replaceChildren();
  }

  /** @param {string} who @returns {HTMLElement} */
  #row(who) {
    const [kind, name] = who === "guest" ? ["p.by-guest", words.you] : ["p", words.agent];
    const row = make(kind, null, make("span.unseen", null, `${name}: `), make("span", { dir: "auto" }));
    this.element.append(row);
    if (this.element.childElementCount > most) this.element.firstElementChild?.remove();
    return row;
  }

  #follow() {
    if (this.#isAtEnd) this.element.scrollTop = this.element.scrollHeight;
  }
}
