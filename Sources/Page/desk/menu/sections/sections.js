/**
 * Sections, their order, and the order of their dishes.
 *
 * @module
 */

import { kindOf } from "../../../shared/dishes.js";
import { button, icon, make, write } from "../../../shared/dom.js";
import { say, sheet } from "../../../shared/sheet.js";
import { words } from "../../data/words.js";
import { editDish, kindNames, kinds } from "../dish-form.js";
import { labelled, nameInput } from "../inputs.js";
import { nameKey } from "../merge.js";
import { Draft } from "./draft.js";
import { withDishesBack, withDishesIn, withDishesMoved, withSectionRenamed, withSectionsMoved } from "./moves.js";
import { OrderList } from "./order-list.js";

/**
 * @import { Dish } from "../../../shared/dishes.js"
 * @import { Dishes } from "../../data/dishes.js"
 */

/** @param {string} name */
const titleOf = (name) => name || words.noSection;

/** Shows a draft as long as a sheet is open. @param {Draft} draft @param {() => void} show @param {Promise<unknown>} open */
async function watch(draft, show, open) {
  draft.watchers.add(show);
  draft.refresh();
  await open;
  draft.watchers.delete(show);
}

/** @param {Dishes} dishes */
export function editSections(dishes) {
  const draft = new Draft(dishes);
  const order = new OrderList((names, way) => draft.change((all) => withSectionsMoved(all, names, way)), {
    open: (name) => showSection(draft, name),
  });
  const show = () =>
    order.show([...draft.sections].map(([key, { length }]) => ({
      key,
      name: titleOf(key),
      detail: length > 0 ? words.dishCount(length) : words.emptySection,
      isFixed: length === 0,
    })));
  const add = async () => {
    const name = await askName(draft, words.addSection);
    if (!name) return;
    draft.added.add(name);
    showSection(draft, name);
  };
  const content = () => [button([icon("plus"), words.addSection], add), order.element];
  return watch(draft, show, sheet(words.sectionsAndOrder, content));
}

/** @param {Dishes} dishes @param {string} name */
export const editSection = (dishes, name) => showSection(new Draft(dishes), name);

/** @param {Draft} draft @param {string} name */
function showSection(draft, name) {
  const own = () => draft.sections.get(name) ?? [];
  const moveOut = async () => {
    const ids = order.ticked;
    const target = await askTarget(draft, name, words.moveToSection);
    if (target === undefined) return;
    const isSaved = draft.change((all) => withDishesIn(all, all.filter(({ id }) => ids.has(id)), target));
    // The button that had the focus is disabled now.
    add.focus({ preventScroll: true });
    if (await isSaved) say(words.movedTo(ids.size, titleOf(target)));
  };
  const mark = async () => {
    const ids = order.ticked;
    const kind = await askKind();
    if (!kind) return;
    const isSaved = draft.change((all) => all.map((dish) => ids.has(dish.id) ? { ...dish, ...kinds[kind] } : dish));
    if (await isSaved) say(words.markedAs(ids.size, words[kind]));
  };
  const order = new OrderList((ids, way) => draft.change((all) => withDishesMoved(all, ids, way)), {
    more: [button(words.moveToSection, moveOut), button(words.setKind, mark)],
  });
  const empty = make("p.hint", null, words.emptySectionHint);
  const add = button([icon("plus"), words.newDish], async () => {
    await editDish(draft.dishes, undefined, name);
    draft.refresh();
  });
  const show = () => {
    const some = own();
    empty.hidden = some.length > 0;
    order.show(some.map((dish) => ({ key: dish.id, name: dish.name, detail: words[kindOf(dish)] })));
  };
  const rename = async () => {
    const [before, after] = [name, await askName(draft, words.renameSection, name)];
    if (!after || after === before) return;
    /** @param {string} next */
    const call = (next) => {
      if (draft.added.delete(name)) draft.added.add(next);
      name = next;
      write(add.closest("dialog")?.querySelector("h2") ?? make("h2"), words.sectionTitle(titleOf(name)));
      draft.refresh();
    };
    const isSaved = own().length === 0 || draft.change((all) => withSectionRenamed(all, before, after));
    call(after);
    if (!await isSaved) call(before);
  };
  const open = sheet(words.sectionTitle(titleOf(name)), (close) => [
    make(
      "div.ways",
      null,
      add,
      button(words.renameIt, rename),
      button(words.remove, () => removeSection(draft, name, close), "danger"),
    ),
    empty,
    order.element,
  ]);
  return watch(draft, show, open);
}

