/** By the names of the errors of `getUserMedia`, and the codes of those of the Web Speech API. */
const troubles = /** @type {const} */ ({
  NotAllowedError: "blocked",
  SecurityError: "blocked",
  "not-allowed": "blocked",
  "audio-capture": "no_microphone",
  "service-not-allowed": "unsupported",
  "language-not-supported": "unsupported",
});

/**
 * Why the browser gives no microphone, as a key of `words.talkEndings` and of `words.dictationTroubles`.
 *
 * @template {string} Other
 * @param {string} error Its name or code.
 * @param {Other} other For the remaining errors.
 * @returns {(typeof troubles)[keyof typeof troubles] | Other}
 */
export const troubleOf = (error, other) => troubles[/** @type {keyof typeof troubles} */ (error)] ?? other;
