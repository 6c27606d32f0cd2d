/**
 * The restaurant's logo and colour, and how its page looks with them.
 *
 * @module
 */

import { button, make, write } from "../../shared/dom.js";
import { say } from "../../shared/sheet.js";
import { words } from "../data/words.js";
import { changed } from "../parts/fields.js";

/** @import { Field } from "../data/shared-record.js" */

/** The server's limit for a picture, in characters. */
const mostLetters = 128 * 1024;
/** Lengths of the longer side to try, in pixels. */
const sides = [512, 384, 256, 128];

/**
 * A picture as a data URL that the server takes.
 *
 * @param {File} file
 * @throws if it is no picture
 */
async function shrunk(file) {
  const picture = new Image();
  const url = URL.createObjectURL(file);
  try {
    picture.src = url;
    await picture.decode();
    // Some drawings have no size of their own.
    const [width, height] = [picture.naturalWidth || sides[0], picture.naturalHeight || sides[0]];
    for (const side of sides) {
      const scale = side / Math.max(width, height);
      // Drawings can grow without loss.
      const factor = file.type === "image/svg+xml" ? scale : Math.min(1, scale);
      const canvas = make("canvas", {
        width: Math.max(1, Math.round(width * factor)),
        height: Math.max(1, Math.round(height * factor)),
      });
      canvas.getContext("2d").drawImage(picture, 0, 0, canvas.width, canvas.height);
      for (const type of ["image/png", "image/webp"]) {
        const text = canvas.toDataURL(type, .9);
        if (text.length <= mostLetters) return text;
      }
    }
    throw new Error("no picture this small is too long");
  } finally {
    URL.revokeObjectURL(url);
  }
}

/** @returns {Field} */
export function logoField() {
  let value = "";
  const picture = make("img", { alt: words.logo });
  const remove = button(words.removeLogo, () => [set(""), changed(element)], "quiet");
  const input = make("input.unseen", {
    type: "file",
    accept: "image/*",
    onchange: async () => {
      const [file] = input.files ?? [];
      input.value = "";
      if (!file) return;
      try {
        set(await shrunk(file));
        changed(element);
      } catch {
        say(words.noPicture);
      }
    },
  });
  const element = make(
    "div.logo",
    null,
    make("span", null, words.logo),
    picture,
    make("div.ways", null, make("label.button", null, input, words.chooseLogo), remove),
  );
  /** @param {string} text */
  function set(text) {
    value = text;
    picture.hidden = remove.hidden = !text;
    if (text) picture.src = text;
    else picture.removeAttribute("src");
  }
  set("");
  return { name: "logo", label: words.logo, element, get: () => value, set, clean: (logo) => logo ?? "" };
}

/** The page's colour if the restaurant has not chosen one. */
function usualColour() {
  const { style } = document.documentElement;
  const chosen = style.getPropertyValue("--brand");
  style.removeProperty("--brand");
  const usual = getComputedStyle(document.documentElement).getPropertyValue("--brand").trim();
  if (chosen) style.setProperty("--brand", chosen);
  return /^#[\da-f]{6}$/i.test(usual) ? usual.toLowerCase() : "#b4431f";
}

/** @returns {Field} */
export function colourField() {
  const usual = usualColour();
  const input = make("input", { type: "color", name: "colour", value: usual });
  return {
    name: "colour",
    label: words.colour,
    element: make("label", null, make("span", null, words.colour), input),
    get: () => input.value === usual ? "" : input.value,
    set: (value) => input.value = value || usual,
    clean: (value) => value?.toLowerCase() ?? "",
  };
}

/** How well white text can be read on a colour: 1 to 21. @param {string} colour */
function contrast(colour) {
  const [red, green, blue] = [1, 3, 5].map((start) => {
    const part = parseInt(colour.slice(start, start + 2), 16) / 255;
    return part <= .04045 ? part / 12.92 : ((part + .055) / 1.055) ** 2.4;
  });
  return 1.05 / (.2126 * red + .7152 * green + .0722 * blue + .05);
}

/** A small order page, by day and by night. */
export class Preview {
  #pages = ["day", "night"].map((time) => {
    const [logo, name] = [make("img", { alt: "" }), make("b")];
    const element = make(
      `div.page.branded.${time}`,
      null,
      make("p", null, logo, name),
      make("span.button.main", null, words.place),
      make("p.dish", null, make("span", null, words.sampleDish), make("span.button", null, words.add)),
    );
    return { element, logo, name };
  });
  #hint = make("p.warning", { role: "status", hidden: true }, words.paleColour);
  element = make(
    "div.preview",
    null,
    make("div.pages", { role: "img", "aria-label": words.preview }, ...this.#pages.map(({ element }) => element)),
    this.#hint,
  );

  /** @param {{ name: string, logo: string, colour: string }} look */
  show({ name, logo, colour }) {
    const shown = colour || usualColour();
    this.element.style.setProperty("--brand", shown);
    this.#hint.hidden = contrast(shown) >= 4.5;
    for (const page of this.#pages) {
      write(page.name, name);
      page.logo.hidden = !logo;
      if (logo && page.logo.src !== logo) page.logo.src = logo;
    }
  }
}
