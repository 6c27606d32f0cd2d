/**
 * The dishes of a menu's file with their marks and sizes, and what the owner should check.
 *
 * @module
 */

import { allergenLine, dietMark } from "../../../shared/dishes.js";
import { make } from "../../../shared/dom.js";
import { sentence } from "../../data/dishes.js";
import { words } from "../../data/words.js";
import { markOf } from "./choices.js";
import { few, fold, placeOf, pricesOf } from "./preview.js";
import { columnQuestion } from "./table.js";

/**
 * @import { Dish } from "../../../shared/dishes.js"
 * @import { Choices, Choose, Mark } from "./choices.js"
 * @import { Understood, Warning } from "./preview.js"
 */

/** @param {Mark} mark */
const markText = (mark) => words[mark === "non-veg" ? "nonVeg" : mark];

/** @param {Dish} dish @param {string} place Where on the page it is. @param {Choose} choose */
function markChoice(dish, place, choose) {
  const select = make(
    "select",
    {
      "aria-label": `${words.kind} · ${dish.name}`,
      "data-key": `${place} ${dish.name}`,
      onchange: () => choose(({ dishes }) => dishes.set(dish.name, select.value)),
    },
    .../** @type {Mark[]} */ (["unmarked", "veg", "vegan", "egg", "non-veg"]).map((value) =>
      make("option", { value, selected: value === markOf(dish) }, markText(value))
    ),
  );
  return select;
}

/**
 * @param {string} text
 * @param {string} key
 * @param {boolean} isOn
 * @param {(isOn: boolean) => void} change
 */
const tick = (text, key, isOn, change) =>
  make(
    "label.tick",
    null,
    make("input", { type: "checkbox", "data-key": key, checked: isOn, onchange: () => change(!isOn) }),
    text,
  );

/** Without it the menu is not replaced. @param {Understood} understood @param {Choices} choices @param {Choose} choose */
export function currencyChoice({ warnings, currency }, { ignoresCurrency }, choose) {
  const warning = warnings.find(({ code }) => code === "currency");
  return (warning || ignoresCurrency) && make(
    "div.warning",
    null,
    make("p", null, warning ? sentence(warning.message) : words.otherCurrency),
    tick(
      words.takeAsCurrency(currency),
      "currency",
      ignoresCurrency,
      (isOn) => choose((choices) => choices.ignoresCurrency = isOn),
    ),
  );
}

/**
 * A field for each number of sizes that the file does not name.
 *
 * @param {Understood} understood
 * @param {Choices} choices
 * @param {Choose} choose
 */
export function sizeChoices({ warnings, dishes }, choices, choose) {
  const unnamed = new Set(warnings.filter(({ code }) => code === "unnamed_sizes").map(({ name }) => name));
  const asked = dishes.filter(({ name }) => unnamed.has(name));
  const examples = new Map(asked.map(({ sizes = [] }) => [sizes.length, sizes.map(({ name }) => name)]));
  /** @param {number} count */
  const which = (count) => {
    const names = asked.filter(({ sizes }) => sizes?.length === count).map(({ name }) => name);
    return names.length > 0 && make("small.hint", null, names.slice(0, 3).join(", "), names.length > 3 && ", …");
  };
  return [...new Map([...examples, ...choices.sizes])].sort(([one], [other]) => one - other).map(([count, names]) =>
    make(
      "fieldset.size-names",
      null,
      make("legend", null, words.nameSizes(count)),
      which(count),
      ...names.map((value, place) => {
        const input = make("input", {
          value,
          maxLength: 120,
          "aria-label": `${words.size} ${place + 1}/${count}`,
          "data-key": `sizes ${count} ${place}`,
          onchange: () =>
            choose(({ sizes }) =>
              sizes.set(
                count,
                (sizes.get(count) ?? names).with(place, input.value.replaceAll(",", " ").trim() || value),
              )
            ),
        });
        return input;
      }),
    )
  );
}

