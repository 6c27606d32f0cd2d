import { confirm as ask } from "../../shared/confirm.js";
import { words } from "../data/words.js";

/**
 * Asks before something that cannot be undone.
 *
 * @param {string} title
 * @param {import("../../shared/dom.js").Child[]} lines
 * @param {string} action
 * @param {"danger" | "main"} [kind]
 */
export const confirm = (title, lines, action, kind = "danger") => ask(title, lines, action, words.leaveIt, kind);
