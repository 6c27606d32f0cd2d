import { button, make, write } from "../../shared/dom.js";
import { reason, Refused, refusedField } from "../../shared/http.js";
import { hush, say, sheet } from "../../shared/sheet.js";
import { names } from "../../shared/text.js";
import { Clash } from "../data/shared-record.js";
import { words } from "../data/words.js";
import { labelOf, refusedInput } from "./form.js";

/** @import { Field, SharedRecord } from "../data/shared-record.js" */

/**
 * What differs between forms.
 *
 * @typedef {object} FormOptions
 * @property {() => Promise<Field[]>} load Reads the records. Returns the fields that were changed here and by others.
 * @property {() => void} [changed] Called after each change. It may change other fields.
 * @property {(fields: Field[]) => void} [saved]
 * @property {() => void} [submit] For a form that something around it saves. It has no bar, and Enter calls this.
 * @property {(error: Refused) => Field | undefined} [about] Which field was refused, if the message does not begin with
 * its name.
 * @property {Record<string, string>} [problems] By the server's code, where the usual text does not fit.
 */

/** How long to wait before settings that could not be read are requested again, in milliseconds. */
const pause = 10_000;

/** @param {Field[]} fields */
const labels = (fields) => names(fields.map(({ label }) => label));

/** Fields that belong together. @param {string} title @param {...(Node | Field)} parts */
export const section = (title, ...parts) =>
  make("section", null, make("h2", null, title), ...parts.map((part) => part instanceof Node ? part : part.element));

/** Records that are saved at once, with a bar that names what is not saved yet. */
export class RecordForm {
  #trouble = make("p.warning", { role: "alert" });
  #state = make("p", { role: "status" });
  #save = make("button.main", null, words.save);
  #bar = make(
    "footer.unsaved",
    { hidden: true },
    this.#state,
    button(words.undoChanges, () => this.undo()),
    this.#save,
  );
  isLoaded = false;

  /**
   * @param {SharedRecord[]} records
   * @param {HTMLElement} parts With the fields.
   * @param {FormOptions} options
   */
  constructor(records, parts, options) {
    this.records = records;
    this.parts = parts;
    this.options = options;
    parts.hidden = true;
    this.element = make(
      "form",
      {
        oninput: () => this.update(),
        /** @param {SubmitEvent} event */
        onsubmit: (event) => {
          event.preventDefault();
          if (options.submit) options.submit();
          else this.save();
        },
      },
      this.#trouble,
      parts,
      this.#bar,
    );
    addEventListener("beforeunload", (event) => this.#changed.length > 0 && event.preventDefault());
  }

  get #changed() {
    return this.records.flatMap((record) => record.changed);
  }

  /** Reads what is stored, but keeps what is not saved yet. */
  async load() {
    try {
      const clashes = await this.options.load();
      this.parts.hidden = false;
      this.isLoaded = true;
      this.#tell(clashes.length > 0 ? words.clash(labels(clashes)) : "");
    } catch (error) {
      this.#tell(this.isLoaded ? words.settingsMayBeOld : reason(error));
      setTimeout(() => this.element.isConnected && this.load(), pause);
    }
    this.update();
  }

  update() {
    this.options.changed?.();
    const changed = this.#changed;
    this.#bar.hidden = changed.length === 0 || Boolean(this.options.submit);
    write(this.#state, changed.length > 0 ? words.notSaved(labels(changed)) : "");
  }

  undo() {
    for (const record of this.records) record.undo();
    this.#tell("");
    this.update();
  }

  /**
   * Shows a message: below its field, or else in the bar, which is always on the screen, or else above the form.
   *
   * @param {string} text
   * @param {Element} [field]
   */
  #tell(text, field) {
    if (field) field.after(this.#trouble);
    else if (this.#changed.length > 0 && !this.options.submit) this.#bar.prepend(this.#trouble);
    else this.parts.before(this.#trouble);
    write(this.#trouble, text);
  }

  /** Shows why nothing was saved. @param {unknown} error */
  #explain(error) {
    if (error instanceof Clash) return this.#tell(words.clash(labels(error.fields)));
    const name = refusedField(error)?.path[0];
    const about = error instanceof Refused ? this.options.about?.(error) : undefined;
    const field = about ?? this.records.flatMap(({ fields }) => fields).find((field) => field.name === name);
    const own = error instanceof Refused ? this.options.problems?.[error.code] : undefined;
    if (!field?.element.offsetParent) return this.#tell(own ?? reason(error, field?.label));
    const input = refusedInput(field.element, error);
    (input ?? field.element.querySelector("input"))?.focus({ preventScroll: true });
    this.#tell(
      own ?? reason(error, labelOf(input) ?? field.label),
      input?.closest(".rows > *") ?? input?.closest("label") ?? field.element,
    );
  }

  /** @returns {Promise<boolean>} Whether everything is saved. */
  async save() {
    if (!this.element.reportValidity()) return false;
    /** @type {Field[]} */
    const saved = [];
    this.#save.disabled = true;
    hush();
    this.#tell("");
    try {
      for (const record of this.records) saved.push(...await record.save());
    } catch (error) {
      this.#explain(error);
    }
    this.#save.disabled = false;
    // It would cover the reason why the rest was not saved.
    const isQuiet = this.#trouble.textContent || this.options.submit;
    if (saved.length > 0 && !isQuiet) say(words.savedFields(labels(saved)));
    this.options.saved?.(saved);
    this.update();
    return this.#changed.length === 0;
  }

  /** Asks what to do with changes that are not saved. @returns {Promise<boolean>} */
  async mayLeave() {
    const changed = this.#changed;
    if (changed.length === 0) return true;
    /** @type {"save" | "drop" | undefined} */
    const answer = await sheet(words.saveFirst, (close) => [
      make("p", null, words.notSaved(labels(changed))),
      make(
        "div.ways",
        null,
        button(words.dropChanges, () => close("drop")),
        button(words.save, () => close("save"), "main"),
      ),
    ]);
    if (answer === "save") return this.save();
    if (answer === "drop") this.undo();
    return answer === "drop";
  }
}
