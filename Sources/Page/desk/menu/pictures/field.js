import { thumbnailOf } from "../../../shared/dishes.js";
import { button, make, write } from "../../../shared/dom.js";
import { words } from "../../data/words.js";
import { hasPicture, takeDrops } from "../../parts/drop-area.js";
import { changed } from "../../parts/fields.js";
import { labelled } from "../inputs.js";
import { showPicture } from "./frame.js";
import { pictureTrouble, upload } from "./upload.js";

/**
 * Buttons for the camera and the gallery. They are two, because some phones offer no camera among their pictures.
 *
 * @param {(file: File) => void} take
 * @returns {HTMLElement[]}
 */
export function pictureButtons(take) {
  const input = make("input", {
    type: "file",
    accept: "image/*",
    hidden: true,
    onchange: () => {
      const [file] = input.files;
      input.value = "";
      if (file) take(file);
    },
  });
  const choose = (/** @type {boolean} */ isCamera) => {
    if (isCamera) input.setAttribute("capture", "environment");
    else input.removeAttribute("capture");
    input.click();
  };
  const gallery = button(words.choosePicture, () => choose(false));
  const hasCamera = matchMedia("(any-pointer: coarse)").matches;
  return [...(hasCamera ? [button(words.takePhoto, () => choose(true))] : []), gallery, input];
}

/** A dish's picture in its form. It is sent while the other fields are filled in. @param {string | undefined} image */
export function pictureField(image) {
  /** Of the last file. Earlier ones no longer count. @type {Promise<boolean> | undefined} */
  let sending;
  const frame = make("div.dish-picture");
  const progress = make("progress", { hidden: true, "aria-label": words.sendingPicture });
  const status = make("small.hint", { role: "status" });
  const refusal = make("p.warning", { role: "alert" });
  const address = make("input", {
    type: "url",
    "data-field": "image",
    autocomplete: "off",
    maxLength: 2000,
    placeholder: "https://",
    oninput: () => address.setCustomValidity(/^(https:\/\/[!-~]+)?$/.test(address.value) ? "" : words.noPictureAddress),
    onchange: () => address.validity.valid && set(address.value || undefined),
  });
  const remove = button(words.removePicture, () => {
    set(undefined);
    buttons[0].focus();
  }, "danger");

  /** @param {string} [text] What is being done. */
  const showProgress = (text = "") => {
    progress.hidden = !text;
    write(status, text);
  };
  /** @param {string | undefined} next */
  const set = (next) => {
    [image, sending] = [next, undefined];
    address.value = image?.startsWith("https:") ? image : "";
    address.setCustomValidity("");
    remove.hidden = !image;
    showPicture(frame, image && thumbnailOf(image));
    showProgress();
    write(refusal, "");
    changed(frame);
  };
  /** @param {File} file */
  const take = (file) => {
    write(refusal, "");
    showProgress(words.scalingPicture);
    /** @type {Promise<boolean>} */
    const own = sending = upload(file, (preview) => {
      if (sending !== own) return;
      showPicture(frame, preview);
      showProgress(words.sendingPicture);
    }).then((url) => {
      if (sending === own) set(url);
      return true;
    }, (error) => {
      if (sending !== own) return true;
      set(image);
      write(refusal, pictureTrouble(error));
      return false;
    });
  };

  const buttons = pictureButtons(take);
  const element = make(
    "fieldset.dish-part",
    null,
    make("legend", null, words.dishPicture),
    make("div.picture-field", null, frame, make("div", null, ...buttons, remove, progress, status)),
    refusal,
    make("details", null, make("summary", null, words.pictureElsewhere), labelled(words.pictureAddress, address)),
  );
  set(image);
  return {
    element,
    /** Lets a picture be dropped on an element. Outside of a sheet, other files may be menus. @param {HTMLElement} area */
    dropOn: (area) => takeDrops(area, (event) => hasPicture(event) || area.closest("dialog") ? frame : undefined, take),
    /** Waits for a picture that is under way. False if that one has failed. */
    arrived: async () => {
      while (sending) if (!await sending) return false;
      return true;
    },
    read: () => image,
  };
}
