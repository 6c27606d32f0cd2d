/**
 * Creates elements without templates, so that people's text always stays text.
 *
 * @module
 */

/** @typedef {Node | string | number | false | null | undefined} Child */

/**
 * Creates an element: `make("button.quiet", { onclick, disabled: true }, "Add")`.
 *
 * Properties that begin with `on` are listeners. `aria…`, `data-…` and `role` are attributes. Others are properties.
 *
 * @param {string} kind A tag with classes: `tag.class`.
 * @param {Record<string, any> | null} [properties]
 * @param {...(Child | Child[])} children
 * @returns {any}
 */
export function make(kind, properties, ...children) {
  const [tag, ...classes] = kind.split(".");
  const element = document.createElement(tag || "div");
  if (classes.length > 0) element.classList.add(...classes);
  for (const [name, value] of Object.entries(properties ?? {})) {
    if (value === undefined) continue;
    if (name.startsWith("on")) element.addEventListener(name.slice(2), value);
    else if (/^(aria-|data-|role$|for$|list$|inert$)/.test(name)) element.setAttribute(name, value);
    else Object.assign(element, { [name]: value });
  }
  element.append(...content(children));
  return element;
}

/**
 * @param {(Child | Child[])[]} children
 * @returns {(Node | string)[]}
 */
const content = (children) =>
  /** @type {any} */ (children.flat().filter((child) => child !== false && child !== null && child !== undefined))
    .map((/** @type {any} */ child) => typeof child === "number" ? `${child}` : child);

/** A button that sends no form. @param {Child | Child[]} label @param {Function} onclick @param {string} [kind] Its class. */
export const button = (label, onclick, kind) =>
  make(kind ? `button.${kind}` : "button", { type: "button", onclick }, label);

/** A link that looks like a button and opens a new tab. @param {Child | Child[]} label @param {string} href */
export const newTabLink = (label, href) => make("a.button", { href, target: "_blank", rel: "noopener" }, label);

/**
 * A number between a minus and a plus button.
 *
 * @param {{ fewer: string, more: string }} labels
 * @param {(step: 1 | -1) => void} turn
 * @param {Child} [number]
 */
export const stepper = ({ fewer, more }, turn, number) =>
  make(
    "div.stepper",
    null,
    make("button.round", { type: "button", "aria-label": fewer, onclick: () => turn(-1) }, icon("minus")),
    make("output", null, number),
    make("button.round", { type: "button", "aria-label": more, onclick: () => turn(1) }, icon("plus")),
  );

/**
 * A switch with its text.
 *
 * @param {string} text
 * @param {boolean} isOn
 * @param {(isOn: boolean) => unknown} change If it returns false, the switch goes back.
 */
export const toggle = (text, isOn, change) =>
  make(
    "label.switch",
    null,
    make("span", null, text),
    make("input", {
      type: "checkbox",
      role: "switch",
      defaultChecked: isOn,
      /** @param {Event} event */
      onchange: async ({ target }) => {
        const field = /** @type {HTMLInputElement} */ (target);
        const wanted = field.checked;
        if (await change(wanted) === false) field.checked = !wanted;
      },
    }),
  );

/**
 * A field in which people search while they type.
 *
 * @param {string} label
 * @param {() => void} look
 */
export const searchField = (label, look) =>
  make("input", {
    type: "search",
    placeholder: label,
    "aria-label": label,
    autocomplete: "off",
    enterKeyHint: "search",
    oninput: look,
  });

let pendingCount = 0;

/**
 * Keeps `data-pending` on the root element until all such work has ended.
 *
 * @template Result
 * @param {Promise<Result>} work
 */
export function pending(work) {
  const count = (/** @type {number} */ step) =>
    globalThis.document?.documentElement.toggleAttribute("data-pending", (pendingCount += step) > 0);
  count(1);
  return work.finally(() => count(-1));
}

const vectors = "http://www.w3.org/2000/svg";

/**
 * An icon of the page. Screen readers skip it, because there is text beside it.
 *
 * @param {string} name
 */
export function icon(name) {
  const svg = document.createElementNS(vectors, "svg");
  svg.setAttribute("class", `sign sign-${name}`);
  svg.setAttribute("aria-hidden", "true");
  const use = document.createElementNS(vectors, "use");
  use.setAttribute("href", `${icons}#${name}`);
  svg.append(use);
  return svg;
}

const icons = new URL("../design/signs.svg", import.meta.url).href;

/**
 * Sets a text if it has changed. An unchanged node is not read out again. An alert is brought into view.
 *
 * @param {Element} element
 * @param {string} text
 */
export function write(element, text) {
  if (element.textContent === text) return;
  element.textContent = text;
  // Its caller may still have to show it, or move the focus.
  if (text && element.getAttribute("role") === "alert") requestAnimationFrame(() => reveal(element));
}

/** Scrolls to an element that is outside the screen, or below a bar. @param {Element} element */
function reveal(element) {
  const { left, width, top, bottom } = element.getBoundingClientRect();
  const isSeen = [top + 2, bottom - 2].every((y) => element.contains(document.elementFromPoint(left + width / 2, y)));
  if (width > 0 && !isSeen) element.scrollIntoView({ block: "center", behavior: "instant" });
}

/**
 * Updates an element's children from a list. The child of an existing entry stays, with focus, scroll position and
 * input.
 *
 * @template Entry
 * @template {Element} Row
 * @param {Element} parent
 * @param {readonly Entry[]} entries
 * @param {(entry: Entry) => string} key
 * @param {(entry: Entry) => Row} create
 * @param {(row: Row, entry: Entry) => void} update Called for new rows, and if the entry is another object.
 */
export function list(parent, entries, key, create, update) {
  /** @type {Map<string, { row: Row, entry: Entry }>} */
  const before = rows.get(parent) ?? new Map();
  /** @type {typeof before} */
  const after = new Map();
  /** @type {Element | null} */
  let next = parent.firstElementChild;
  for (const entry of entries) {
    const name = key(entry);
    const known = before.get(name);
    const row = known?.row ?? create(entry);
    if (known?.entry !== entry) update(row, entry);
    after.set(name, { row, entry });
    if (row === next) next = next.nextElementSibling;
    else parent.insertBefore(row, next);
  }
  for (const [name, { row }] of before) if (!after.has(name)) row.remove();
  rows.set(parent, after);
}

/** @type {WeakMap<Element, Map<string, { row: any, entry: any }>>} */
const rows = new WeakMap();
