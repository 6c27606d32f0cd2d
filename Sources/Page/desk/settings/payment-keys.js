import { copyButton } from "../../invite/invite.js";
import { button, make, write } from "../../shared/dom.js";
import { showLoopback } from "../../shared/loopback.js";
import { words } from "../data/words.js";

/** @import { Field } from "../data/shared-record.js" */

/** @typedef {import("../../client/api.d.ts").ProviderSettings} Provider */

/**
 * A provider's keys. The server checks them and never shows them again.
 *
 * @param {keyof typeof words.providers} provider
 * @returns {Field}
 */
export function keysField(provider) {
  const text = /** @type {Record<string, string>} */ (words.providers[provider]);
  /** @type {Partial<Provider>} */
  let stored = {};
  /** One for each key, as soon as the server has said which there are. @type {HTMLInputElement[]} */
  let inputs = [];
  const hasNew = () => inputs.some((input) => input.value.trim());
  const address = make("output.link");
  const note = make("div", { hidden: true });
  const copy = copyButton(address);
  // Only saving is the main thing here.
  copy.classList.remove("main");
  const present = make("p");
  const test = make("p.warning", null, `${words.testMode}. ${words.replaceTestKeys}`);
  const known = make(
    "div.known",
    null,
    present,
    button(words.replaceKeys, () => {
      show(true);
      inputs[0]?.focus();
    }),
  );
  const events = make("ul.events");
  const entry = make(
    "fieldset",
    null,
    make("p", null, text.address),
    note,
    address,
    copy,
    make("p", null, words.chooseEvents),
    events,
    make("p", null, text.keys),
  );
  /** @param {Partial<Provider>} provider */
  const ask = ({ keys = [], messages = [], disputeMessages = [] }) => {
    events.replaceChildren(
      ...[...messages, ...disputeMessages].map((message) => make("li", null, make("code", null, message))),
    );
    // Browsers would offer to keep passwords.
    inputs = keys.map((name) => make("input.secret", { maxLength: 255, autocomplete: "off", spellcheck: false, name }));
    entry.append(...inputs.map((input) => make("label", null, make("span", null, text[input.name]), input)));
  };
  /** @param {boolean} isOpen Whether keys can be entered. */
  const show = (isOpen) => {
    write(present, words.keysAreStored(stored.hint ?? ""));
    test.hidden = !stored.isTest;
    known.hidden = isOpen;
    entry.hidden = entry.disabled = !isOpen;
    need();
  };
  /** Stored keys may stay, but new ones must be complete. */
  const need = () => {
    for (const input of inputs) input.required = !stored.hint || hasNew();
  };
  entry.addEventListener("input", need);
  show(true);
  return {
    name: provider,
    label: words[`method_${provider}`],
    element: make("div.all", null, test, known, entry),
    get: () => hasNew() ? Object.fromEntries(inputs.map(({ name, value }) => [name, value.trim()])) : stored,
    set: (value) => {
      stored = value;
      if (inputs.length === 0) ask(stored);
      for (const input of inputs) input.value = "";
      write(address, stored.messagesUrl ?? "");
      showLoopback(note, stored.messagesUrl);
      show(!stored.hint);
    },
    clean: (value) => value ?? {},
  };
}
