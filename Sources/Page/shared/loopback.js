import { words } from "./all-words.js";
import { make } from "./dom.js";

/** The parser gives each of an address's many spellings, such as 127.1 or [0:0::1], in one way. @param {string} url */
const hostOf = (url) => URL.canParse(url) ? new URL(url).hostname : "";

/**
 * Whether an address leads each device to itself, and so no other device to the server.
 *
 * @param {string} url
 */
export function isLoopback(url) {
  return /^(127(\.\d+){3}|0\.0\.0\.0|(.+\.)?localhost\.?|\[::(1?|ffff:7f\w\w:\w+)\])$/.test(hostOf(url));
}

/** Whether an address opens only in the local network. @param {string} url */
export const isLocalNetwork = (url) =>
  /^((10\.\d+|172\.(1[6-9]|2\d|3[01])|192\.168)\.\d+\.\d+|.+\.local)$/.test(hostOf(url));

/**
 * Says that a link or its code opens on no other device, and what to do. It belongs above the link or the code.
 *
 * @param {string} url
 * @returns {HTMLElement | false} False, which `make` leaves out, if other devices can open it.
 */
export const loopbackNote = (url) =>
  isLoopback(url) && make(
    "p.warning.loopback",
    { role: "note" },
    make("b", null, words.loopback(new URL(url).hostname)),
    " ",
    // Commands stand between backticks.
    words.loopbackRemedy.split("`").map((part, index) => index % 2 ? make("code", null, part) : part),
  );

/** Puts that note into an element, which is hidden without one. @param {HTMLElement} element @param {string} [url] */
export function showLoopback(element, url = "") {
  const note = loopbackNote(url);
  element.replaceChildren(note || "");
  element.hidden = !note;
}
