/**
 * Pictures that are taken from the list of dishes. They are sent and saved while the next one is taken.
 *
 * @module
 */

import { button, make } from "../../../shared/dom.js";
import { Refused } from "../../../shared/http.js";
import { say, sheet } from "../../../shared/sheet.js";
import { said } from "../../data/dishes.js";
import { words } from "../../data/words.js";
import { pictureButtons } from "./field.js";
import { takeDrops } from "../../parts/drop-area.js";
import { showPicture } from "./frame.js";
import { Unusable } from "./scale.js";
import { pictureTrouble, upload } from "./upload.js";

/**
 * @import { Dish } from "../../../shared/dishes.js"
 * @import { Dishes } from "../../data/dishes.js"
 */

/**
 * A picture that is not on the menu yet.
 *
 * @typedef {object} Photo
 * @property {File} file
 * @property {string} [preview]
 * @property {string} [trouble] Why it has not arrived. It is kept for another try, since the dish may be eaten by then.
 */

export class Photos {
  /** By the dish's id. @type {Map<string, Photo>} */
  #photos = new Map();

  /** @param {Dishes} dishes @param {(dish: string) => void} changed */
  constructor(dishes, changed) {
    this.dishes = dishes;
    this.changed = changed;
    addEventListener("beforeunload", (event) => this.#photos.size > 0 && event.preventDefault());
  }

  /** @param {string} dish */
  of(dish) {
    return this.#photos.get(dish);
  }

  /** Offers the camera, the gallery, and to remove the picture. @param {Dish} dish */
  open(dish) {
    const photo = this.of(dish.id);
    const source = photo?.preview ?? dish.image;
    sheet(words.pictureOf(dish.name), (close) => {
      /** @param {File} file */
      const take = (file) => {
        close();
        this.take(dish, file);
      };
      const remove = () => {
        close();
        this.#set(dish.id, undefined);
        if (!photo) this.#save(dish, undefined).catch((error) => say(said(error)));
      };
      const frame = make("div.dish-picture.large");
      showPicture(frame, source);
      const element = make(
        "div.photo",
        null,
        frame,
        photo?.trouble && make("p.warning", null, photo.trouble),
        photo?.trouble && button(words.tryAgain, () => take(photo.file), "main"),
        make("div.ways", null, ...pictureButtons(take)),
        (photo || source) && button(photo ? words.discardPicture : words.removePicture, remove, "danger"),
      );
      takeDrops(element, () => frame, take);
      return [element];
    });
  }

  /** @param {Dish} dish @param {File} file */
  async take(dish, file) {
    /** @type {Photo} */
    const photo = { file };
    const counts = () => this.of(dish.id) === photo;
    this.#set(dish.id, photo);
    try {
      const image = await upload(file, (preview) => {
        photo.preview = preview;
        this.changed(dish.id);
      });
      if (counts()) await this.#save(dish, image);
      if (counts()) this.#set(dish.id, undefined);
    } catch (error) {
      if (!counts()) return;
      const isFinal = error instanceof Unusable || error instanceof Refused && error.code === "dish_not_found";
      photo.trouble = pictureTrouble(error);
      this.#set(dish.id, isFinal ? undefined : photo);
      const again = { label: words.tryAgain, act: () => this.take(dish, file) };
      say(`${dish.name}: ${photo.trouble}`, isFinal ? undefined : again);
    }
  }

  /** @param {string} dish @param {Photo | undefined} photo */
  #set(dish, photo) {
    if (photo) this.#photos.set(dish, photo);
    else this.#photos.delete(dish);
    this.changed(dish);
  }

  /** @param {Dish} dish @param {string | undefined} image */
  async #save(dish, image) {
    /** @type {string | undefined} */
    let before;
    await this.dishes.edit((all) => {
      const stored = all.find(({ id }) => id === dish.id);
      if (!stored) throw new Refused({ code: "dish_not_found" });
      before = stored.image;
      return all.map((one) => one === stored ? { ...one, image } : one);
    });
    say(image ? words.pictureSaved(dish.name) : words.pictureRemoved(dish.name), {
      label: words.undo,
      act: () => this.#save(dish, before).catch((error) => say(said(error))),
    });
  }
}
