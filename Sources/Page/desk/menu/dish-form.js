/**
 * A dish with everything that it can have.
 *
 * @module
 */

import { randomName } from "../../client/stonepot.js";
import { dietMark, kindOf } from "../../shared/dishes.js";
import { button, icon, make } from "../../shared/dom.js";
import { capital, Refused, Unanswered } from "../../shared/http.js";
import { say, sheet } from "../../shared/sheet.js";
import { said } from "../data/dishes.js";
import { words } from "../data/words.js";
import { confirm } from "../parts/confirm.js";
import { sendForm } from "../parts/form.js";
import { aliasesField, listField } from "./aliases.js";
import { choicesField } from "./groups.js";
import { labelled, limits, nameInput } from "./inputs.js";
import { nameKey } from "./merge.js";
import { pictureField } from "./pictures/field.js";
import { Unsaved, withForm, withoutCopies } from "./saving.js";
import { sectionsOf, withDishesBack } from "./sections/moves.js";
import { sizesField } from "./sizes.js";

/**
 * @import { Dish } from "../../shared/dishes.js"
 * @import { Dishes } from "../data/dishes.js"
 * @import { Typed } from "./merge.js"
 */

/** @type {Record<"veg" | "vegan" | "egg" | "nonVeg" | "unmarked", Pick<Dish, "type" | "diet" | "unmarked">>} */
export const kinds = {
  veg: { type: "veg", diet: undefined, unmarked: undefined },
  vegan: { type: "veg", diet: "vegan", unmarked: undefined },
  egg: { type: "non-veg", diet: "egg", unmarked: undefined },
  nonVeg: { type: "non-veg", diet: undefined, unmarked: undefined },
  unmarked: { type: "non-veg", diet: undefined, unmarked: true },
};
export const kindNames = /** @type {(keyof typeof kinds)[]} */ (Object.keys(kinds));

/**
 * @param {Dishes} dishes
 * @param {Dish | undefined} dish None for a new one.
 * @param {() => void} close Called when it is saved.
 * @param {string} [firstSection] Of a new dish.
 * @returns {HTMLFormElement}
 */
export function dishForm(dishes, dish, close, firstSection = "") {
  const { dishes: known = [], currency } = dishes.menu ?? {};
  const sections = [...sectionsOf(known).keys()].filter(Boolean);
  const options = make(
    "datalist",
    { id: `sections-${randomName()}` },
    ...sections.map((value) => make("option", { value })),
  );
  const name = nameInput(dish?.name);
  const section = make("input", {
    autocomplete: "off",
    maxLength: limits.name,
    value: dish?.section ?? firstSection,
    list: options.id,
  });
  const description = make("textarea", { rows: 2, maxLength: limits.description, value: dish?.description ?? "" });
  const present = dish && kindOf(dish);
  const radios = kindNames.map((value) =>
    make("input", { type: "radio", name: "kind", value, required: true, checked: value === present })
  );
  const spicy = make("input", { type: "checkbox", checked: dish?.spicy === true });
  const prices = sizesField(dish, currency);
  const picture = pictureField(dish?.image);
  const choices = choicesField(dish, known.filter(({ id }) => id !== dish?.id), currency);
  const allergens = listField(dish?.allergens, words.allergensField, 30);
  const aliases = aliasesField(dish);
  const aliasesHint = make("p.hint", { id: `aliases-${randomName()}` }, words.aliasesHint);
  aliases.input.setAttribute("aria-describedby", aliasesHint.id);
  for (
    const [field, input] of Object.entries({
      name,
      section,
      description,
      allergens: allergens.input,
      aliases: aliases.input,
    })
  ) {
    input.dataset.field = field;
  }

  /** The spelling of the section that the menu has, if it has it. @param {string} text */
  const sectionFor = (text) =>
    sections.includes(text) ? text : sections.find((one) => nameKey(one) === nameKey(text)) ?? (text || undefined);

  const id = dish?.id ?? randomName();
  /** @type {Typed[]} */
  const unanswered = [];
  /** @type {Dish | undefined} */
  let overruled;
  /** @type {ReturnType<typeof withForm> | undefined} */
  let sent;
  const send = async () => {
    if (!await picture.arrived()) throw new Unsaved(words.pictureNotSent);
    for (const input of form.querySelectorAll(".sizes input, .option-list input")) input.removeAttribute("data-field");
    const typed = {
      name: name.value.trim(),
      section: sectionFor(section.value.trim()),
      description: description.value.trim() || undefined,
      image: picture.read(),
      ...kinds[/** @type {keyof typeof kinds} */ (radios.find(({ checked }) => checked).value)],
      spicy: spicy.checked,
      ...prices.read(),
      allergens: allergens.read(),
      aliases: aliases.read(),
      ...choices.read(),
    };
    const copies = choices.copies();
    try {
      await dishes.edit((all) =>
        (sent = withForm(all, { id, opened: dish, typed, unanswered, copies, overruled })).dishes
      );
    } catch (error) {
      if (error instanceof Unanswered || error instanceof Refused && error.code === "outcome_unknown") {
        unanswered.push(typed);
        // Without a connection, the next save finds the newer menu by its version.
        dishes.read().catch(() => {});
      }
      throw error;
    }
    close();
    const copied = sent?.copied ?? [];
    if (copied.length === 0) return say(dish ? words.saved : words.dishAdded(typed.name));
    say(words.copiedTo(copied.length), {
      label: words.undo,
      act: () => dishes.edit((all) => withoutCopies(all, copied)).catch((error) => say(said(error))),
    });
  };

  /** @param {unknown} error */
  const explain = (error) => {
    if (error instanceof Unsaved) {
      overruled = error.theirs ?? overruled;
      if (error.field) pointAt(form, error.field, error.message);
      return error.message;
    }
    const refusal = error instanceof Refused ? error.message : "";
    const [, place, field, rule] = /^dishes\[(\d+)\]\.(\S+?)(?:\[\d+\])? (.*)/s.exec(refusal) ?? [];
    if (field && Number(place) === sent?.place) pointAt(form, field, capital(rule));
    return said(error);
  };

  const content = [
    labelled(words.name, name),
    labelled(words.section, section),
    options,
    make(
      "fieldset.kinds",
      null,
      make("legend", null, words.kind),
      ...radios.map((radio, index) =>
        make("label.option", null, radio, kindMark(kindNames[index]), make("span", null, words[kindNames[index]]))
      ),
      make("label.option", null, spicy, icon("chilli"), make("span", null, words.spicy)),
    ),
    prices.element,
    labelled(words.description, description),
    picture.element,
    ...choices.elements,
    allergens.element,
    make("div", null, aliases.element, aliasesHint),
  ];
  const form = sendForm("form.dish-form", content, dish ? words.save : words.addDish, send, explain);
  // The form is long, so its button and what it says stay in view.
  form.append(make("div.form-end", null, ...[...form.children].slice(-2)));
  // A browser cannot point at a wrong field that is folded away.
  form.addEventListener("invalid", ({ target }) => {
    /** @type {Element} */ (target).closest("details")?.setAttribute("open", "");
  }, true);
  picture.dropOn(form);
  return form;
}

