import { button, icon, make } from "../../../shared/dom.js";
import { words } from "../../data/words.js";
import { changed, labelled, rowList } from "../../parts/fields.js";
import { rateList, takeawayRates } from "./rates.js";

/**
 * @import { TaxClass } from "../../../client/api.d.ts"
 * @import { Dish } from "../../../shared/dishes.js"
 */

const texts = words.taxes;

/**
 * Some of many: each that is chosen is a button that removes it.
 *
 * @param {string} label
 * @param {Map<string, string>} names By value.
 * @param {string[]} values
 */
function picker(label, names, values) {
  const chosen = new Set(values);
  const chips = make("div.chips");
  const draw = () =>
    chips.replaceChildren(
      ...[...chosen].map((value) =>
        button([make("span.unseen", null, words.removeLine), names.get(value) ?? value, icon("cross")], () => {
          chosen.delete(value);
          draw();
          select.focus();
          changed(chips);
        })
      ),
    );
  const onchange = () => {
    chosen.add(select.value);
    select.value = "";
    draw();
    changed(chips);
  };
  const select = make(
    "select",
    { "aria-label": label, onchange },
    new Option(label, ""),
    [...names].map(([value, name]) => new Option(name, value)),
  );
  draw();
  return { elements: [chips, select], read: () => [...chosen].sort() };
}

/** @param {TaxClass} taxClass @param {() => void} remove @param {Dish[]} menu */
function row(taxClass, remove, menu) {
  const name = make("input", { required: true, maxLength: 40, placeholder: texts.example, value: taxClass.name });
  const rates = rateList();
  const takeaway = takeawayRates(rates.read);
  rates.write(taxClass.rates);
  takeaway.set(taxClass.takeawayRates);
  const sections = picker(
    texts.addSection,
    new Map(menu.flatMap(({ section }) => section ? [[section, section]] : [])),
    taxClass.sections ?? [],
  );
  const dishes = picker(texts.addDish, new Map(menu.map(({ id, name }) => [id, name])), taxClass.dishes ?? []);
  const parts = [
    labelled(texts.name, name),
    rates.list,
    rates.add,
    takeaway.element,
    ...sections.elements,
    ...dishes.elements,
    make("p.hint", null, texts.oldClients),
  ];
  return {
    element: make(
      "div.tax-class",
      { role: "group", "aria-label": texts.name },
      parts,
      button(texts.remove, remove, "quiet"),
    ),
    /** @returns {TaxClass} */
    read: () => ({
      name: name.value.trim(),
      rates: rates.read(),
      takeawayRates: takeaway.get(),
      sections: sections.read(),
      dishes: dishes.read(),
    }),
  };
}

/** Sections and dishes with rates of their own. @param {{ dishes: Dish[] }} menu */
export const classList = (menu) =>
  rowList(
    (/** @type {TaxClass} */ taxClass, remove) => row(taxClass, remove, menu.dishes),
    texts.add,
    () => /** @type {TaxClass} */ ({ name: "", rates: [] }),
  );
