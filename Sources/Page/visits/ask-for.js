import { make, write } from "../shared/dom.js";
import { reason } from "../shared/http.js";
import { sheet } from "../shared/sheet.js";

/**
 * Asks for some texts in a dialog, and saves them. If that fails, the dialog stays and says why.
 *
 * @template Result
 * @param {string} title
 * @param {string} done
 * @param {Record<string, Partial<HTMLInputElement> & { label: string }>} fields
 * @param {{ save: (texts: Record<string, string>) => Promise<Result>, hint?: string, more?: HTMLElement }} options
 * @returns {Promise<Result | undefined>} Undefined if it was closed.
 */
export const askFor = (title, done, fields, { save, hint, more }) =>
  sheet(title, (/** @type {(result?: Result) => void} */ close) => {
    const [submit, warning] = [make("button.main", null, done), make("p.warning", { role: "alert" })];
    /** @param {SubmitEvent} event */
    const onsubmit = async (event) => {
      event.preventDefault();
      const data = new FormData(/** @type {HTMLFormElement} */ (event.target));
      write(warning, "");
      submit.disabled = true;
      try {
        close(await save(Object.fromEntries([...data].map(([name, value]) => [name, `${value}`.trim()]))));
      } catch (error) {
        submit.disabled = false;
        write(warning, reason(error));
      }
    };
    const inputs = Object.entries(fields).map(([name, properties], index) =>
      field(name, { autofocus: index === 0, ...properties })
    );
    return [hint && make("p.hint", null, hint), make("form", { onsubmit }, inputs, more, warning, submit)];
  });

/** @param {string} name @param {Partial<HTMLInputElement> & { label: string }} properties */
export const field = (name, { label, ...properties }) =>
  make(
    "label.field",
    null,
    make("span", null, label),
    // Blanks alone are no answer.
    make("input", { name, pattern: properties.required ? ".*\\S.*" : undefined, ...properties }),
  );
