/**
 * A customization without the words that stood in it for an item of which the server was uncertain. Allergies stay whole.
 *
 * @param {string | undefined} customization
 * @param {string} words
 * @returns {string | undefined}
 */
export function removeFromNote(customization, words) {
  const lines = customization?.split("\n").map((line) => {
    const start = line.startsWith("⚠ ") ? -1 : line.lastIndexOf(words);
    const [before, after] = [line.slice(0, start), line.slice(start + words.length)];
    if (start < 0 || /[\p{L}\p{M}\p{N}]$/u.test(before) || /^[\p{L}\p{M}\p{N}]/u.test(after)) return line;
    const marker = before.startsWith("» ") ? "» " : "";
    const rest = [before.slice(marker.length).replace(/[\s,]+$/, ""), after.replace(/^[\s,]+/, "")].filter(Boolean);
    return rest.length > 0 ? marker + rest.join(", ") : "";
  });
  return lines?.filter(Boolean).join("\n") || undefined;
}
