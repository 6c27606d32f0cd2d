/**
 * An iPhone in silent mode mutes a page unless its audio session is `playback`, which in turn allows no microphone.
 *
 * @module
 */

/** @type {{ type: string } | undefined} */
const session = Object(navigator).audioSession;
let microphones = 0;

export const isMutedBySilentMode = !session && "standalone" in navigator && navigator.maxTouchPoints > 0;

export function playInSilentMode() {
  if (session) session.type = microphones > 0 ? "play-and-record" : "playback";
}

/** Must be called before a microphone is opened. @returns A function to call once it is closed. */
export function allowMicrophone() {
  const count = (/** @type {number} */ step) => {
    microphones += step;
    playInSilentMode();
  };
  count(1);
  return () => count(-1);
}
