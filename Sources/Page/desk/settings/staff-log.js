import { make, write } from "../../shared/dom.js";
import { reason } from "../../shared/http.js";
import { dayAndTime } from "../../shared/text.js";
import { ask } from "../data/api.js";
import { nameOf, Orders } from "../data/orders.js";
import { words } from "../data/words.js";

/** @import { PlacedStatus } from "../../shared/entry.js" */
/** @import { Role } from "../data/api.js" */
/** @import { Method } from "../../pay/bill.js" */

/** @typedef {import("../../client/api.d.ts").StaffAction} Action */

/** What somebody has done, as the end of a sentence that begins with their name. @param {Action} action @param {Orders} orders */
function told({ action, subject = "", detail = "" }, orders) {
  const text =
    /** @type {Record<string, string | ((detail: string, order: string) => string)>} */ (words.deeds)[action];
  if (typeof text !== "function") return text ?? action;
  const order = orders.all.get(subject) ?? orders.of(subject)[0];
  return text(readable(action, detail), order ? nameOf(order) : words.anOrder);
}

/** A detail with the server's words replaced by the reader's. @param {string} action @param {string} detail */
function readable(action, detail) {
  if (action === "order.status") return words[`status_${/** @type {PlacedStatus} */ (detail)}`] ?? detail;
  if (action === "payment.taken") return words[`method_${/** @type {Method} */ (detail)}`] ?? detail;
  return detail.replace(/, (kitchen|till|manager)$/, (_, role) => `, ${words[`role_${/** @type {Role} */ (role)}`]}`);
}

/** What the staff have done, newest first. */
export class StaffLog {
  #list = make("ol");
  #nothing = make("p.hint", { hidden: true }, words.nothingDone);
  #trouble = make("p.warning", { role: "status" });
  #more = make("button", { type: "button", hidden: true, onclick: () => this.#read(this.#next) }, words.showMore);
  element = make(
    "section.log",
    null,
    make("h2", null, words.whatWasDone),
    this.#nothing,
    this.#list,
    this.#trouble,
    this.#more,
  );
  #next = "";

  load() {
    return this.#read("");
  }

  /** @param {string} token The page's; empty for the first. */
  async #read(token) {
    try {
      const query = token ? `&page_token=${encodeURIComponent(token)}` : "";
      /** @type {{ actions: Action[], nextPageToken?: string }} */
      const { actions, nextPageToken = "" } = await ask(`/staff-actions?page_size=20${query}`);
      // The log contains ids. The desk knows the numbers of the last orders.
      const orders = new Orders(() => {});
      const rows = actions.map((action) =>
        make(
          "li",
          null,
          make("span", null, make("b", null, action.name), ` ${told(action, orders)}`),
          make("time", null, dayAndTime(action.at)),
        )
      );
      if (token) this.#list.append(...rows);
      else this.#list.replaceChildren(...rows);
      this.#next = nextPageToken;
      this.#more.hidden = !nextPageToken;
      this.#nothing.hidden = this.#list.children.length > 0;
      write(this.#trouble, "");
    } catch (error) {
      write(this.#trouble, reason(error));
    }
  }
}
