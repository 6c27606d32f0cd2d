import { make } from "../../shared/dom.js";

/**
 * A few buttons of which one is pressed.
 *
 * @template {string} Name
 * @param {string} label For screen readers.
 * @param {Record<Name, string>} names
 * @param {NoInfer<Name>} chosen
 * @param {(name: NoInfer<Name>) => unknown} choose Returns false, or a promise of it, if the choice stays as it was.
 * @returns {HTMLElement}
 */
export function choice(label, names, chosen, choose) {
  const buttons = Object.entries(names).map(([name, text]) =>
    make("button", {
      type: "button",
      "aria-pressed": `${name === chosen}`,
      onclick: async (/** @type {MouseEvent} */ { currentTarget }) => {
        if (await choose(/** @type {Name} */ (name)) === false) return;
        for (const button of buttons) button.setAttribute("aria-pressed", `${button === currentTarget}`);
      },
    }, text)
  );
  return make("div.choice", { role: "group", "aria-label": label }, ...buttons);
}
