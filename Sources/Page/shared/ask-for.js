import { make, write } from "./dom.js";
import { reason } from "./http.js";
import { sheet } from "./sheet.js";

/** @typedef {Partial<HTMLInputElement> & { label: string }} Field */

/**
 * A form with text fields. If saving fails, it stays and says why.
 *
 * @param {string} done The label of its button.
 * @param {Record<string, Field>} fields
 * @param {(texts: Record<string, string>) => Promise<unknown>} save Returns false if the form is still needed.
 * @param {HTMLElement} [more] Below the fields.
 * @returns {HTMLFormElement}
 */
export function form(done, fields, save, more) {
  const [submit, warning] = [make("button.main", null, done), make("p.warning", { role: "alert" })];
  /** @param {SubmitEvent} event */
  const onsubmit = async (event) => {
    event.preventDefault();
    const data = new FormData(/** @type {HTMLFormElement} */ (event.target));
    write(warning, "");
    submit.disabled = true;
    try {
      const texts = Object.fromEntries([...data].map(([name, value]) => [name, `${value}`.trim()]));
      submit.disabled = await save(texts) !== false;
    } catch (error) {
      submit.disabled = false;
      write(warning, reason(error));
    }
  };
  const inputs = Object.entries(fields).map(([name, { label, ...properties }], index) => {
    // Blanks alone are no answer.
    const pattern = properties.required ? ".*\\S.*" : undefined;
    const input = make("input", { name, pattern, autofocus: index === 0, ...properties });
    return make("label.field", null, make("span", null, label), input);
  });
  return make("form", { onsubmit }, inputs, more, warning, submit);
}

/**
 * The same in a dialog.
 *
 * @template Result
 * @param {string} title
 * @param {string} done
 * @param {Record<string, Field>} fields
 * @param {{ save: (texts: Record<string, string>) => Promise<Result>, hint?: string, more?: HTMLElement }} options
 * @returns {Promise<Result | undefined>} Undefined if it was closed.
 */
export const askFor = (title, done, fields, { save, hint, more }) =>
  sheet(title, (/** @type {(result?: Result) => void} */ close) => [
    hint && make("p.hint", null, hint),
    form(done, fields, (texts) => save(texts).then(close), more),
  ]);

/**
 * Radio buttons for such a form.
 *
 * @param {string} name
 * @param {[value: string, label: string][]} options
 * @param {string} chosen
 * @returns {HTMLElement[]}
 */
export const radios = (name, options, chosen) =>
  options.map(([value, label]) =>
    make("label", null, make("input", { type: "radio", name, value, defaultChecked: value === chosen }), label)
  );
