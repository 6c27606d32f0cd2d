import { offerOfCircles, offerOfSavedCircles } from "../notices/offer.js";
import { ofCustomer, renew } from "../notices/push.js";
import { go } from "../order/begin.js";
import { addWords } from "../shared/all-words.js";
import { addressText } from "../shared/address.js";
import { button, make } from "../shared/dom.js";
import { askOwn, enterCircle, ownCode, ownName, returnToOrder } from "../shared/entry.js";
import { reason, Refused } from "../shared/http.js";
import { ownContact } from "../shared/remembered.js";
import { attempt, say, sheet } from "../shared/sheet.js";
import { words } from "../shared/text.js";
import { askFor } from "../visits/ask-for.js";
import { forget, ownVisits } from "../visits/browser.js";
import { ofCircles } from "../visits/offer.js";
import { circles } from "./circles.js";
import { history } from "./history.js";
import { goTogether, orderWith, savedCircle } from "./saved.js";

/**
 * @import { Visit } from "../client/visits.js"
 * @import { Restaurant } from "../shared/restaurant.js"
 * @import { Customer } from "./customer.js"
 */

/**
 * Shows the circles and orders of this browser, and of the customer whose link it has.
 *
 * @param {Restaurant} restaurant
 * @param {string} [code] The code in the address.
 * @param {{ circle?: string, order?: string }} [wanted] Where a message has led them: into a circle's running order, or
 *   back to an order in which they take part.
 */
export async function open(restaurant, code, { circle, order } = {}) {
  await addWords();
  const { tenant } = restaurant;
  const place = make("div.own");
  document.querySelector("main")?.append(place);
  const back = make("a.button", { href: restaurant.path }, words.toTheMenu);
  ownCode(tenant, code);

  /** @param {string} [wanted] The circle whose running order is opened at once. */
  const draw = async (wanted) => {
    const [visits, customer] = await Promise.all([ownVisits(tenant), customerOf(restaurant)]);
    if (customer && wanted && order) return go(restaurant, await returnToOrder(tenant, wanted, order), {});
    const saved = visits.find(({ sessionId }) => sessionId === wanted)?.circle;
    if (wanted && saved?.isOrdering) await attempt(() => orderWith(restaurant, wanted, saved.name));
    else if (saved) say(words.problems.order_ended);
    const name = ownName() ?? ownName(customer?.name);
    place.replaceChildren(...[
      make("header", null, make("h2", null, name ? words.hello(customer?.name ?? name) : words.mine), back),
      !customer && ownCode(tenant) && make("p.warning", { role: "alert" }, words.oldLink),
      await circlesOf(restaurant, visits, customer, wanted, () => draw()),
      await history(restaurant, visits, customer, () => draw()),
      (name || visits.length > 0 || ownCode(tenant) || ownContact()) && device(restaurant, visits),
    ].filter((part) => part));
  };
  try {
    await draw(circle);
  } catch (error) {
    place.replaceChildren(make("p.nothing", null, reason(error)), back, device(restaurant, []));
  }
}

/**
 * @param {Restaurant} restaurant
 * @returns {Promise<Customer | undefined>} Undefined if the browser has no valid link.
 */
async function customerOf({ tenant }) {
  if (!ownCode(tenant)) return undefined;
  /** @type {Customer["ask"]} */
  const ask = (path, body, method) => askOwn(tenant, path, body, method);
  try {
    return { name: (await ask("")).name, ask };
  } catch (error) {
    if (error instanceof Refused && error.code === "unauthorized") return undefined;
    throw error;
  }
}

/**
 * @param {Restaurant} restaurant
 * @param {Visit[]} visits
 * @param {Customer | undefined} customer
 * @param {string | undefined} wanted
 * @param {() => Promise<unknown>} redraw
 */
async function circlesOf(restaurant, visits, customer, wanted, redraw) {
  const { tenant } = restaurant;
  const saved = visits.filter(({ circle }) => circle);
  if (!customer && saved.length === 0) return undefined;
  const section = make("section.groups", null, make("h3", null, words.myCircles));
  if (saved.length > 0) {
    section.append(make("ul.circles", null, ...saved.map((visit) => savedCircle(restaurant, visit, redraw))));
    renew(ofCircles(tenant, saved), "order");
  }
  if (!customer) {
    section.append(offerOfSavedCircles(ofCircles(tenant, saved)));
    return section;
  }
  const enterOrder = async (/** @type {string} */ circle, /** @type {string} */ name) =>
    goTogether(restaurant, await enterCircle(tenant, circle), name);
  renew(ofCustomer(tenant), "circles");
  section.append(...await circles(customer, enterOrder, wanted), offerOfCircles(tenant));
  return section;
}

/**
 * What the browser remembers, and the way to delete it.
 *
 * @param {Restaurant} restaurant
 * @param {Visit[]} visits
 */
function device({ tenant, path }, visits) {
  const contact = ownContact();
  const forgetAll = async () => {
    const isSure = await sheet(words.forgetTitle, (/** @type {(isSure?: boolean) => void} */ close) => [
      make("p", null, words.forgetMeans),
      make("div.ways", null, button(words.forget, () => close(true), "danger"), button(words.notNow, () => close())),
    ]);
    if (!isSure) return;
    await forget(tenant, visits);
    location.replace(`${path}me`);
  };
  const rename = async () => {
    const name = { label: words.yourName, value: ownName() ?? "", required: true, maxLength: 60 };
    const answer = await askFor(words.changeName, words.saveDetails, { name });
    if (!answer?.name) return;
    ownName(answer.name);
    location.reload();
  };
  return make(
    "section.device",
    null,
    make("h3", null, words.onThisDevice),
    contact && make("p", null, [contact.name, contact.phone].filter(Boolean).join(" · ")),
    contact?.deliveryAddress && make("p", null, addressText(contact.deliveryAddress)),
    make("p.hint", null, words.onlyHere),
    make("div.ways", null, button(words.changeName, rename), button(words.forgetDevice, forgetAll, "danger")),
  );
}
