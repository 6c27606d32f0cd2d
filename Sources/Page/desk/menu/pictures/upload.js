import { Refused } from "../../../shared/http.js";
import { ask, inTurns } from "../../data/api.js";
import { said } from "../../data/dishes.js";
import { words } from "../../data/words.js";
import { scaled, Unusable } from "./scale.js";

/** In milliseconds. Half a megabyte may have to cross a bad mobile network. */
const patience = 120_000;

/** Photos are scaled one after another, so that only one is in memory at its full size. */
const inTurn = inTurns();

/** @param {Blob} blob @returns {Promise<string>} */
const dataURL = (blob) =>
  new Promise((resolve, onerror) => {
    const reader = Object.assign(new FileReader(), { onload: () => resolve(`${reader.result}`), onerror });
    reader.readAsDataURL(blob);
  });

/** What somebody is told about a picture that has not arrived. @param {unknown} error */
export function pictureTrouble(error) {
  if (error instanceof Unusable) return error.message;
  return error instanceof Refused && error.code === "too_many_pictures" ? words.tooManyPictures : said(error);
}

/**
 * Scales a picture down and stores it.
 *
 * @param {Blob} file
 * @param {(preview: string) => void} sending Gets the thumbnail's data URL when sending begins.
 * @returns {Promise<string>} What a dish takes as its `image`.
 */
export async function upload(file, sending) {
  const blobs = await inTurn(() => scaled(file));
  const urls = await Promise.all([blobs.image, blobs.thumbnail].map(dataURL));
  sending(urls[1]);
  const [image, thumbnail] = urls.map((url) => url.slice(url.indexOf(",") + 1));
  return (await ask("/pictures", { body: { image, thumbnail }, patience })).url;
}
