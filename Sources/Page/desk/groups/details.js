import { countOf, dishStepper, itemOf } from "../../shared/dishes.js";
import { button, list, make, write } from "../../shared/dom.js";
import { reason, Refused } from "../../shared/http.js";
import { loaded, say, sheet } from "../../shared/sheet.js";
import { money, names, wishes } from "../../shared/text.js";
import { choosing, timeOf, titleOf } from "../data/groups.js";
import { words } from "../data/words.js";
import { confirm } from "../parts/confirm.js";

/**
 * @import { Item } from "../../client/stonepot.d.ts"
 * @import { Group, Groups } from "../data/groups.js"
 */

/**
 * What a person has chosen. People who have left have no `id`; the host answers for their dishes.
 *
 * @typedef {{ key: string, id?: string, name: string, state: string, items: Item[], isOpen: boolean }} Part
 */

/** @param {Group} group @returns {Part[]} */
function partsOf({ participants, items, ownerId, status }) {
  const isOpen = status === "active";
  const chosen = Map.groupBy(items, ({ addedBy }) => addedBy);
  const present = participants.map(({ id, name, ready }) => ({
    key: id,
    id,
    name,
    state: [id === ownerId && words.host, ready ? words.done : words.choosing].filter(Boolean).join(" · "),
    items: chosen.get(id) ?? [],
    isOpen,
  }));
  const left = [...chosen].filter(([id]) => !participants.some((one) => one.id === id));
  return [
    ...present,
    ...left.map(([id, items]) => ({ key: id, name: items[0].addedByName, state: words.hasLeft, items, isOpen })),
  ];
}

/** For whom a dish is changed. @param {Group} group @param {string} id */
const actor = ({ participants, ownerId }, id) => participants.some((one) => one.id === id) ? id : ownerId;

/**
 * Shows a group order, and follows it.
 *
 * @param {string} id
 * @param {Groups} groups
 */
export async function show(id, groups) {
  const group = groups.get(id);
  if (group) await new GroupSheet(group, groups).show();
}

class GroupSheet {
  #time = make("p.hint");
  #people = make("div.parts");
  #closed = make("div.warning", null, make("span", null, words.cartIsClosed));
  #sum = make("output");
  #place = button(words.placeOrder, () => this.#finalize(), "main");
  #close = () => {};

  /** @param {Group} group @param {Groups} groups */
  constructor(group, groups) {
    this.id = group.id;
    this.title = titleOf(group);
    this.groups = groups;
    const unlock = () => this.#change(({ ownerId }) => ({ participantId: ownerId, type: "unlock" }));
    this.#closed.append(button(words.openCart, unlock));
  }

  async show() {
    const end = this.groups.listen(() => this.#update());
    await sheet(this.title, (close) => {
      this.#close = close;
      this.#update();
      return [this.#time, this.#closed, this.#people, make("footer.end", null, this.#sum, this.#place)];
    });
    end();
  }

  /** @param {Parameters<Groups["change"]>[1]} change @returns {Promise<boolean>} Whether it was accepted. */
  async #change(change) {
    try {
      const isChanged = await this.groups.change(this.id, change);
      if (!this.groups.get(this.id) && !isChanged) say(words.groupIsOver(this.title));
      return isChanged;
    } catch (error) {
      const isNew = error instanceof Refused && error.code === "order_changed";
      say(isNew ? words.cartHasChanged : reason(error));
      this.groups.read().catch(() => {});
      return false;
    }
  }

  /** @param {Item} item @param {number} step */
  async #turn(item, step) {
    /** @type {Item | undefined} */
    let gone;
    const isDone = await this.#change((group) => {
      const now = group.items.find((one) => one.id === item.id);
      if (!now) return undefined;
      if (now.quantity + step < 1) gone = now;
      const data = { itemId: item.id, quantity: now.quantity + step };
      return { participantId: actor(group, item.addedBy), type: "update_quantity", data };
    });
    if (!isDone || !gone) return;
    const { id: _, itemTotal: _total, addedBy, addedByName: _name, addedAt: _at, ...data } = gone;
    say(words.takenAway(gone.dishName), {
      label: words.undo,
      act: () => this.#change((group) => ({ participantId: actor(group, addedBy), type: "add_item", data })),
    });
  }

  /** @param {string} participantId @param {string} name */
  async #addFor(participantId, name) {
    const file = await loaded(import("../parts/pick-dish.js"));
    await file?.pick(words.addDishFor(name), async (dish, choice) => {
      const data = itemOf(dish, choice);
      if (await this.#change(() => ({ participantId, type: "add_item", data }))) say(words.addedFor(dish.name, name));
    });
  }

  async #finalize() {
    const group = this.groups.get(this.id);
    if (!group || !await isSure(group)) return;
    const { seq: seen, ownerId } = group;
    if (await this.#change(() => ({ participantId: ownerId, type: "finalize", data: { seen } }))) {
      say(words.groupPlaced(this.title));
    }
  }

  /** @param {Part} part */
  #partRow = ({ id, name }) => {
    const add = id && { type: "button", "aria-label": words.addDishFor(name), onclick: () => this.#addFor(id, name) };
    const heading = make("h3", null, make("span", null, name), make("small"));
    const header = make("header", null, heading, add && make("button.quiet", add, words.addDish));
    return make("section.part", null, header, make("ul"));
  };

  /** @param {Item} item */
  #dishRow = (item) => make("li", null, make("span"), dishStepper(item.dishName, (step) => this.#turn(item, step)));

  #update() {
    const group = this.groups.get(this.id);
    if (!group) {
      this.#close();
      return say(words.groupIsOver(this.title));
    }
    write(this.#time, [words.people(group.participants.length), timeOf(group, Date.now())].join(" · "));
    this.#closed.hidden = group.status === "active";
    list(this.#people, partsOf(group), ({ key }) => key, this.#partRow, (row, { state, items, isOpen }) => {
      write(/** @type {Element} */ (row.querySelector("small")), state);
      row.classList.toggle("fixed", !isOpen);
      list(row.querySelector("ul"), items, (item) => item.id, this.#dishRow, showDish);
      for (const one of row.querySelectorAll("button")) one.disabled = !isOpen;
    });
    write(this.#sum, `${words.dishes(countOf(group.items))} · ${money(group.total, group.currency)}`);
    this.#place.disabled = group.items.length === 0;
  }
}

/** @param {HTMLElement} row @param {Item} item */
function showDish(row, item) {
  const extra = wishes(item);
  row.firstElementChild?.replaceChildren(item.dishName, ...(extra ? [make("small", null, extra)] : []));
  write(/** @type {Element} */ (row.querySelector("output")), `${item.quantity}`);
}

/** @param {Group} group */
function isSure(group) {
  const slow = choosing(group).map(({ name }) => name);
  return confirm(
    words.placeFor(titleOf(group)),
    [
      slow.length > 0 && make("p.warning", null, words.stillChoosing(names(slow))),
      words.sureToPlace(words.dishes(countOf(group.items)), money(group.total, group.currency)),
    ],
    words.orderNow,
    "main",
  );
}
