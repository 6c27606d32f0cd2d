import { make, write } from "../shared/dom.js";
import { draw } from "../shared/draw.js";
import { ask, reason } from "./api.js";
import { historyMinutes, p99ByMinute, recentFailovers } from "./cluster.js";
import { count, duration, several, wholeSeconds } from "./texts.js";

/**
 * @import { RecentOrders } from "../client/api.d.ts"
 * @import { Cluster } from "./api.js"
 * @import { Process } from "./cluster.js"
 */

/** Counting orders reads the store. */
const ordersIntervalMillis = 15_000;
const maxFailovers = 5;

/** The last quarter of an hour: orders, latency, failovers and the busiest tenants. */
export class History {
  #orders = new Panel();
  #latency = new Panel();
  #failovers = new Panel();
  #tenants = new Panel();
  element = make(
    "section.history",
    null,
    make("h2", null, `Last ${historyMinutes} minutes`),
    ...[this.#orders, this.#latency, this.#failovers, this.#tenants].map(({ element }) => element),
  );

  constructor() {
    this.#pollOrders();
  }

  /** @param {Cluster} cluster @param {readonly Process[]} processes */
  show(cluster, processes) {
    const p99 = p99ByMinute(processes);
    const highest = Math.max(...p99);
    this.#latency.show(highest > 0 ? `p99 up to ${duration(highest)}` : "No operations", bars(p99, duration));
    const failovers = recentFailovers(cluster);
    this.#failovers.show(
      several(failovers.length, "failover"),
      rows(
        failovers.slice(0, maxFailovers).map(({ name, millisAgo }) => [name, `${wholeSeconds(millisAgo)} ago`]),
      ),
    );
  }

  async #pollOrders() {
    try {
      /** @type {RecentOrders} */
      const { ordersByMinute, busiestTenants } = await ask("/orders");
      this.#orders.show(several(ordersByMinute.reduce((a, b) => a + b, 0), "order"), bars(ordersByMinute, count));
      this.#tenants.show("Busiest tenants", rows(busiestTenants.map(({ id, orders }) => [id, count(orders)])));
    } catch (error) {
      this.#orders.show("Orders", make("p", null, reason(error)));
      this.#tenants.show("Busiest tenants", make("p", null, count(undefined)));
    }
    setTimeout(() => this.#pollOrders(), ordersIntervalMillis);
  }
}

class Panel {
  #title = make("h3", null, "…");
  element = make("div", null, this.#title, make("p"));

  /** @param {string} title @param {Element} content */
  show(title, content) {
    write(this.#title, title);
    if (!content.isEqualNode(this.element.lastChild)) this.element.lastChild.replaceWith(content);
  }
}

/** One bar for each minute. @param {number[]} values @param {(value: number) => string} format */
function bars(values, format) {
  const highest = Math.max(1, ...values);
  const label = `By minute, oldest first: ${values.map(format).join(", ")}`;
  return draw(
    "svg",
    { viewBox: `0 0 ${values.length} 1`, preserveAspectRatio: "none", role: "img", "aria-label": label },
    ...values.map((value, index) => {
      const height = Math.max(value / highest, 0.02);
      return draw(
        value > 0 ? "rect" : "rect.none",
        { x: index + 0.1, y: 1 - height, width: 0.8, height },
        draw("title", {}, format(value)),
      );
    }),
  );
}

/** @param {string[][]} pairs */
const rows = (pairs) =>
  make("dl", null, ...pairs.flatMap(([name, value]) => [make("dt", { title: name }, name), make("dd", null, value)]));