/**
 * @param {Draft} draft
 * @param {string} title
 * @param {string} [present]
 * @returns {Promise<string | undefined>}
 */
function askName(draft, title, present) {
  const others = new Set([...draft.sections.keys()].filter((name) => name !== present).map(nameKey));
  const input = nameInput(present);
  input.addEventListener("input", () => {
    const key = nameKey(input.value);
    input.setCustomValidity(key && others.has(key) ? words.sectionTwice : "");
  });
  /** @type {Promise<string | undefined>} */
  const answer = sheet(title, (close) => {
    /** @param {SubmitEvent} event */
    const onsubmit = (event) => {
      event.preventDefault();
      close(input.value.trim());
    };
    return [
      make("form.dish-form", { onsubmit }, labelled(words.sectionName, input), make("button.main", null, words.save)),
    ];
  });
  input.focus();
  input.select();
  return answer;
}

/** @returns {Promise<keyof typeof kinds | undefined>} */
const askKind = () =>
  sheet(words.kind, (close) => [
    make("div.pick-list", null, ...kindNames.map((kind) => button(words[kind], () => close(kind)))),
  ]);

/**
 * Asks for another section, or a new one.
 *
 * @param {Draft} draft
 * @param {string} present
 * @param {string} title
 * @returns {Promise<string | undefined>}
 */
const askTarget = (draft, present, title) =>
  sheet(title, (close) => [
    make(
      "div.pick-list",
      null,
      ...[...draft.sections.keys()].filter((name) => name !== present)
        .map((name) => button(titleOf(name), () => close(name))),
    ),
    button([icon("plus"), words.addSection], async () => {
      const name = await askName(draft, words.addSection);
      if (name) close(name);
    }, "quiet"),
  ]);

/** @param {Draft} draft @param {string} name @param {() => void} close Closes the section's sheet. */
async function removeSection(draft, name, close) {
  // A dish that somebody else adds meanwhile stays.
  const ids = new Set(draft.sections.get(name)?.map(({ id }) => id));
  const isOwn = (/** @type {Dish} */ { id, section = "" }) => ids.has(id) && section === name;
  const way = ids.size === 0 ? "empty" : await sheet(words.removeSection(titleOf(name)), (close) => [
    make("p", null, words.sectionHasDishes(ids.size)),
    button(words.keepDishes, () => close("move")),
    button(words.removeWithDishes, () => close("remove"), "danger"),
  ]);
  const target = way === "move" ? await askTarget(draft, name, words.moveToSection) : "";
  if (!way || target === undefined) return;
  draft.added.delete(name);
  close();
  if (way === "empty") return draft.refresh();
  if (way === "move") {
    const isSaved = await draft.change((all) => withDishesIn(all, all.filter(isOwn), target));
    return isSaved && say(words.movedTo(ids.size, titleOf(target)));
  }
  let [place, removed] = [0, draft.all];
  const isSaved = await draft.change((all) => {
    [place, removed] = [all.findIndex(isOwn), all.filter(isOwn)];
    return all.filter((dish) => !isOwn(dish));
  });
  if (!isSaved) return;
  say(words.dishRemoved(titleOf(name)), {
    label: words.undo,
    act: () => draft.change((all) => withDishesBack(all, removed, place)),
  });
}
