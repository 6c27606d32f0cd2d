import { button, icon, make, write } from "../../shared/dom.js";
import { isMutedBySilentMode } from "../../shared/microphone/audio-session.js";
import { words } from "../data/words.js";

const key = "stonepot:desk-awake-hint";

/**
 * Keeps the screen on, because a locked one rings for nobody.
 *
 * @returns A warning, which shows what staff must do themselves on this device.
 */
export function keepAwake() {
  const text = make("span");
  const dismiss = button(icon("cross"), () => {
    sessionStorage.setItem(key, text.textContent);
    warning.hidden = true;
  }, "round");
  dismiss.ariaLabel = words.hideWarning;
  const warning = make("p.warning.awake", { role: "status", hidden: true }, text, dismiss);
  /** @param {boolean} mayLock */
  const warn = (mayLock) => {
    write(
      text,
      [mayLock && words.screenMayLock, isMutedBySilentMode && words.silentModeMutes].filter(Boolean).join(" "),
    );
    warning.hidden = !text.textContent || text.textContent === sessionStorage.getItem(key);
  };
  /** @type {WakeLockSentinel | undefined} */
  let lock;
  /** @param {Event} [event] */
  const request = async (event) => {
    if (document.hidden || lock?.released === false) return;
    lock = await navigator.wakeLock?.request("screen").catch(() => undefined);
    // A low battery ends it, too.
    lock?.addEventListener("release", () => document.hidden || warn(true));
    // Safari refuses it before the first tap. Without HTTPS there is none.
    warn(!lock && (event !== undefined || !navigator.wakeLock));
  };
  addEventListener("click", request);
  document.addEventListener("visibilitychange", request);
  request();
  return warning;
}
