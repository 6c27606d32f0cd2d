/**
 * Ignores the second half of a double tap, for where the first half changes what is under the finger.
 *
 * @param {HTMLElement} element
 */
export function withoutDoubleTaps(element) {
  element.addEventListener("click", (event) => {
    if (event.detail < 2) return;
    event.stopPropagation();
    event.preventDefault();
  }, { capture: true });
  return element;
}
