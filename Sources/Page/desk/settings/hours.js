import { defaultService } from "../../client/fulfilment.js";
import { icon, make } from "../../shared/dom.js";
import { week } from "../../shared/hours.js";
import { locale } from "../../shared/text.js";
import { words } from "../data/words.js";
import { checkOption, rowList } from "../parts/fields.js";

/**
 * @import { Hours } from "../../shared/hours.js"
 * @import { Field } from "../data/shared-record.js"
 */

/** Such as `Mon`. @param {number} index @param {"short" | "long"} weekday */
const dayName = (index, weekday) =>
  new Intl.DateTimeFormat(locale, { weekday, timeZone: "UTC" }).format(Date.UTC(2024, 0, 1 + index));

/** @param {Hours} hours @param {() => void} remove */
function row(hours, remove) {
  const boxes = week.map((day, index) =>
    make("input", {
      type: "checkbox",
      value: day,
      checked: hours.days.includes(day),
      "aria-label": dayName(index, "long"),
    })
  );
  const opens = make("input", { type: "time", required: true, value: hours.opens });
  const closes = make("input", { type: "time", required: true, value: hours.closes });
  const hint = make("small", null, words.nextDay);
  const read = () => ({
    days: boxes.filter((box) => box.checked).map((box) => box.value),
    opens: opens.value,
    closes: closes.value,
  });
  const check = () => {
    boxes[0].setCustomValidity(boxes.some((box) => box.checked) ? "" : words.chooseDay);
    hint.hidden = !closes.value || closes.value > opens.value;
  };
  const element = make(
    "div.hours",
    { role: "group", "aria-label": words.openingHours, oninput: check },
    make("div.days", null, ...boxes.map((box, index) => make("label", null, box, dayName(index, "short")))),
    make(
      "div.times",
      null,
      make("label", null, make("span", null, words.opens), opens),
      make("label", null, make("span", null, words.closes), closes),
      make("button.round", { type: "button", "aria-label": words.removeHours, onclick: remove }, icon("cross")),
    ),
    hint,
  );
  check();
  return { element, read };
}

/** When the restaurant is open: any number of times, each on several days. @returns {Field} */
export function hoursField() {
  const { list, add, read, write } = rowList(row, words.addHours, (/** @type {Hours[]} */ all) => {
    const left = week.filter((day) => !all.some(({ days }) => days.includes(day)));
    return { days: left.length > 0 ? left : week, opens: "12:00", closes: "22:00" };
  });
  return {
    name: "openingHours",
    label: words.openingHours,
    element: make("div.all", null, list, add),
    get: read,
    set: write,
    clean: (/** @type {Hours[] | undefined} */ all) =>
      (all ?? []).map((hours) => ({
        days: week.filter((day) => hours.days.includes(day)),
        opens: hours.opens,
        closes: hours.closes,
      })),
  };
}

/**
 * Whether orders are refused outside of the opening hours. It is saved with the rest of `service` as it was last read.
 *
 * @returns {Field & { input: HTMLInputElement }}
 */
export function refusingField() {
  const { refusing, refusingHint } = words.serviceSettings;
  const { input, element } = checkOption(refusing, refusingHint);
  let stored = defaultService;
  return {
    name: "service",
    label: refusing,
    element,
    input,
    get: () => ({ ...stored, refusesWhileClosed: input.checked }),
    set: (service) => input.checked = service.refusesWhileClosed,
    clean: (service) => stored = service ?? defaultService,
  };
}
