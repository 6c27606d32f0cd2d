import { make } from "../../shared/dom.js";
import { wishes } from "../../shared/text.js";
import { isAllergy } from "../data/allergies.js";

/** @import { OrderItem } from "../data/orders.js" */

/** A line of an order with all its wishes, for a list in a `.bag`. @param {OrderItem} item */
export function dishLine(item) {
  const extra = wishes(item);
  return make(
    "li",
    null,
    make("b", null, `${item.quantity} ×`),
    make(
      "span",
      null,
      item.dishName,
      extra && make(isAllergy(item.customization) ? "strong.wish.allergic" : "small", null, extra),
    ),
  );
}
