/** @type {WeakMap<Element, string>} */
const texts = new WeakMap();

/**
 * Replaces an element's content if its text has changed. Otherwise focus stays, and nothing is read out again.
 *
 * @param {HTMLElement} element
 * @param {import("../../shared/dom.js").Child[]} children
 */
export function refill(element, children) {
  const nodes = children.filter((child) => child instanceof Element);
  const text = nodes.map(({ textContent }) => textContent).join("\n");
  if (texts.get(element) === text) return;
  texts.set(element, text);
  const hadFocus = element !== document.activeElement && element.contains(document.activeElement);
  element.replaceChildren(...nodes);
  if (!hadFocus) return;
  // The pressed button is gone. People with a keyboard go on from here.
  element.tabIndex = -1;
  element.focus();
}
