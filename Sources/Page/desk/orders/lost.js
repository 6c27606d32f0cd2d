import { button, make } from "../../shared/dom.js";
import { clock, wishes } from "../../shared/text.js";
import { nameOf, phoneOf, placeOf } from "../data/orders.js";
import { words } from "../data/words.js";

/**
 * @import { Line } from "../../client/placed.js"
 * @import { Loss, Losses } from "../data/losses.js"
 */

/** @param {Line} line */
const dish = (line) => `${line.quantity} × ${line.dishName}${wishes(line) ? ` (${wishes(line)})` : ""}`;

/** With all that is needed to take the order again. The time tells it from a later one with its number. @param {Loss} loss */
function row({ shown, found }) {
  const whose = [nameOf(shown), placeOf(shown), shown.contact?.name ?? shown.customerName, phoneOf(shown)];
  const was = words.lostWas(clock(shown.createdAt), words[`status_${shown.status}`]);
  const is = found ? words.lostIsBack(nameOf(found), words[`status_${found.status}`]) : words.lostIsGone;
  return make(
    "li",
    null,
    make("b", null, whose.filter(Boolean).join(" · ")),
    make("span", null, shown.items.map(dish).join(", ")),
    make("span", null, was),
    make("strong", null, is),
  );
}

/** Names the orders that this desk has shown and the store has lost, until staff dismiss it. @param {Losses} losses */
export function lostOrders(losses) {
  const rows = make("ul", { tabIndex: 0 });
  const element = make(
    "section.warning.losses",
    { role: "alert" },
    make("h2", null, words.lostOrders),
    make("p", null, words.lostHint),
    rows,
    button(words.lostChecked, () => losses.dismiss()),
  );
  const draw = () => {
    element.hidden = losses.all.length === 0;
    rows.replaceChildren(...losses.all.map(row));
  };
  losses.addEventListener("change", draw);
  draw();
  return element;
}
