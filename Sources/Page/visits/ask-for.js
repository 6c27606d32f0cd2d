import { make } from "../shared/dom.js";
import { sheet } from "../shared/sheet.js";

/**
 * Asks for some texts in a dialog.
 *
 * @param {string} title
 * @param {string} done
 * @param {Record<string, Partial<HTMLInputElement> & { label: string }>} fields
 * @returns {Promise<Record<string, string> | undefined>}
 */
export const askFor = (title, done, fields) =>
  sheet(title, (/** @type {(answer?: Record<string, string>) => void} */ close) => [
    make(
      "form",
      {
        /** @param {SubmitEvent} event */
        onsubmit: (event) => {
          event.preventDefault();
          const data = new FormData(/** @type {HTMLFormElement} */ (event.target));
          close(Object.fromEntries([...data].map(([name, value]) => [name, `${value}`.trim()])));
        },
      },
      ...Object.entries(fields).map(([name, { label, ...properties }]) =>
        make("label.field", null, make("span", null, label), make("input", { name, ...properties }))
      ),
      make("button.main", null, done),
    ),
  ]);
