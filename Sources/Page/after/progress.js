import { isSameDay } from "../shared/days.js";
import { icon, make, write } from "../shared/dom.js";
import { clock, dayAndTime, words } from "../shared/text.js";
import { outlook, steps, stepsOf } from "./steps.js";

/**
 * @import { OrderType } from "../client/fulfilment.js"
 * @import { Placed, Status } from "../client/placed.js"
 */

/** With its day, unless that is today. @param {number} time */
export const timeOf = (time) => isSameDay(time, Date.now()) ? clock(time) : dayAndTime(time);

/** A status in a word or two. @param {Status} status @param {OrderType} type */
export const stepName = (status, type) =>
  status === "ready" || status === "delivered" ? words.lastSteps[type][status] : words.steps[status];

/** The kitchen's progress with an order, in steps with their times. */
export class OrderProgress extends HTMLElement {
  #said = make("p.status", { role: "status" });
  #estimate = make("p.estimate", { "aria-live": "polite" });
  #steps = make(
    "ol.steps",
    { "aria-label": words.progress },
    steps.map(() => make("li", null, make("span.dot", null, icon("tick")), make("span"), make("time"))),
  );

  constructor() {
    super();
    this.append(this.#said, this.#estimate, this.#steps);
  }

  /** @param {Pick<Placed, "status" | "timeline" | "orderType" | "expectedAt" | "wantedAt">} order */
  show(order) {
    const { status, orderType, expectedAt = 0 } = order;
    write(this.#said, status === "ready" && words.readyAs[orderType] || words[`status_${status}`]);
    const kind = outlook(order, Date.now());
    write(
      this.#estimate,
      kind ? (kind === "late" ? words.runsLate : words.expected[orderType])(timeOf(expectedAt)) : "",
    );
    this.#steps.hidden = status === "cancelled";
    for (const [index, { step, isReached, at }] of stepsOf(order).entries()) {
      const row = this.#steps.children[index];
      row.classList.toggle("reached", isReached);
      row.ariaCurrent = step === status ? "step" : null;
      write(row.children[1], stepName(step, orderType));
      write(row.children[2], at ? timeOf(at) : "");
    }
  }
}

customElements.define("order-progress", OrderProgress);
