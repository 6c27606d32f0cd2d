import { make, write } from "../../shared/dom.js";
import { reason, refusedField } from "../../shared/http.js";

/**
 * The input that a refusal names.
 *
 * @param {Element} parent
 * @param {unknown} error
 * @returns {HTMLInputElement | undefined}
 */
export function refusedInput(parent, error) {
  const name = refusedField(error)?.path.at(-1);
  return [...parent.querySelectorAll(/** @type {"input"} */ ("input, textarea, select"))]
    .find((input) => input.name === name);
}

/** What people call an input. @param {HTMLInputElement} [input] */
export const labelOf = (input) => input?.labels?.[0]?.firstChild?.textContent || undefined;

/**
 * A form that is sent to the server. What was typed stays until the server has accepted it.
 *
 * @param {string} kind `form` with classes.
 * @param {import("../../shared/dom.js").Child[]} content
 * @param {string} label The button's.
 * @param {(typed: (name: string) => string) => Promise<unknown>} send Gets the text of each named field.
 * @param {(error: unknown, label?: string) => string} [explain] Gets the label of the field that was refused.
 * @returns {HTMLFormElement}
 */
export function sendForm(kind, content, label, send, explain = reason) {
  const refusal = make("p.warning", { role: "alert" });
  const button = make("button.main", null, label);
  const form = make(
    kind,
    {
      /** @param {SubmitEvent} event */
      onsubmit: async (event) => {
        event.preventDefault();
        const data = new FormData(form);
        button.disabled = true;
        write(refusal, "");
        try {
          await send((name) => `${data.get(name) ?? ""}`.trim());
        } catch (error) {
          const input = refusedInput(form, error);
          input?.focus();
          write(refusal, explain(error, labelOf(input)));
        }
        button.disabled = false;
      },
    },
    ...content,
    refusal,
    button,
  );
  return form;
}
