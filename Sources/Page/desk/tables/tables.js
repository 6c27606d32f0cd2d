import { openTable } from "../../client/sitting.js";
import { button, list, make, write } from "../../shared/dom.js";
import { reason } from "../../shared/http.js";
import { headCount, totalWithTips } from "../../shared/party.js";
import { attempt } from "../../shared/sheet.js";
import { clock, money } from "../../shared/text.js";
import { ask } from "../data/api.js";
import { groupOf, when } from "../data/bill-facts.js";
import { keepSettings, settings } from "../data/settings.js";
import { words } from "../data/words.js";
import { refill } from "../parts/refill.js";
import { sittingPage } from "./sitting-page.js";
import { readCodes, showCodes } from "./table-codes.js";

/**
 * @import { Sitting } from "../../client/sitting.js"
 * @import { Member } from "../data/api.js"
 * @import { Bills } from "../data/bills.js"
 * @import { Orders } from "../data/orders.js"
 * @import { Sittings } from "../data/sittings.js"
 * @import { View } from "../parts/view.js"
 */

/** @typedef {{ bills: Bills, orders: Orders, sittings: Sittings }} Known */

/** How long an unpaid bill is listed here, in milliseconds. It stays among the open ones of Payments. */
const recent = 24 * 3_600_000;

/** All tables, or one sitting. @param {Member} member @param {Known} known @returns {View} */
export function open(member, known) {
  const floor = new Floor(member, known);
  const element = make("div.floor");
  /** @type {ReturnType<typeof sittingPage> | undefined} */
  let page;
  return {
    element,
    turn: (id) => {
      page?.end();
      page = id ? sittingPage(id, member, known) : undefined;
      element.replaceChildren(page?.element ?? floor.element);
      if (!page) floor.read();
      scrollTo(0, 0);
    },
    event: ({ type, data }) => {
      if (type === "settings.updated") floor.follow(data);
      if (type.startsWith("order.")) page?.update();
    },
    gap: () => floor.read(),
  };
}

/** Each table with what is going on there, and the bills that parties have left unpaid. */
class Floor {
  #trouble = make("p.warning", { role: "status" });
  #nothing = make("p.hint", { hidden: true }, words.sitting.noTables);
  #tiles = make("ul.seats");
  #bills = make("ul.bills");
  #unpaid = make("section", { hidden: true }, make("h2", null, words.sitting.unpaid), this.#bills);
  /** @type {string[]} */
  #tables = [];
  #known;

  /** @param {Member} member @param {Known} known */
  constructor(member, known) {
    this.#known = known;
    const codes = button(words.tableCodes, async () => {
      await showCodes(member, known.sittings);
      await this.read();
    });
    const header = make("header", null, make("h2", null, words.tables), codes);
    this.element = make("div", null, header, this.#trouble, this.#nothing, this.#tiles, this.#unpaid);
    known.sittings.listen(() => this.#update());
    known.bills.listen(() => this.#update());
  }

  async read() {
    try {
      const [codes, found] = await Promise.all([readCodes(), ask("/settings")]);
      this.#tables = codes.map(({ table }) => table);
      this.#nothing.hidden = codes.length > 0;
      write(this.#trouble, "");
      this.follow(found);
    } catch (error) {
      write(this.#trouble, reason(error));
    }
  }

  /** @param {import("../data/settings.js").Settings} found */
  follow(found) {
    keepSettings(found);
    this.#update();
  }

  #update() {
    const { bills, sittings } = this.#known;
    // Until then a table that is taken would look free.
    if (!sittings.isLoaded) return;
    // Another device may have given a table its code.
    const tables = [...new Set([...this.#tables, ...sittings.open.map(({ table }) => table)])];
    const tiles = tables.map((table) => ({ table, sitting: sittings.at(table) }));
    list(this.#tiles, tiles, ({ table }) => table, () => make("li"), (tile, { table, sitting }) => {
      tile.className = sitting?.status ?? "free";
      if (sitting) return refill(tile, [taken(sitting)]);
      refill(tile, [this.#free(table)]);
    });

    const seated = new Set(sittings.open.map(({ id }) => id));
    const left = bills.in("open").filter(({ sittingId, updatedAt }) =>
      sittingId && !seated.has(sittingId) && updatedAt > Date.now() - recent
    );
    this.#unpaid.hidden = left.length === 0;
    const row = (/** @type {typeof left[0]} */ { orderId }) =>
      make("li", null, make("a", { href: `#tables/${orderId}` }));
    list(this.#bills, left, ({ orderId }) => orderId, row, (row, bill) =>
      refill(row.firstElementChild, [
        make("b", null, groupOf(bill)),
        make("span", null, words.missing(money(bill.owed, bill.currency))),
        make("small", null, when(bill.createdAt)),
        make("small", null, words.people(headCount(bill.shares))),
      ]));
  }

  /** @param {string} table */
  #free(table) {
    const name = words.atTable(table);
    const open = () => attempt(async () => this.#known.sittings.take(await openTable(ask, table)));
    return make(
      "div",
      null,
      make("b", null, name),
      make("span", null, words.sitting.free),
      settings.service?.staffOpenTables && button([words.sitting.open, make("span.unseen", null, name)], open),
    );
  }
}

/** @param {Sitting} sitting */
function taken(sitting) {
  const total = totalWithTips(sitting);
  const { id, table, status, openedAt, rounds, people, owed = total, currency = "" } = sitting;
  const say = words.sitting;
  return make(
    "a",
    { href: `#tables/${id}` },
    make("b", null, words.atTable(table)),
    status === "bill_requested" && make("strong", null, say.billPlease),
    rounds.length === 0 ? make("span", null, say.nothingYet) : [
      make("span.sum", null, money(total, currency)),
      owed < total && make("span", null, words.missing(money(owed, currency))),
      make("span", null, say.rounds(rounds.length)),
      make("span", null, words.people(headCount(people))),
    ],
    make("time", null, say.since(clock(openedAt))),
  );
}
