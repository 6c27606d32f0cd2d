/**
 * Plots as SVG, drawn in the pixels that they get, so that their texts have the same size on each screen.
 *
 * @module
 */

import { make } from "../../shared/dom.js";
import { draw } from "../../shared/draw.js";

/**
 * @typedef {object} Step
 * @property {string} label
 * @property {number} now
 * @property {number} before The same a week earlier.
 * @property {number} [lost] Shown above `now`.
 * @property {boolean} [isPresent]
 */

/**
 * @typedef {object} PlotTexts
 * @property {string} title
 * @property {string} step The heading of the steps' labels.
 * @property {string} now
 * @property {string} before
 * @property {string} [lost]
 * @property {(value: number) => string} exact
 * @property {(value: number) => string} short For the axis.
 */

/**
 * Round numbers from zero to the greatest value or above.
 *
 * @param {number} greatest
 * @param {number} [count] About how many.
 */
export function ticks(greatest, count = 3) {
  const least = Math.max(greatest / count, 1);
  const power = 10 ** Math.floor(Math.log10(least));
  const step = ([1, 2, 5].find((factor) => factor * power >= least) ?? 10) * power;
  return Array.from({ length: Math.max(1, Math.ceil(greatest / step)) + 1 }, (_, index) => index * step);
}

const size = { height: 208, top: 12, bottom: 28, letter: 8 };

/** @param {number} width @param {Step[]} steps @param {PlotTexts} texts */
function bars(width, steps, { short }) {
  const marks = ticks(Math.max(...steps.map(({ now, before, lost = 0 }) => Math.max(now + lost, before))));
  const left = Math.max(...marks.map((mark) => short(mark).length)) * size.letter + 10;
  const [floor, scale] = [size.height - size.bottom, (size.height - size.bottom - size.top) / marks[marks.length - 1]];
  const room = (width - left) / steps.length;
  const thick = Math.min(room * .4, 36);
  /** @param {string} kind @param {number} x @param {number} value @param {number} [above] */
  const bar = (kind, x, value, above = 0) =>
    draw(`rect.${kind}`, { x, y: floor - (above + value) * scale, width: thick, height: value * scale });
  const each = Math.ceil((Math.max(...steps.map(({ label }) => label.length)) + 1) * size.letter / room);
  return draw(
    "svg",
    { width, height: size.height, viewBox: `0 0 ${width} ${size.height}`, "aria-hidden": "true" },
    ...marks.flatMap((mark) => {
      const y = floor - mark * scale;
      return [
        draw("line", { x1: left, x2: width, y1: y, y2: y }),
        draw("text", { x: left - 8, y: y + 5, "text-anchor": "end" }, short(mark)),
      ];
    }),
    ...steps.flatMap(({ label, now, before, lost = 0, isPresent }, index) => {
      const middle = left + (index + .5) * room;
      return [
        before > 0 && bar("before", middle - thick, before),
        now > 0 && bar("now", middle, now),
        lost > 0 && bar("lost", middle, lost, now),
        index % each === 0 &&
        draw(`text.${isPresent ? "present" : "step"}`, {
          // The present step's label is bold, and so wider.
          x: Math.min(middle, width - label.length * size.letter * .6),
          y: floor + 20,
          "text-anchor": "middle",
        }, label),
      ].filter((part) => part instanceof Element);
    }),
  );
}

/** The same numbers for screen readers. @param {Step[]} steps @param {PlotTexts} texts */
const table = (steps, { title, step, now, before, lost, exact }) =>
  make(
    "table",
    null,
    make("caption", null, title),
    make(
      "thead",
      null,
      make("tr", null, ...[step, now, before, lost].filter(Boolean).map((text) => make("th", { scope: "col" }, text))),
    ),
    make(
      "tbody",
      null,
      ...steps.map((entry) =>
        make(
          "tr",
          null,
          make("th", { scope: "row" }, entry.label),
          make("td", null, exact(entry.now)),
          make("td", null, exact(entry.before)),
          lost && make("td", null, `${entry.lost ?? 0}`),
        )
      ),
    ),
  );

/** Bars for each step, beside those of a week earlier. */
export class Plot {
  #picture = make("div.picture");
  #table = make("div.unseen");
  #title = make("h3");
  #key = make("p.key");
  element = make("section.plot", null, make("header", null, this.#title, this.#key), this.#picture, this.#table);
  /** @type {[Step[], PlotTexts] | undefined} */
  #shown;

  constructor() {
    new ResizeObserver(() => this.#draw()).observe(this.#picture);
  }

  /** @param {Step[]} steps @param {PlotTexts} texts */
  show(steps, texts) {
    this.#shown = [steps, texts];
    this.#title.textContent = texts.title;
    const kinds = /** @type {const} */ (["before", "now", "lost"]).filter((kind) => texts[kind]);
    this.#key.replaceChildren(...kinds.map((kind) => make(`span.${kind}`, null, texts[kind])));
    this.#table.replaceChildren(table(steps, texts));
    this.#draw();
  }

  #draw() {
    const width = this.#picture.clientWidth;
    if (width > 0 && this.#shown) this.#picture.replaceChildren(bars(width, ...this.#shown));
  }
}
