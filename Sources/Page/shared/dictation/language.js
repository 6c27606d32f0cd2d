/**
 * The language that a transcription server is told to expect.
 *
 * @module
 */

/**
 * Whisper writes these in Latin letters, so names of dishes can be matched even if the guest speaks English after all.
 * A code that it lacks, such as `nb`, would fail the request.
 */
const recognized = "ca cs da de en es fi fr hr hu id it ms nl pl pt ro sk sv tr vi".split(" ");

/**
 * A page is also in English for those whose language it lacks, so only a choice says more than their device.
 *
 * @param {{ page: string, isChosen: boolean, device: string }} languages The page's, and the device's tag.
 * @returns {string | undefined} Nothing if the server should detect it.
 */
export function spokenLanguage({ page, isChosen, device }) {
  const own = device.split("-")[0];
  if (isChosen || own === page) return page;
  return recognized.includes(own) ? own : undefined;
}
