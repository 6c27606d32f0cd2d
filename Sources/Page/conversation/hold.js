/** A shorter press is a tap, in milliseconds. */
const tapMillis = 350;

/**
 * Makes a button one of push-to-talk, for touch, mouse and keyboard. A tap keeps it down until the next one, because
 * not everybody can hold a button, and screen readers only tap.
 *
 * @param {HTMLButtonElement} button
 * @param {() => boolean} isHeld
 * @param {(isHeld: boolean, isLatched?: boolean) => void} hold
 */
export function pushToTalk(button, isHeld, hold) {
  /** When the present press began. @type {number | undefined} */
  let since;
  let releasedAt = -Infinity;
  /** @param {Event} event */
  const down = ({ timeStamp }) => {
    since = isHeld() ? -Infinity : timeStamp;
    hold(true);
  };
  /** @param {Event} event */
  const up = ({ timeStamp }) => {
    if (since === undefined) return;
    const isTap = timeStamp - since < tapMillis;
    [since, releasedAt] = [undefined, timeStamp];
    hold(isTap, isTap);
  };
  const lose = () => {
    since = undefined;
    hold(false);
  };
  /** @param {(event: Event) => void} act @returns {(event: KeyboardEvent) => void} */
  const byKey = (act) => (event) => {
    if (event.key !== " " && event.key !== "Enter") return;
    event.preventDefault();
    if (!event.repeat) act(event);
  };
  button.addEventListener("pointerdown", (event) => {
    if (event.button !== 0) return;
    button.setPointerCapture(event.pointerId);
    down(event);
  });
  button.addEventListener("pointerup", up);
  button.addEventListener("pointercancel", lose);
  button.addEventListener("keydown", byKey(down));
  button.addEventListener("keyup", byKey(up));
  // The key's release would go elsewhere.
  button.addEventListener("blur", lose);
  // A long touch opens a menu.
  button.addEventListener("contextmenu", (event) => event.preventDefault());
  // A screen reader's click comes without a press.
  button.addEventListener("click", ({ detail, timeStamp }) => {
    if (detail === 0 && timeStamp > releasedAt + tapMillis) hold(!isHeld(), true);
  });
}
