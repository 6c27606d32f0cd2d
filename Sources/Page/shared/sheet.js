import { button, icon, make, pending } from "./dom.js";
import { reason, Refused, Unanswered } from "./http.js";
import { words } from "./text.js";

/** Open sheets, the topmost last. @type {Set<() => void>} */
const opened = new Set();

/** How many sheets there have been. Several may be open, and each has its own title. */
let count = 0;

/**
 * The number of history entries of open sheets, which is also the state of the last one. Going back removes one and closes its
 * sheet. An entry stays if its sheet is closed in another way.
 */
let entries = 0;
/** The view in which these sheets are. */
let fragment = "";

/**
 * Makes the back button close something instead of leaving the page.
 *
 * @param {() => void} close
 * @returns {() => void} Must be called when it has been closed.
 */
export function closeOnBack(close) {
  opened.add(close);
  if (opened.size > (Number(history.state) || 0)) history.pushState(opened.size, "");
  entries = history.state;
  fragment = location.hash;
  return () => opened.delete(close);
}

addEventListener("popstate", ({ state }) => {
  const [before, view] = [entries, fragment];
  entries = Number(state) || 0;
  fragment = location.hash;
  if (entries >= before || fragment !== view) return;
  const above = [...opened].slice(entries).reverse();
  if (above.length === 0) return history.back();
  for (const close of above) close();
});

/**
 * Shows a dialog, on small screens as a sheet from below. It closes by Escape, the cross, or a tap outside.
 *
 * @template Answer
 * @param {string} title
 * @param {(close: (answer?: Answer) => void) => import("./dom.js").Child[]} content
 * @returns {Promise<Answer | undefined>} The answer; undefined if it was closed without one.
 */
export function sheet(title, content) {
  // Ignore a second tap.
  if ([...document.querySelectorAll("dialog h2")].some((heading) => heading.textContent === title)) {
    return Promise.resolve(undefined);
  }
  return new Promise((resolve) => {
    /** @type {Answer | undefined} */
    let result;
    /** Whether a tap started outside, because selecting text may end there. */
    let isBeside = false;
    /** @param {Answer} [answer] */
    const close = (answer) => {
      result = answer;
      dialog.close();
    };
    const heading = make("h2", { id: `sheet-title-${++count}` }, title);
    const cross = make(
      "button.round",
      { type: "button", "aria-label": words.close, onclick: () => close() },
      icon("cross"),
    );
    /** @type {HTMLDialogElement} */
    const dialog = make(
      "dialog.sheet",
      {
        "aria-labelledby": heading.id,
        /** @param {PointerEvent} event */
        onpointerdown: (event) => isBeside = event.target === dialog && event.timeStamp > openedAt + 400,
        /** @param {MouseEvent} event */
        onclick: (event) => event.target === dialog && isBeside && close(),
        onclose: () => {
          forget();
          // Keep a message that is shown above the dialog.
          if (shown && dialog.contains(shown)) document.body.append(shown);
          dialog.remove();
          resolve(result);
        },
      },
      make("div.inside", null, make("header", null, heading, cross), ...content(close)),
    );
    document.body.append(dialog);
    dialog.showModal();
    const openedAt = performance.now();
    const forget = closeOnBack(() => close());
  });
}

/**
 * Loads a file that is needed now. If that fails, browsers only try again after a reload.
 *
 * @template File
 * @param {Promise<File>} file
 * @returns {Promise<File | undefined>}
 */
export const loaded = (file) =>
  pending(file).catch(() => {
    offerReload();
    return undefined;
  });

const offerReload = () => say(words.notReached, { label: words.tryAgain, act: () => location.reload() });

// A tap whose request or file has failed must not look as if it had worked, even if nobody has expected that.
addEventListener("unhandledrejection", ({ reason: error }) => {
  if (error instanceof Refused || error instanceof Unanswered) say(reason(error));
  else if (error instanceof TypeError && /import/i.test(error.message)) offerReload();
});

/** @type {HTMLElement | undefined} */
let shown;

/** Removes the previous message and its undo button. */
export const hush = () => shown?.remove();

/**
 * Shows a message for some seconds, with an action, and announces it to screen readers.
 *
 * @param {string} text
 * @param {{ label: string, act: () => void, stays?: () => boolean }} [action] The message is shown for as long as it `stays`.
 */
export function say(text, action) {
  shown?.remove();
  const toast = make(
    "div.toast",
    { role: "status" },
    make("span", null, text),
    action && button(action.label, () => {
      toast.remove();
      action.act();
    }),
  );
  shown = toast;
  // Content behind an open dialog is not visible or audible.
  ([...document.querySelectorAll("dialog[open]")].at(-1) ?? document.body).append(toast);
  const end = () =>
    toast.isConnected && (toast.contains(document.activeElement) || action?.stays?.())
      ? setTimeout(end, 1000)
      : toast.remove();
  // Long messages take longer to read.
  setTimeout(end, Math.max(action ? 8000 : 4000, text.length * 100));
}

/** Does something, and says why if it fails. @param {() => unknown} deed */
export async function attempt(deed) {
  try {
    await deed();
  } catch (error) {
    say(reason(error));
  }
}
