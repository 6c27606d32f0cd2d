import { day } from "../../shared/days.js";
import { icon, make } from "../../shared/dom.js";
import { words } from "../data/words.js";
import { rowList } from "../parts/fields.js";

/** @import { ClosedDates } from "../../shared/closed-dates.js" */

const texts = words.closedDates;

/** @param {ClosedDates} dates @param {() => void} remove */
function row(dates, remove) {
  const from = make("input", { type: "date", required: true, min: "1971-01-01", max: "9998-12-31", value: dates.from });
  const to = make("input", { type: "date", value: dates.to ?? "" });
  const limit = () => {
    to.min = from.value;
    to.max = from.value && new Date(from.valueAsNumber + 365 * day).toISOString().slice(0, 10);
  };
  from.addEventListener("input", limit);
  limit();
  const element = make(
    "div.hours",
    { role: "group", "aria-label": texts.title },
    make(
      "div.dates",
      null,
      make("label", null, make("span", null, texts.from), from),
      make("label", null, make("span", null, texts.to), to),
      make("button.round", { type: "button", "aria-label": texts.remove, onclick: remove }, icon("cross")),
    ),
  );
  return { element, read: () => ({ from: from.value, to: to.value || undefined }) };
}

/** The days on which the restaurant does not open. @returns {import("../data/shared-record.js").Field} */
export function closedDatesField() {
  const { list, add, read, write } = rowList(row, texts.add, () => ({ from: "" }));
  return {
    name: "closedDates",
    label: texts.title,
    element: make("div.all", null, make("p.hint", null, texts.hint), list, add),
    get: read,
    set: write,
    clean: (/** @type {ClosedDates[] | undefined} */ all) => (all ?? []).map(({ from, to }) => ({ from, to })),
  };
}
