import { countOf } from "../../shared/dishes.js";
import { list, make, write } from "../../shared/dom.js";
import { reason } from "../../shared/http.js";
import { loaded } from "../../shared/sheet.js";
import { money, names } from "../../shared/text.js";
import { choosing, Groups, hostOf, tableOf, timeOf, titleOf, troubleOf } from "../data/groups.js";
import { words } from "../data/words.js";
import { refill } from "../parts/refill.js";

/**
 * @import { Group } from "../data/groups.js"
 * @import { View } from "../parts/view.js"
 */

/** In milliseconds. */
const interval = 5000;

/** All running group orders. @returns {View} */
export function open() {
  const groups = new Groups();
  const cards = make("ul.cards");
  const nothing = make("p.hint", { role: "status" }, words.reading);
  const trouble = make("p.warning", { role: "status" });
  const element = make(
    "div.groups",
    null,
    make("h2", null, words.runningGroups),
    trouble,
    nothing,
    cards,
  );

  const update = () => {
    const all = groups.all;
    write(nothing, words.noGroups);
    nothing.hidden = all.length > 0 || groups.readAt === undefined;
    list(cards, all, ({ id }) => id, ({ id }) =>
      make(
        "li",
        null,
        make(
          "button.group",
          { type: "button", onclick: async () => (await loaded(import("./details.js")))?.show(id, groups) },
        ),
      ), () => {});
    // The minutes change without the order.
    const now = Date.now();
    for (const [index, row] of [...cards.children].entries()) fill(row.firstElementChild, all[index], now);
  };
  groups.listen(update);

  const read = async () => {
    try {
      await groups.read();
      write(trouble, "");
    } catch (error) {
      nothing.hidden = true;
      write(trouble, reason(error));
      update();
    }
  };

  /** @type {ReturnType<typeof setInterval> | undefined} */
  let timer;
  const look = () => {
    if (timer !== undefined && document.visibilityState === "visible") read();
  };
  document.addEventListener("visibilitychange", look);
  return {
    element,
    open: () => {
      timer = setInterval(look, interval);
      look();
    },
    close: () => {
      clearInterval(timer);
      timer = undefined;
    },
    event: ({ type }) => type.startsWith("collaborative_order.") && look(),
  };
}

/**
 * Shows a group on its button.
 *
 * @param {HTMLElement} button
 * @param {Group} group
 * @param {number} now
 */
function fill(button, group, now) {
  const trouble = troubleOf(group, now);
  const slow = choosing(group).map(({ name }) => name);
  const host = tableOf(group) && hostOf(group);
  refill(button, [
    make("b", null, titleOf(group)),
    make("time", null, timeOf(group, now)),
    make("span", null, [words.people(group.participants.length), host].filter(Boolean).join(" · ")),
    make("span", null, `${words.dishes(countOf(group.items))} · ${money(group.total ?? 0, group.currency ?? "INR")}`),
    slow.length > 0 && make("span", null, words.stillChoosing(names(slow))),
    trouble && make("strong", null, trouble.text),
  ]);
}
