import { make } from "../../../shared/dom.js";

/**
 * Puts a picture into an element of the class `dish-picture`, which shows a camera without one.
 *
 * @param {HTMLElement} frame
 * @param {string | undefined} source
 */
export function showPicture(frame, source) {
  const shown = frame.querySelector("img");
  if (shown?.getAttribute("src") === source) return;
  shown?.remove();
  if (source) frame.append(make("img", { alt: "", loading: "lazy", decoding: "async", src: source }));
}
