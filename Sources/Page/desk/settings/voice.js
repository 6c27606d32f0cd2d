import { button, make, write } from "../../shared/dom.js";
import { ask } from "../data/api.js";
import { SharedRecord } from "../data/shared-record.js";
import { words } from "../data/words.js";
import { changed, checkOption, numberInput } from "../parts/fields.js";
import { RecordForm, section } from "../parts/record-form.js";

/** @import { Field } from "../data/shared-record.js" */

/** Whether guests can talk to a voice agent, with which key, and for how long. */
export function voiceForm() {
  const { voiceSettings: texts } = words;
  const facts = ["provider", "host", "needsKey", "keyHint", "minutesUsed", "conversations"].map(fact);
  const [provider, host, needsKey, keyHint, minutesUsed, conversations] = facts;
  const isOn = switchField();
  const key = keyField();
  const limits = [
    limitField("tenantMinutes", words.minutes),
    limitField("guestMinutes", words.minutes),
    limitField("addressMinutes", words.minutes),
    limitField("maxConversations"),
  ];
  const record = new SharedRecord([isOn, key, ...limits, ...facts], {
    path: "/voice-settings",
    method: "PATCH",
    read: () => ask("/voice-settings"),
  });
  const about = make("p.hint");
  const terms = make("p.warning", null, texts.geminiTerms);
  const used = make("p");
  const meter = make("meter", { "aria-label": texts.today });
  const unshared = make("p.warning", null, texts.oneNetwork);
  const more = make("div", null, section(texts.limits, make("p.hint", null, texts.limitsHint), ...limits, unshared));
  const today = section(texts.today, used, meter);
  const parts = make(
    "div.parts.voice",
    null,
    make("div", null, section(texts.heading, about, isOn, key, terms), today),
    more,
  );
  return new RecordForm([record], parts, {
    load: () => record.load(),
    changed: () => {
      const isAbsent = !provider.get();
      write(about, isAbsent ? texts.noProvider : texts.about(host.get()));
      for (const element of [isOn.element, key.element, today, more]) element.hidden = isAbsent;
      terms.hidden = provider.get() !== "gemini";
      key.show(provider.get(), keyHint.get(), !isAbsent && isOn.get() && needsKey.get());
      const [minutes, most] = [minutesUsed.get() ?? 0, limits[0].get() || 1];
      unshared.hidden = limits[2].get() <= most / 2;
      write(used, texts.used(minutes, most, conversations.get() ?? 0));
      Object.assign(meter, { max: most, high: 0.8 * most, optimum: 0, value: minutes });
    },
    // A provider's refusal does not name the field.
    about: ({ code }) => code.startsWith("provider_") ? key : undefined,
    problems: { provider_unavailable: texts.notAnswering },
  });
}

/** Something that only the server's answers have. @param {string} name @returns {Field} */
function fact(name) {
  /** @type {unknown} */
  let value = null;
  return {
    name,
    label: name,
    element: make("div"),
    get: () => value,
    set: (to) => value = to,
    clean: (to) => to ?? null,
  };
}

/** @returns {Field} */
function switchField() {
  const { heading, isOn, isOnHint } = words.voiceSettings;
  const { input, element } = checkOption(isOn, isOnHint);
  const set = (/** @type {boolean} */ value) => input.checked = value;
  return { name: "isOn", label: heading, element, get: () => input.checked, set, clean: Boolean };
}

/** @param {keyof typeof words.voiceSettings.limitNames} name @param {string} [unit] @returns {Field} */
function limitField(name, unit) {
  const label = words.voiceSettings.limitNames[name];
  const { element, input, read, write } = numberInput(label, 0, unit);
  Object.assign(input, { name, required: true, inputMode: "numeric" });
  return { name, label, element, get: read, set: write, clean: (value) => value ?? 0 };
}

/** The provider's key, which the server tries and never shows again. Its value is null while the stored one stays. */
function keyField() {
  const { voiceSettings: texts } = words;
  /** @type {"keep" | "replace" | "remove"} */
  let wish = "keep";
  // Browsers would offer to keep a password.
  const input = make("input.secret", { name: "key", maxLength: 8000, autocomplete: "off", spellcheck: false });
  const [name, stored] = [make("span"), make("p")];
  /** @param {"replace" | "remove"} wanted */
  const choose = (wanted) => () => {
    wish = wanted;
    changed(input);
    input.focus();
  };
  const ways = make(
    "div.ways",
    null,
    button(texts.replaceKey, choose("replace")),
    button(texts.removeKey, choose("remove")),
  );
  const known = make("div.all", null, stored, ways);
  const entry = make("label", null, name, input);
  return {
    name: "key",
    label: texts.key,
    element: make("div.all", null, known, entry),
    get: () => input.value.trim() || (wish === "remove" ? "" : null),
    set: () => {
      wish = "keep";
      input.value = "";
    },
    clean: () => null,
    /** @param {string} provider @param {string | null} hint The end of the stored key. @param {boolean} isNeeded */
    show: (provider, hint, isNeeded) => {
      write(name, provider === "vertex" ? texts.accountKey : texts.key);
      write(stored, texts.keyIsStored(hint ?? ""));
      known.hidden = !hint || wish !== "keep";
      entry.hidden = !known.hidden;
      input.required = isNeeded && (!hint || wish === "remove");
    },
  };
}
