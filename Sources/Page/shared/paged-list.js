import { make } from "./dom.js";
import { reason } from "./http.js";
import { say } from "./sheet.js";

/**
 * A list that reads its first page at once, and more at a tap.
 *
 * @param {string} kind Of the list's element.
 * @param {(path: string) => Promise<any>} send
 * @param {string} path With a query.
 * @param {string} name The list's field.
 * @param {(entry: any) => HTMLElement} row
 * @param {{ nothing: string, more: string }} labels
 * @returns {HTMLElement[]}
 */
export function pagedList(kind, send, path, name, row, labels) {
  const rows = make(kind);
  const nothing = make("p.hint", { hidden: true }, labels.nothing);
  let token = "";
  const read = async () => {
    try {
      const page = await send(`${path}${token}`);
      rows.append(...page[name].map(row));
      nothing.hidden = rows.childElementCount > 0;
      more.hidden = !page.nextPageToken;
      token = `&page_token=${encodeURIComponent(page.nextPageToken)}`;
    } catch (error) {
      // Can be tried again.
      more.hidden = false;
      say(reason(error));
    }
  };
  const more = make("button.quiet", { type: "button", hidden: true, onclick: read }, labels.more);
  read();
  return [nothing, rows, more];
}
