import { longestText } from "../../client/dictation.js";
import { words } from "../all-words.js";
import { button, icon, make, write } from "../dom.js";
import { reason, Refused } from "../http.js";
import { microphone, NotHeard } from "./microphone.js";

/**
 * @import { Speech } from "../../client/dictation.js"
 * @import { Send } from "../../client/requests.js"
 */

/**
 * What the field needs from its page.
 *
 * @typedef {object} Surroundings
 * @property {Send} send
 * @property {() => Promise<Speech>} speech
 * @property {(isTalking: boolean) => void} [talk] Called when the microphone opens and closes.
 */

/** As a name in `words`. @typedef {"awaitingMicrophone" | "dictating" | "transcribing" | "findingItems"} State */

/** A field with a microphone. Its text stays until it has been taken. */
export class SpokenField {
  /** @type {HTMLTextAreaElement} */
  #text = make("textarea", {
    rows: 2,
    maxLength: longestText,
    enterKeyHint: "go",
    oninput: () => this.#draw(),
    /** @param {KeyboardEvent} event */
    onkeydown: (event) => {
      if (event.key !== "Enter" || event.shiftKey || event.isComposing) return;
      event.preventDefault();
      this.submit();
    },
  });
  /** @type {HTMLButtonElement} */
  #microphone = button("", () => this.#tap(), "round.main");
  #notice = make("p.hint");
  #status = make("p", { role: "status" });
  /** Not read out, because the microphone would hear it. */
  #guess = make("p");
  #trouble = make("p.warning", { role: "alert" });
  #find = button(words.findItems, () => this.submit());
  element = make(
    "div.spoken",
    null,
    make("div", null, this.#text, this.#microphone),
    this.#notice,
    this.#status,
    this.#guess,
    this.#trouble,
    this.#find,
  );
  /** Known once its notice is shown. @type {ReturnType<typeof microphone> | undefined} */
  #way;
  /** @type {{ finish: AbortController, cancel: AbortController } | undefined} */
  #dictation;
  /** @type {State | undefined} */
  #state;
  #heard = "";
  #page;
  #take;
  #changed;

  /**
   * @param {Surroundings} page
   * @param {(text: string) => Promise<string | undefined>} take Returns why the text stays in the field, if it does.
   * @param {() => void} changed Called when `isBusy` may have changed.
   */
  constructor(page, take, changed) {
    this.#page = page;
    this.#take = take;
    this.#changed = changed;
  }

  get text() {
    return this.#text.value.trim();
  }

  get isBusy() {
    return this.#state !== undefined;
  }

  /** Says where audio would go. @param {string} label @param {string} example */
  async open(label, example) {
    Object.assign(this.#text, { ariaLabel: label, placeholder: example });
    write(this.#trouble, "");
    this.#draw();
    await this.#prepare();
  }

  /** Ends a dictation without sending it. */
  close() {
    this.#dictation?.cancel.abort();
    this.#heard = "";
  }

  /** Adds to what is typed. @param {string} text */
  append(text) {
    this.#text.value = [this.text, text].filter(Boolean).join(", ");
    this.#draw();
  }

  focus() {
    this.#text.focus();
  }

  /** @param {string} [heard] What was dictated. */
  async submit(heard = "") {
    if (this.isBusy || !this.text) return;
    this.#heard = heard;
    write(this.#trouble, "");
    this.#enter("findingItems");
    const trouble = await this.#take(this.text).catch(explain);
    if (trouble) write(this.#trouble, trouble);
    else this.#text.value = "";
    // The button goes with the text.
    if (!trouble && document.activeElement === this.#find) this.#microphone.focus();
    this.#enter(undefined);
  }

  async #prepare() {
    try {
      this.#way = microphone(await this.#page.speech(), this.#page.send);
      write(this.#notice, this.#way.notice);
      this.#microphone.hidden = !this.#way.listen;
    } catch (error) {
      write(this.#trouble, explain(error));
    }
  }

  async #tap() {
    if (this.#dictation) return this.#dictation.finish.abort();
    if (this.isBusy) return;
    write(this.#trouble, "");
    // Nothing is recorded before the notice is there.
    if (!this.#way?.listen) return this.#prepare();
    const [finish, cancel] = [new AbortController(), new AbortController()];
    this.#dictation = { finish, cancel };
    this.#heard = "";
    this.#enter("awaitingMicrophone");
    let heard = "";
    try {
      heard = (await this.#way.listen({
        finish: finish.signal,
        cancel: cancel.signal,
        enter: (state) => this.#enter(state),
        level: (level) => this.#microphone.style.setProperty("--level", `${level}`),
        guess: (text) => write(this.#guess, text),
      })).trim();
      if (!heard) throw new NotHeard("no_speech");
    } catch (error) {
      if (!cancel.signal.aborted && error !== finish.signal.reason) write(this.#trouble, whyNotHeard(error));
    }
    this.#dictation = undefined;
    write(this.#guess, "");
    this.#enter(undefined);
    if (!heard || cancel.signal.aborted) return;
    this.append(heard);
    await this.submit(heard);
  }

  /** @param {State | undefined} state */
  #enter(state) {
    if ((state === "dictating") !== (this.#state === "dictating")) this.#page.talk?.(state === "dictating");
    this.#state = state;
    this.#draw();
    this.#changed();
  }

  #draw() {
    const isOn = this.#state === "dictating";
    const label = isOn ? words.stopDictation : words.startDictation;
    if (this.#microphone.ariaLabel !== label) this.#microphone.replaceChildren(icon(isOn ? "tick" : "microphone"));
    this.#microphone.ariaLabel = label;
    this.#microphone.classList.toggle("on", isOn);
    write(this.#status, this.#state ? words[this.#state] : this.#heard && words.wasHeard(this.#heard));
    this.#text.readOnly = this.#state === "findingItems";
    this.#find.hidden = !this.text;
  }
}

/** A gateway without records has no such routes. @param {unknown} error */
const explain = (error) => error instanceof Refused && error.code === "not_found" ? words.noDictation : reason(error);

/** @param {unknown} error */
function whyNotHeard(error) {
  if (error instanceof NotHeard) return words.dictationTroubles[error.trouble];
  const code = error instanceof Refused ? error.code : "";
  if (code === "too_many_recordings") return words.dictationTroubles.used_up;
  const isKnown = !navigator.onLine || code === "rate_limited" || code === "overloaded";
  return isKnown ? reason(error) : words.dictationTroubles.failed;
}
