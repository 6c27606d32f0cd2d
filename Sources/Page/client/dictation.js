/**
 * Orders that people say or type, and the menu's search.
 *
 *     const send = requests("https://orders.example.com/v1/rooms/dinner", roomToken);
 *     const { lines, unclear } = await understand(send, "two butter naan and a sweet lassi");
 *
 * `send` may also be below `/v1/tenants/{tenant}`, or without a token below `/v1/restaurants/{tenant}`.
 *
 * Nothing here changes an order. Show the lines, and add those that the guest confirms.
 *
 * @module
 */

/** @import { Send } from "./requests.js" */

/**
 * @import * as API from "./api.d.ts"
 * @typedef {API.ProposedLine} ProposedLine
 * @typedef {API.SpokenOrder["unclear"][number]} Unclear
 * @typedef {API.Speech} Speech
 */

/** The longest text that the server reads. */
export const longestText = 500;

/**
 * @param {Send} send
 * @param {string} text
 * @returns {Promise<{ lines: ProposedLine[], unclear: Unclear[], dietaryNote?: string }>}
 */
export const understand = (send, text) => send("/menu/understand", { body: { text } });

/**
 * Finds dishes also by their aliases, and by other spellings.
 *
 * @param {Send} send
 * @param {string} text
 * @returns {Promise<string[]>} Their ids, the best first.
 */
export const searchMenu = async (send, text) => (await send(`/menu/search?q=${encodeURIComponent(text)}`)).dishIds;

/**
 * @param {Send} send
 * @param {Blob} audio With its type, such as `audio/webm`.
 * @param {string} [language] Such as `hi`.
 * @returns {Promise<string>} What was said.
 */
export async function transcribe(send, audio, language) {
  const query = language ? `?language=${encodeURIComponent(language)}` : "";
  return (await send(`/menu/transcribe${query}`, { body: audio })).text;
}

/** @param {Send} send @returns {Promise<Speech>} */
export const speech = (send) => send("/speech");
