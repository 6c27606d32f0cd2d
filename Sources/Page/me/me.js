import { offerOfCircles } from "../notices/offer.js";
import { ofCustomer, renew } from "../notices/push.js";
import { go } from "../order/begin.js";
import { make } from "../shared/dom.js";
import { askOwn, enterCircle, ownCode, ownName, returnToOrder } from "../shared/entry.js";
import { reason, Refused } from "../shared/http.js";
import { words } from "../shared/text.js";
import { circles } from "./circles.js";
import { history } from "./history.js";

/** @import { Restaurant } from "../shared/restaurant.js" */

/**
 * Shows the customer's circles and orders.
 *
 * @param {Restaurant} restaurant
 * @param {string} [code] The code in the address.
 * @param {{ circle?: string, order?: string }} [wanted] Where a message has led them: into a circle's running order, or
 *   back to an order in which they take part.
 */
export async function open(restaurant, code, { circle: wantedCircle, order } = {}) {
  const { tenant } = restaurant;
  const place = make("div.own");
  document.querySelector("main")?.append(place);
  const back = make("a.button", { href: restaurant.path }, words.toTheMenu);
  if (!ownCode(tenant, code)) return place.append(make("p.nothing", null, words.noLink), back);
  /** @type {import("./customer.js").Customer["ask"]} */
  const ask = (path, body, method) => askOwn(tenant, path, body, method);
  try {
    const { name } = await ask("");
    if (!ownName()) ownName(name);
    const customer = { restaurant, name, ask };
    if (wantedCircle && order) return go(restaurant, await returnToOrder(tenant, wantedCircle, order), {});
    const enterOrder = async (/** @type {string} */ circle) => {
      const entry = await enterCircle(tenant, circle);
      go(restaurant, entry, { isNew: entry.isNew });
    };
    renew(ofCustomer(tenant), "circles");
    place.append(
      make("header", null, make("h2", null, words.hello(name)), back),
      await circles(customer, enterOrder, wantedCircle),
      offerOfCircles(tenant),
      await history(customer),
    );
  } catch (error) {
    const isOld = error instanceof Refused && error.code === "unauthorized";
    place.replaceChildren(make("p.nothing", null, isOld ? words.oldLink : reason(error)), back);
  }
}
