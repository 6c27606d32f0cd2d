/**
 * What guests choose with a dish: extras, and groups of options.
 *
 * @module
 */

import { button, icon, make, write } from "../../shared/dom.js";
import { typedNumber } from "../../shared/number.js";
import { words } from "../data/words.js";
import { askGroup, copyField, ruleOf } from "./copies.js";
import { labelled, limits, nameInput, requireDifferent, Rows } from "./inputs.js";
import { nameKey, plainGroup } from "./merge.js";
import { optionsField } from "./options.js";

/**
 * @import { Dish, OptionGroup } from "../../shared/dishes.js"
 * @import { Copy } from "./copies.js"
 */

/**
 * @typedef {object} Row
 * @property {HTMLDetailsElement} element
 * @property {HTMLInputElement} name
 * @property {(path: string) => OptionGroup} read
 * @property {() => Copy | undefined} copy
 */

/** Whether guests must choose, and how many. @param {OptionGroup} group @param {() => number} count Of the options. */
function ruleField(group, count) {
  const { min, max } = plainGroup(group);
  const isRequired = make("input", { type: "checkbox", checked: min > 0 });
  const number = { inputMode: "numeric", autocomplete: "off" };
  const least = make("input", { ...number, value: `${min || 1}`, required: true });
  const most = make("input", { ...number, value: `${max ?? ""}`, placeholder: words.all });
  const leastLabel = labelled(words.atLeast, least);
  const read = () => ({
    min: isRequired.checked ? typedNumber(least.value) : 0,
    max: most.value.trim() ? typedNumber(most.value) : undefined,
  });
  /** @param {number} number */
  const isCount = (number) => Number.isInteger(number) && number >= 1 && number <= limits.options;
  return {
    element: make(
      "div.group-rule",
      null,
      make("label.tick", null, isRequired, words.mustChoose),
      leastLabel,
      labelled(words.atMost, most),
    ),
    read,
    check: () => {
      const { min, max } = read();
      const noCount = words.noCount(limits.options);
      leastLabel.hidden = least.disabled = !isRequired.checked;
      least.setCustomValidity(!isCount(min) ? noCount : min > (count() || 1) ? words.tooFewOptions(count()) : "");
      // Programs may have stored a larger one.
      const isKept = max === group.max;
      most.setCustomValidity(
        max === undefined ? "" : !isKept && !isCount(max) ? noCount : max < min ? words.maxBelowMin : "",
      );
    },
  };
}

/**
 * @param {Dish | undefined} dish
 * @param {Dish[]} others The other dishes of the menu.
 * @param {string} [currency]
 */
export function choicesField(dish, others, currency) {
  const extras = optionsField(dish?.options ?? [], currency, { name: words.extraName, add: words.addExtra });
  const extrasCopy = copyField(others, words.copyExtrasTo, { name: "", options: dish?.options ?? [] });
  const updateExtras = () => extrasCopy.element.hidden = others.length === 0 || extras.names().length === 0;
  extras.element.addEventListener("input", updateExtras);
  updateExtras();

  /** @type {Rows<Row>} */
  const rows = new Rows("div.group-rows", limits.groups, words.addGroup, () => {
    add({ name: "", min: 1, max: 1, options: [] }, true).name.focus();
  });
  rows.element.addEventListener("input", () => requireDifferent(rows.all.map(({ name }) => name), words.groupTwice));

  /** @param {OptionGroup} group @param {boolean} isOpen @returns {Row} */
  const add = (group, isOpen) => {
    const name = Object.assign(nameInput(group.name), { placeholder: words.groupExample });
    const options = optionsField(group.options, currency, {
      name: words.optionName,
      add: words.addOption,
      isNeeded: true,
    });
    const rule = ruleField(group, () => options.names().length);
    const copy = copyField(others, words.copyGroupTo, group);
    const [title, summary] = [make("b"), make("small")];
    const update = () => {
      rule.check();
      const names = options.names();
      write(title, name.value.trim() || words.newGroup);
      write(summary, names.length > 0 ? `${ruleOf(rule.read(), names.length)} · ${names.join(", ")}` : "");
    };
    update();
    const element = make(
      "details.option-group",
      { open: isOpen, oninput: update },
      make("summary", null, make("span", null, title, summary), icon("more")),
      make(
        "div",
        null,
        labelled(words.groupName, name),
        options.element,
        rule.element,
        copy.element,
        make(
          "div.row-tools",
          null,
          rows.mover(() => row, "up"),
          rows.mover(() => row, "down"),
          button(words.removeGroup, () => rows.remove(row), "danger"),
        ),
      ),
    );
    /** @type {Row} */
    const row = {
      element,
      name,
      read: (path) => {
        name.dataset.field = `${path}.name`;
        return { name: name.value.trim(), ...rule.read(), options: options.read(`${path}.options`) };
      },
      copy: () => copy.read(name.value.trim()),
    };
    return rows.add(row);
  };
  for (const group of dish?.optionGroups ?? []) add(group, false);

  const take = async () => {
    const group = await askGroup(others, currency);
    if (!group) return;
    if (group.name) return rows.isFull ? rows.button.click() : add(group, true).name.focus();
    const known = new Set(extras.names().map(nameKey));
    extras.add(group.options.filter(({ name }) => !known.has(nameKey(name))));
  };
  const canTake = others.some(({ options, optionGroups }) => options?.length || optionGroups?.length);

  /** @param {string} title @param {string} hint @param {HTMLElement[]} content */
  const part = (title, hint, ...content) =>
    make("fieldset.dish-part", null, make("legend", null, title), make("p.hint", null, hint), ...content);
  return {
    elements: [
      part(words.optionGroups, words.optionGroupsHint, rows.element, rows.adder),
      part(words.dishExtras, words.dishExtrasHint, extras.element, extrasCopy.element),
      canTake && button(words.takeGroup, take),
    ],
    /** @returns {Pick<Dish, "options" | "optionGroups">} */
    read: () => ({
      options: extras.read("options"),
      optionGroups: rows.all.map((row, place) => row.read(`optionGroups[${place}]`)),
    }),
    /** What other dishes shall get, too. */
    copies: () =>
      [extrasCopy.element.hidden ? undefined : extrasCopy.read(""), ...rows.all.map(({ copy }) => copy())]
        .filter((copy) => copy !== undefined),
  };
}
