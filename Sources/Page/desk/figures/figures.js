import { midnight, wallTime, zoneNamed } from "../../shared/days.js";
import { button, icon, make, write } from "../../shared/dom.js";
import { draw } from "../../shared/draw.js";
import { reason } from "../../shared/http.js";
import { numberFormat } from "../../shared/region.js";
import { clock, locale, money } from "../../shared/text.js";
import { ask } from "../data/api.js";
import { beginning, dayEnd, length, readSales } from "../data/sales.js";
import { words } from "../data/words.js";
import { choice } from "../parts/choice.js";
import { Plot } from "./plot.js";
import { InvoiceList, takings } from "./takings.js";

/**
 * @import { Dish, Sales, Span } from "../data/sales.js"
 * @import { View } from "../parts/view.js"
 */

/** How long it waits after a new order before it reads all again, without one, and after a failure, in milliseconds. */
const pauses = { order: 5000, none: 60_000, failed: 10_000 };
const fewDishes = 8;

/** @returns {View} */
export function open() {
  const view = new FiguresView();
  return {
    element: view.element,
    open: () => view.start(),
    close: () => view.stop(),
    event: ({ type }) => /^(order|invoice|bill)\./.test(type) && view.readSoon(pauses.order),
    gap: () => view.readSoon(pauses.order),
  };
}

