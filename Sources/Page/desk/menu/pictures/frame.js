/**
 * Shows a dish's picture, and takes one that is dropped.
 *
 * @module
 */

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

/** Whether it is a picture that is dragged. @param {DragEvent} event */
export const hasPicture = ({ dataTransfer }) => dataTransfer?.items[0]?.type.startsWith("image/") === true;

/**
 * Takes files that are dropped on an element, before the page's own drop area does.
 *
 * @param {HTMLElement} element
 * @param {(event: DragEvent) => Element | null | undefined} find What gets the file, and is marked meanwhile. Undefined
 * leaves the file to others.
 * @param {(file: File, target: Element | null) => void} take
 */
export function takeDrops(element, find, take) {
  /** @type {Element | null | undefined} */
  let marked;
  /** @param {DragEvent} event */
  const handle = (event) => {
    marked?.classList.remove("drop-here");
    const target = event.dataTransfer?.types.includes("Files") ? find(event) : undefined;
    if (target === undefined || event.type === "dragleave") return;
    event.preventDefault();
    event.stopPropagation();
    const file = event.dataTransfer?.files[0];
    if (event.type === "dragover") (marked = target)?.classList.add("drop-here");
    else if (file) take(file, target);
  };
  for (const type of /** @type {const} */ (["dragover", "dragleave", "drop"])) element.addEventListener(type, handle);
}
