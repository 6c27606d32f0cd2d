import { make } from "./dom.js";
import { ownContact } from "./remembered.js";
import { sheet } from "./sheet.js";
import { words } from "./text.js";

/**
 * @param {boolean} isAlone
 * @returns {Promise<string | undefined>} Undefined if they do not want to give one.
 */
export const askName = (isAlone) =>
  sheet(words.yourName, (/** @type {(name?: string) => void} */ close) => {
    /** @type {HTMLInputElement} */
    const field = make("input", {
      name: "name",
      value: ownContact()?.name?.split(" ")[0],
      "aria-label": words.yourName,
      autocomplete: "given-name",
      autocapitalize: "words",
      enterKeyHint: "go",
      maxLength: 60,
      required: true,
      autofocus: true,
    });
    /** @param {SubmitEvent} event */
    const onsubmit = (event) => {
      event.preventDefault();
      const name = field.value.trim();
      if (name) close(name);
    };
    return [
      make(
        "form.name",
        { onsubmit },
        make("p.hint", null, isAlone ? words.nameForOrder : words.nameHint),
        field,
        make("button.main", null, words.go),
      ),
    ];
  });