class FiguresView {
  /** @type {Span} */
  #span = "day";
  /** How many days or weeks ago. */
  #ago = 0;
  #zone = zoneNamed();
  #isShown = false;
  /** @type {{ timer: ReturnType<typeof setTimeout>, at: number } | undefined} */
  #next;
  #readAt = 0;
  #title = make("h2");
  #earlier = this.#arrow("earlier", 1);
  #later = this.#arrow("later", -1);
  #trouble = make("p.warning", { role: "status" });
  #tiles = make("div.tiles");
  #plots = { total: new Plot(), orders: new Plot() };
  #takings = make("section.takings");
  #invoices = new InvoiceList();
  #dishes = make("section.dishes");
  #content = make(
    "div.content",
    { hidden: true },
    this.#tiles,
    this.#plots.total.element,
    this.#plots.orders.element,
    this.#takings,
    this.#invoices.element,
    this.#dishes,
  );
  element = make(
    "div.figures",
    null,
    make(
      "header",
      null,
      choice(words.figures, { day: words.day, week: words.week }, "day", (span) => {
        this.#span = span;
        this.#turn(0);
      }),
      make("div.turn", null, this.#earlier, this.#title, this.#later),
    ),
    this.#trouble,
    this.#content,
  );

  /** @param {"earlier" | "later"} name @param {number} step @returns {HTMLButtonElement} */
  #arrow(name, step) {
    const onclick = () => this.#turn(this.#ago + step);
    return make(`button.round.${name}`, { type: "button", "aria-label": words[name], onclick }, icon("more"));
  }

  start() {
    this.#isShown = true;
    this.#read();
  }

  stop() {
    this.#isShown = false;
    clearTimeout(this.#next?.timer);
    this.#next = undefined;
  }

  /** @param {number} pause */
  readSoon(pause) {
    const at = Date.now() + pause;
    if (!this.#isShown || this.#next && this.#next.at <= at) return;
    clearTimeout(this.#next?.timer);
    this.#next = { timer: setTimeout(() => this.#read(), pause), at };
  }

  /** @param {number} ago */
  #turn(ago) {
    this.#ago = ago;
    this.#content.hidden = true;
    this.#read();
  }

  async #read() {
    clearTimeout(this.#next?.timer);
    this.#next = undefined;
    const [span, ago] = [this.#span, this.#ago];
    const isWanted = () => span === this.#span && ago === this.#ago;
    try {
      const settings = await ask("/settings");
      this.#zone = zoneNamed(settings.timeZone);
      const start = beginning(span, wallTime(Date.now(), this.#zone), dayEnd(settings)) - ago * length(span);
      this.#name(start);
      const sales = await readSales(span, start, this.#zone);
      if (isWanted()) await this.#invoices.load(sales, this.#zone);
      if (!isWanted()) return;
      this.#show(sales, start);
      this.#readAt = Date.now();
      write(this.#trouble, "");
    } catch (error) {
      if (!isWanted()) return;
      write(this.#trouble, this.#content.hidden ? reason(error) : words.figuresOf(clock(this.#readAt)));
      this.readSoon(pauses.failed);
    }
    this.readSoon(pauses.none);
  }

  /** A wall time as text. @param {number} wall @param {Intl.DateTimeFormatOptions} options */
  #date = (wall, options) => new Intl.DateTimeFormat(locale, { timeZone: "UTC", ...options }).format(wall);

  /** @param {number} start */
  #name(start) {
    const isDay = this.#span === "day";
    const date = /** @type {const} */ ({ day: "numeric", month: "short" });
    const last = start + length("week") - length("day");
    const names = isDay ? [words.today, words.yesterday] : [words.thisWeek, words.lastWeek];
    const text = isDay
      ? this.#date(start, { weekday: "short", ...date })
      : new Intl.DateTimeFormat(locale, { timeZone: "UTC", ...date }).formatRange(start, last);
    const until = isDay && start !== midnight(start) && words.dayUntil(this.#date(start, { hour: "numeric" }));
    this.#title.replaceChildren(names[this.#ago] ?? "", make("small", null, until ? `${text}, ${until}` : text));
    this.#later.disabled = this.#ago === 0;
  }

  /** @param {Sales} sales @param {number} start */
  #show({ currency, steps, sum, before, dishes, taxes, received, reconciliation }, start) {
    const isDay = this.#span === "day";
    const amount = (/** @type {number} */ value) => money(value, currency);
    const past = this.#ago > 0
      ? words.weekEarlier
      : isDay
      ? words.lastDay(this.#date(start, { weekday: "long" }))
      : words.lastWeek;
    const isOver = !steps.some(({ isPresent }) => isPresent);
    const then = isOver ? past : words.byThen(
      past,
      this.#date(wallTime(Date.now(), this.#zone), {
        ...(isDay ? {} : { weekday: "short" }),
        hour: "numeric",
        minute: "2-digit",
      }),
    );
    this.#tiles.replaceChildren(
      tile(
        words.sold,
        amount(Math.round(sum.total)),
        `${then}: ${amount(Math.round(before.total))}`,
        change(sum.total, before.total),
      ),
      tile(words.orders, count(sum.orders), `${then}: ${count(before.orders)}`, change(sum.orders, before.orders)),
      tile(words.status_cancelled, count(sum.cancelled), `${then}: ${count(before.cancelled)}`),
    );
    const label = isDay
      ? new Intl.DateTimeFormat(locale, { timeZone: this.#zone, hour: "numeric" })
      : new Intl.DateTimeFormat(locale, { timeZone: this.#zone, weekday: "short" });
    const shown = (isDay ? busyHours(steps) : steps).map((step) => ({ ...step, label: label.format(step.from) }));
    const texts = {
      step: isDay ? words.hour : words.day,
      now: isDay ? this.#date(start, { weekday: "short", day: "numeric", month: "short" }) : words.thisWeek,
      before: past,
    };
    if (isDay && this.#ago === 0) texts.now = words.today;
    if (!isDay && this.#ago > 0) texts.now = words.thatWeek;
    const compact = numberFormat({
      notation: "compact",
      style: "currency",
      currency,
      currencyDisplay: "narrowSymbol",
      maximumFractionDigits: 1,
      minimumFractionDigits: 0,
    });
    this.#content.hidden = false;
    this.#plots.total.show(
      shown.map((step) => ({ ...step, now: step.total, before: step.before.total })),
      { ...texts, title: words.sold, exact: amount, short: (value) => compact.format(value) },
    );
    this.#plots.orders.show(
      shown.map((step) => ({ ...step, now: step.orders, before: step.before.orders, lost: step.cancelled })),
      { ...texts, title: words.orders, lost: words.status_cancelled, exact: count, short: count },
    );
    this.#takings.replaceChildren(...takings(sum, taxes, received, reconciliation, currency));
    this.#dishes.replaceChildren(...dishList(dishes, amount));
  }
}

/** @param {number} value */
const count = (value) => numberFormat().format(value);

/**
 * The hours from the first to the last order of both days, and some beside them if these are few.
 *
 * @param {Sales["steps"]} steps
 */
function busyHours(steps) {
  const isBusy = (/** @type {Sales["steps"][number]} */ { orders, cancelled, before, isPresent }) =>
    orders + cancelled + before.orders + before.cancelled > 0 || isPresent;
  let [first, last] = [steps.findIndex(isBusy), steps.findLastIndex(isBusy)];
  if (first < 0) return steps.slice(8);
  while (last - first < 7) {
    if (last < steps.length - 1) last++;
    if (first > 0 && last - first < 7) first--;
  }
  return steps.slice(first, last + 1);
}

/** @param {string} title @param {string} number @param {string} before @param {HTMLElement} [change] */
const tile = (title, number, before, change) =>
  make("section.tile", null, make("h3", null, title), make("p", null, make("b", null, number), change), before);

/**
 * How much more or less something is than before; missing if that says nothing.
 *
 * @param {number} now @param {number} before
 * @returns {HTMLElement | undefined}
 */
function change(now, before) {
  const percent = Math.round((now / before - 1) * 100);
  if (!before || !percent || percent > 500) return undefined;
  return make(percent > 0 ? "span.more" : "span.less", null, words.change(percent));
}

/** @param {Dish[]} dishes @param {(value: number) => string} amount */
function dishList(dishes, amount) {
  const most = Math.max(...dishes.map(({ quantity }) => quantity));
  const rows = dishes.map(({ dishName, quantity, total }, index) =>
    make(
      "li",
      { hidden: index >= fewDishes },
      make("b", null, `${quantity} ×`),
      make("span", null, dishName),
      make("span", null, amount(total)),
      draw("svg", { "aria-hidden": "true" }, draw("rect.now", { width: `${quantity / most * 100}%`, height: "100%" })),
    )
  );
  const more = button(words.moreDishes, () => {
    for (const row of rows) row.hidden = false;
    more.remove();
  }, "quiet");
  return [
    make("h3", null, words.bestDishes),
    rows.length > 0 ? make("ol", null, ...rows) : make("p.hint", null, words.nothingSold),
    ...(rows.length > fewDishes ? [more] : []),
  ];
}
