import { make } from "../../shared/dom.js";

/**
 * Takes files that are dropped anywhere on the page, which otherwise would leave it and show the file.
 *
 * @param {HTMLElement} element
 * @param {string} text Shown while a file is held above the page.
 * @param {(files: File[]) => void} take
 */
export function dropArea(element, text, take) {
  const veil = make("div.drop", { hidden: true }, make("p", null, text));
  element.append(veil);
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  let leaving;
  const isBusy = () => document.querySelector("dialog[open]") !== null;

  /** @param {DragEvent} event */
  const over = (event) => {
    const { dataTransfer } = event;
    if (!dataTransfer?.types.includes("Files")) return;
    event.preventDefault();
    dataTransfer.dropEffect = isBusy() ? "none" : "copy";
    veil.hidden = isBusy();
    // Browsers repeat this event as long as the file is there; leaving the window is not always reported.
    clearTimeout(leaving);
    leaving = setTimeout(() => veil.hidden = true, 500);
  };
  /** @param {DragEvent} event */
  const drop = (event) => {
    const { dataTransfer } = event;
    if (!dataTransfer?.types.includes("Files")) return;
    event.preventDefault();
    veil.hidden = true;
    if (!isBusy()) take([...dataTransfer.files]);
  };
  return {
    open: () => {
      document.addEventListener("dragover", over);
      document.addEventListener("drop", drop);
    },
    close: () => {
      document.removeEventListener("dragover", over);
      document.removeEventListener("drop", drop);
    },
  };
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