/** The warnings by their kind. @param {Understood} understood @param {Choose} choose */
export function warningLists(understood, choose) {
  const { warnings, dishes } = understood;
  const byName = new Map(dishes.map((dish) => [dish.name, dish]));
  /** @param {Warning} warning */
  const line = (warning) => {
    const { code, name, row, column, message } = warning;
    if (column) return columnQuestion(column, understood, choose);
    const dish = ["meat", "mark"].includes(code) && byName.get(name ?? "");
    return make(
      "li",
      null,
      name ? make("b", null, name) : sentence(message),
      row && make("small", null, `${placeOf(warning)}: ${sentence(message)}`),
      dish && markChoice(dish, code, choose),
    );
  };
  return Object.entries(words.warningTitles).map(([code, title]) => {
    const some = warnings.filter((warning) => warning.code === code);
    const isOpen = code === "meat" || some.some(({ row }) => !row) || some.length <= few / 2;
    return some.length > 0 && fold(`warning ${code}`, title, some.length, isOpen, make("ul", null, ...some.map(line)));
  });
}

/** Asks for the marks that are missing, and leads to them. @param {Understood} understood @param {HTMLElement} preview */
export function marksQuestion({ dishes }, preview) {
  const count = dishes.filter(({ unmarked }) => unmarked).length;
  const onclick = () => {
    const list = /** @type {HTMLDetailsElement} */ (preview.querySelector('[data-key="dishes"]'));
    list.open = true;
    list.querySelector("input")?.focus();
    list.scrollIntoView();
  };
  return count > 0 &&
    make(
      "p.warning.ask-marks",
      null,
      words.askMarks(count),
      make("button", { type: "button", onclick }, words.markDishes),
    );
}

/**
 * All dishes by their sections.
 *
 * @param {Understood} understood
 * @param {Choices} choices
 * @param {Choose} choose
 */
export function dishList({ dishes, currency }, choices, choose) {
  const unmarked = dishes.filter((dish) => dish.unmarked).length;
  /** @type {Map<string | undefined, Dish[]>} */
  const sections = new Map();
  for (const dish of dishes) sections.get(dish.section)?.push(dish) ?? sections.set(dish.section, [dish]);
  /** @param {Dish} dish */
  const line = (dish) =>
    make(
      "li",
      null,
      make("b", null, dietMark(dish), dish.name),
      make("small", null, pricesOf(dish, currency), !dish.available && ` · ${words.soldOut}`),
      allergenLine(dish),
      markChoice(dish, "dish", choose),
    );
  return dishes.length > 0 && fold(
    "dishes",
    words.allDishes,
    dishes.length,
    true,
    (unmarked > 0 || choices.isRestVeg) && make(
      "div.warning",
      null,
      unmarked > 0 && make("p", null, words.unmarkedDishes(unmarked)),
      tick(words.restIsVeg, "rest", choices.isRestVeg, (isOn) => choose((choices) => choices.isRestVeg = isOn)),
    ),
    ...[...sections].map(([name, some]) =>
      make("section", null, sectionHeader(name, some, choices, choose), make("ul", null, ...some.map(line)))
    ),
  );
}

/**
 * One tap marks all dishes of a section, and a second one takes that back.
 *
 * @param {string | undefined} name
 * @param {Dish[]} dishes
 * @param {Choices} choices
 * @param {Choose} choose
 */
function sectionHeader(name, dishes, choices, choose) {
  const [key, title] = [name ?? "-", name ?? words.noSection];
  /** @param {"veg" | "non-veg"} mark @param {string} text */
  const button = (mark, text) => {
    const isChosen = choices.sections.get(key) === mark;
    return make("button", {
      type: "button",
      "aria-label": `${text} · ${title}`,
      "aria-pressed": `${isChosen}`,
      "data-key": `section ${mark} ${key}`,
      onclick: () =>
        choose((choices) => {
          if (isChosen) return void choices.sections.delete(key);
          choices.sections.set(key, mark);
          for (const { name } of dishes) choices.dishes.delete(name);
        }),
    }, text);
  };
  return make("header", null, make("h3", null, title), button("veg", words.allVeg), button("non-veg", words.allNonVeg));
}
