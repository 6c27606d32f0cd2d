/**
 * Makes the restaurant's colour readable in browsers whose styles cannot calculate that: see design/colours.css.
 *
 * @module
 */

const root = document.documentElement;

/** @param {number[]} channels Linear, from 0 to 1. */
const colourOf = (channels) => `rgb(${channels.map((value) => Math.round(255 * value ** (1 / 2.2)))})`;

function update() {
  const probe = document.head.appendChild(document.createElement("i"));
  probe.style.color = "var(--brand)";
  const brand = (getComputedStyle(probe).color.match(/[\d.]+/g) ?? []).slice(0, 3).map((value) =>
    (+value / 255) ** 2.2
  );
  probe.remove();
  const luminance = .2126 * brand[0] + .7152 * brand[1] + .0722 * brand[2];
  root.style.setProperty("--brand-by-day", colourOf(brand.map((value) => value * Math.min(1, .14 / luminance))));
  root.style.setProperty("--brand-by-night", colourOf(brand.map((value) => .35 + .65 * value)));
  observer.takeRecords();
}

const observer = new MutationObserver(update);
observer.observe(root, { attributeFilter: ["style"] });
update();