/** Shows a refusal at its field. @param {HTMLFormElement} form @param {string} field @param {string} text */
function pointAt(form, field, text) {
  const inputs = form.querySelectorAll(/** @type {"input"} */ ("[data-field]"));
  const input = [...inputs].find(({ dataset }) => dataset.field === field);
  input?.setCustomValidity(text);
  input?.reportValidity();
  // The cure may be in another field. This runs before the fields' own checks.
  form.addEventListener("input", () => input?.setCustomValidity(""), { once: true, capture: true });
}

/** The text beside it says the same. @param {keyof typeof kinds} kind */
function kindMark(kind) {
  const mark = dietMark(kinds[kind]);
  mark.removeAttribute("role");
  mark.removeAttribute("aria-label");
  return mark;
}

/**
 * @param {Dishes} dishes
 * @param {Dish} [dish] None for a new one.
 * @param {string} [section] Of a new one.
 */
export function editDish(dishes, dish, section) {
  let isChanged = false;
  let close = () => {};
  const finish = () => {
    isChanged = false;
    close();
  };
  const form = dishForm(dishes, dish, finish, section);
  form.addEventListener("input", () => isChanged = true);
  const open = async () => {
    await sheet(dish?.name ?? words.newDish, (closeSheet) => {
      close = closeSheet;
      return [form, dish && button(words.removeDish, async () => await remove(dishes, dish) && finish(), "danger")];
    });
    // A tap beside the sheet must not cost twenty options.
    if (isChanged) say(words.dishNotSaved, { label: words.reopenDish, act: open });
  };
  return open();
}

/** @param {Dishes} dishes @param {Dish} dish */
async function remove(dishes, dish) {
  if (!await confirm(`${words.removeDish}: ${dish.name}`, [words.sureToRemoveDish], words.remove)) return false;
  let place = 0;
  /** @type {Dish | undefined} */
  let removed;
  try {
    await dishes.edit((all) => {
      place = all.findIndex(({ id }) => id === dish.id);
      removed = all[place];
      return all.filter(({ id }) => id !== dish.id);
    });
  } catch (error) {
    say(said(error));
    return false;
  }
  const back = removed;
  say(
    words.dishRemoved(dish.name),
    back && {
      label: words.undo,
      act: () => dishes.edit((all) => withDishesBack(all, [back], place)).catch((error) => say(said(error))),
    },
  );
  return true;
}
