import { icon, make } from "../../shared/dom.js";
import { dayAndTime, money } from "../../shared/text.js";
import { dishLine } from "../parts/dish-line.js";

/**
 * An earlier order, which opens to show its dishes.
 *
 * @param {import("../../shared/dom.js").Child} lead
 * @param {{ createdAt: number, total?: number, currency?: string, items?: Parameters<typeof dishLine>[0][] }} order
 * @param {string} note
 */
export const pastRow = (lead, { createdAt, total = 0, currency = "", items = [] }, note) =>
  make(
    "li",
    null,
    make(
      "details.bag",
      null,
      make(
        "summary",
        null,
        make("b", null, lead),
        make("span", null, dayAndTime(createdAt)),
        make("span", null, money(total, currency)),
        make("small", null, note),
        icon("more"),
      ),
      make("ul", null, items.map(dishLine)),
    ),
  );
