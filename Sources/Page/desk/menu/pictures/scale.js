/**
 * Makes a photo small enough for the menu. Drawing it anew also drops its place and time.
 *
 * @module
 */

import { make } from "../../../shared/dom.js";
import { words } from "../../data/words.js";

/** The longer side, in pixels. */
const sides = { image: 1200, thumbnail: 400 };
/** Qualities are tried until a picture has no more bytes than this. */
const mostBytes = { image: 400_000, thumbnail: 60_000 };
const qualities = [.82, .7, .5, .3, .1];
/** A pixel takes 4 bytes while it is scaled. Phones' cameras give 12 to 64 million. */
const mostMegapixels = 70;
const mostMegabytes = 50;

/** A file that cannot become a picture. The message is for people. */
export class Unusable extends Error {}

/** By its first bytes, since Windows knows no type for it. @param {Blob} file */
const isHEIC = async (file) => /^ftyp(hei[cxms]|hev[cx]|m[is]f1)/.test(await file.slice(4, 12).text().catch(() => ""));

/**
 * @param {HTMLImageElement | HTMLCanvasElement} source
 * @param {number} side
 * @returns {HTMLCanvasElement}
 */
function drawn(source, side) {
  const scale = Math.min(1, side / Math.max(source.width, source.height));
  const [width, height] = [source.width, source.height].map((length) => Math.max(1, Math.round(length * scale)));
  const canvas = make("canvas", { width, height });
  const context = canvas.getContext("2d");
  // JPEG would make what is transparent black.
  context.fillStyle = "white";
  context.fillRect(0, 0, width, height);
  context.imageSmoothingQuality = "high";
  context.drawImage(source, 0, 0, width, height);
  return canvas;
}

/** @param {HTMLCanvasElement} canvas @param {number} most In bytes. @returns {Promise<Blob>} */
async function encoded(canvas, most) {
  // Safari answers with a PNG if it is asked for WebP.
  const canWebP = make("canvas", { width: 1, height: 1 }).toDataURL("image/webp").startsWith("data:image/webp");
  for (const quality of qualities) {
    /** @type {Blob | null} */
    const blob = await new Promise((resolve) => canvas.toBlob(resolve, canWebP ? "image/webp" : "image/jpeg", quality));
    if (blob && blob.size <= most) return blob;
  }
  throw new Unusable(words.notAPicture);
}

/**
 * @param {Blob} file
 * @returns {Promise<{ image: Blob, thumbnail: Blob }>}
 * @throws {Unusable}
 */
export async function scaled(file) {
  if (file.size > mostMegabytes * 1e6) throw new Unusable(words.pictureTooHeavy(mostMegabytes));
  // An image element turns a photo as the camera was held, in all browsers.
  const picture = new Image();
  const url = URL.createObjectURL(file);
  /** @type {HTMLCanvasElement[]} */
  const steps = [];
  try {
    // Loading reads the size. Pixels are only decoded when they are needed.
    await new Promise((onload, onerror) => Object.assign(picture, { onload, onerror, src: url }));
    const megapixels = Math.round(picture.width * picture.height / 1e6);
    if (megapixels > mostMegapixels) throw new Unusable(words.pictureTooLarge(megapixels, mostMegapixels));
    // This keeps the work off the page's thread. Browsers refuse it for some large pictures that they can draw.
    await picture.decode().catch(() => {});
    // In steps, because some browsers skip pixels if they shrink by more than half.
    for (const side of [2 * sides.image, sides.image, sides.image / 2, sides.thumbnail]) {
      steps.push(drawn(steps.at(-1) ?? picture, side));
    }
    return { image: await encoded(steps[1], mostBytes.image), thumbnail: await encoded(steps[3], mostBytes.thumbnail) };
  } catch (error) {
    if (error instanceof Unusable) throw error;
    throw new Unusable(await isHEIC(file) ? words.pictureIsHEIC : words.notAPicture);
  } finally {
    URL.revokeObjectURL(url);
    // Safari has little memory for canvases, and frees it late.
    for (const canvas of steps) canvas.width = canvas.height = 0;
  }
}
