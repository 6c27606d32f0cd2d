import { dishLine } from "../cart/cart.js";
import { begin } from "../order/begin.js";
import { button, make } from "../shared/dom.js";
import { dayAndTime, money, wishes, words } from "../shared/text.js";

/**
 * @import { Item } from "../client/stonepot.d.ts"
 * @import { PlacedStatus } from "../shared/entry.js"
 * @import { Customer } from "./customer.js"
 */

const charged = /** @type {const} */ (["tax", "delivery", "tip", "discount"]);

/**
 * An order placed with the kitchen.
 *
 * @typedef {object} Placed
 * @property {string} id
 * @property {string} currency
 * @property {(Pick<Item, "dishName" | "quantity" | "price" | "size" | "options" | "customization"> & { addedBy?: string })[]} items
 * @property {Partial<Record<typeof charged[number], { amount: number }>>} [charges]
 * @property {number} total
 * @property {PlacedStatus} status
 * @property {number} createdAt
 */

/**
 * The customer's orders, alone and with others, for looking up and ordering again.
 *
 * @param {Customer} customer
 */
export async function history({ restaurant, name, ask }) {
  const all = make("ul.history");
  /** @type {{ row: HTMLElement, text: string }[]} */
  const rows = [];
  const nothing = make("p.nothing", null, words.noOrders);
  const search = make("input", {
    type: "search",
    placeholder: words.searchOrders,
    "aria-label": words.searchOrders,
    oninput: async () => {
      filter();
      // The search may match orders that are not loaded yet.
      while (next && rows.every(({ row }) => row.hidden)) await read();
    },
  });
  const filter = () => {
    const wanted = search.value.trim().toLocaleLowerCase();
    for (const { row, text } of rows) row.hidden = !text.includes(wanted);
    nothing.hidden = rows.some(({ row }) => !row.hidden);
  };
  const more = button(words.older, () => read());
  let next = "";

  /** @type {Promise<void> | undefined} */
  let reading;
  const read = () => reading ??= readMore().finally(() => reading = undefined);
  const readMore = async () => {
    /** @type {{ orders: Placed[], nextPageToken?: string }} */
    const { orders, nextPageToken } = await ask(`/orders${next}`);
    next = nextPageToken ? `?page_token=${encodeURIComponent(nextPageToken)}` : "";
    more.hidden = !next;
    for (const order of orders) {
      const row = rowOf(order);
      const text = [...row.querySelectorAll("summary, li")].map((part) => part.textContent).join(" ")
        .toLocaleLowerCase();
      rows.push({ row, text });
      all.append(row);
    }
    filter();
  };

  /** @param {Placed} order */
  const rowOf = ({ items, charges = {}, total, currency, status, createdAt }) => {
    const mine = items.filter(({ addedBy }) => !addedBy || addedBy === name);
    /** @param {Placed["items"]} again @param {string} text */
    const repeat = (again, text) => button(text, () => begin(restaurant, { again }));
    return make(
      "li",
      null,
      make(
        "details",
        { name: "order" },
        make(
          "summary",
          null,
          make("span", null, dayAndTime(createdAt), make("small", null, words[`status_${status}`])),
          // Not an <output>, because browsers do not follow links in one.
          make("span", null, money(total, currency)),
        ),
        make(
          "ul",
          null,
          ...items.map((item) =>
            dishLine(
              item,
              [wishes(item), item.addedBy].filter(Boolean).join(" · "),
              money(Math.round(item.price * item.quantity * 1000) / 1000, currency),
            )
          ),
          ...charged.filter((name) => charges[name]?.amount).map((name) => {
            const amount = charges[name]?.amount ?? 0;
            return make(
              "li",
              null,
              make("span", null, words[name]),
              make("span", null, money(name === "discount" ? -amount : amount, currency)),
            );
          }),
        ),
        make(
          "div.ways",
          null,
          mine.length > 0 && mine.length < items.length && repeat(mine, words.mineAgain),
          repeat(items, words.allAgain),
          button(words.print, () => print()),
        ),
      ),
    );
  };

  await read();
  return make("section", null, make("h3", null, words.mine), make("search.find", null, search), nothing, all, more);
}
