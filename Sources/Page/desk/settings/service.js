/**
 * Which orders a restaurant takes, where to and when.
 *
 * @module
 */

import { defaultService } from "../../client/fulfilment.js";
import { make } from "../../shared/dom.js";
import { Refused } from "../../shared/http.js";
import { ask, restaurant } from "../data/api.js";
import { guestRule } from "../data/settings.js";
import { SharedRecord } from "../data/shared-record.js";
import { words } from "../data/words.js";
import { checkOption, numberInput, radioField } from "../parts/fields.js";
import { symbol } from "../parts/price-field.js";
import { RecordForm, section } from "../parts/record-form.js";
import { areaList } from "./areas.js";
import { proposeZone, zoneField } from "./zone.js";

/**
 * @import { OrderType, Service } from "../../client/fulfilment.js"
 * @import { Member } from "../data/api.js"
 * @import { Field } from "../data/shared-record.js"
 */

const texts = words.serviceSettings;
/** @type {OrderType[]} */
const allTypes = ["dine-in", "takeaway", "delivery"];
const mostDaysAhead = 7;

/** With all fields, always in the same order. @param {Partial<Service>} [stored] @returns {Service} */
function clean(stored) {
  const { ordersPerQuarter, tablesPay, ...service } = { ...defaultService, ...stored };
  const orderTypes = allTypes.filter((type) => service.orderTypes.includes(type));
  return { ...service, orderTypes, ordersPerQuarter, tablesPay };
}

/**
 * @param {keyof Service} name
 * @param {string} label
 * @param {string} unit
 * @param {string} hint
 */
function count(name, label, unit, hint) {
  const number = numberInput(label, 0, unit);
  Object.assign(number.input, { name, inputMode: "numeric" });
  return { ...number, element: make("div", null, number.element, make("small.hint", null, hint)) };
}

/**
 * All of `service`.
 *
 * @param {Text} currency
 * @param {Record<"types" | "times", HTMLElement>} [notes] What else two of its sections show. Without them it shows
 * only order types and areas, and the rest stays as it is.
 * @returns {Field}
 */
export function serviceField(currency, notes) {
  const types = allTypes.map((type) => checkOption(words[`type_${type}`], texts.typeHints[type]));
  const areas = areaList(currency);
  const cooking = count("preparationMinutes", texts.preparation, words.minutes, texts.preparationHint);
  const riding = count("deliveryMinutes", texts.riding, words.minutes, texts.ridingHint);
  const limit = count("ordersPerQuarter", texts.limit, "", texts.limitHint);
  const days = make(
    "select",
    null,
    Array.from({ length: mostDaysAhead + 1 }, (_, days) => new Option(texts.days(days), `${days}`)),
  );
  const opening = checkOption(texts.staffOpenTables, texts.staffOpenHint);
  const automatic = { ...texts.payRules[""], hint: texts.payRules[restaurant.defaultTablesPay ?? ""].hint };
  const paying = radioField("tablesPay", texts.tablesPay, { ...texts.payRules, "": automatic }, "");
  const delivery = section(texts.areas, areas.element, riding.element);
  const chosen = () => allTypes.filter((_, index) => types[index].input.checked);
  const show = () => {
    types[0].input.setCustomValidity(chosen().length > 0 ? "" : texts.chooseType);
    delivery.hidden = !chosen().includes("delivery");
    areas.check(!delivery.hidden);
    riding.input.disabled = delivery.hidden;
  };
  cooking.input.required = true;
  // It is changed beside the opening hours.
  let refusesWhileClosed = false;
  return {
    name: "service",
    label: texts.title,
    element: make(
      "div.parts.service",
      { oninput: show },
      make(
        "div",
        null,
        section(texts.types, make("div.all", null, types.map(({ element }) => element)), ...notes ? [notes.types] : []),
        delivery,
      ),
      notes && make(
        "div",
        null,
        section(
          texts.times,
          cooking.element,
          limit.element,
          make("label", null, make("span", null, texts.daysAhead), days),
          notes.times,
        ),
        section(texts.tables, opening.element, paying),
      ),
    ),
    get: () =>
      clean({
        orderTypes: chosen(),
        deliveryAreas: areas.read(),
        ordersPerQuarter: limit.read() || undefined,
        preparationMinutes: cooking.read(),
        deliveryMinutes: riding.read(),
        daysAhead: Number(days.value),
        refusesWhileClosed,
        staffOpenTables: opening.input.checked,
        tablesPay: paying.get() || undefined,
      }),
    set: (/** @type {Service} */ service) => {
      for (const [index, type] of allTypes.entries()) types[index].input.checked = service.orderTypes.includes(type);
      areas.write(service.deliveryAreas);
      limit.write(service.ordersPerQuarter ?? 0);
      cooking.write(service.preparationMinutes);
      riding.write(service.deliveryMinutes);
      days.value = `${service.daysAhead}`;
      opening.input.checked = service.staffOpenTables;
      paying.set(service.tablesPay ?? "");
      show();
    },
    clean: (stored) => {
      refusesWhileClosed = stored?.refusesWhileClosed ?? false;
      return clean(stored);
    },
  };
}

/** Writes the sign of the menu's currency, if there is a menu. @param {Text} currency */
export async function readSymbol(currency) {
  try {
    currency.data = symbol((await ask("/menu/charges")).currency);
  } catch (error) {
    if (!(error instanceof Refused) || error.code !== "menu_not_found") throw error;
  }
}

/** @param {Member} member */
export function serviceForm(member) {
  const [currency, zone] = [new Text(), zoneField()];
  const noVisitors = make("p.hint", { hidden: true }, texts.noVisitors(words.guests, words.guestRules.anybody.title));
  const service = serviceField(currency, { types: noVisitors, times: zone.element });
  let takesVisitors = true;
  const read = async () => {
    const settings = await ask("/settings");
    takesVisitors = guestRule(settings, member) === "anybody";
    zone.element.hidden = Boolean(settings.timeZone);
    return settings;
  };
  const record = new SharedRecord([service, zone], { path: "/settings", method: "PATCH", read });
  service.element.addEventListener("input", () => proposeZone(zone));
  return new RecordForm([record], service.element, {
    load: async () => {
      await readSymbol(currency);
      return record.load();
    },
    changed: () => {
      noVisitors.hidden = takesVisitors || service.get().orderTypes.join() === "dine-in";
    },
  });
}
