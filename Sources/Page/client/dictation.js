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
 * A dish with its choices, as a room takes it.
 *
 * @typedef {object} ProposedLine
 * @property {string} dishId
 * @property {string} dishName
 * @property {number} quantity
 * @property {string} [size]
 * @property {{ group?: string, name: string }[]} options
 * @property {string} [customization]
 * @property {number} price Of one piece.
 */

/**
 * Words that gave no line.
 *
 * @typedef {object} Unclear
 * @property {string} text
 * @property {"unknown" | "ambiguous" | "sold_out" | "choice_needed" | "not_offered" | "quantity" | "too_long"} reason
 * @property {ProposedLine[]} choices What may be meant. At most one of them is wanted.
 */

/**
 * What the server does with speech, and which host gets the audio. Null is for what it does not do.
 *
 * @typedef {object} Speech
 * @property {{ host: string } | null} transcription
 * @property {{ provider: string, host: string } | null} conversation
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
