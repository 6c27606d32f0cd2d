import { pending } from "../shared/dom.js";
import { enter, enterCircle, entryTo, keep, ownCode } from "../shared/entry.js";
import { reason } from "../shared/http.js";
import { keepDishes } from "../shared/remembered.js";
import { knownSecret } from "../shared/secret.js";
import { say } from "../shared/sheet.js";

/**
 * @import { Choice } from "../shared/dishes.js"
 * @import { Entry } from "../shared/entry.js"
 * @import { Again } from "../shared/remembered.js"
 * @import { Restaurant } from "../shared/restaurant.js"
 */

/**
 * What somebody has chosen on the restaurant's page, for the order that starts with it.
 *
 * @typedef {object} Wish
 * @property {{ dish: string, choice: Choice }[]} [first]
 * @property {Again[]} [again] Dishes of an earlier order.
 * @property {Again[]} [offered] The same, if they have yet to say that they want them.
 * @property {ReturnType<import("../shared/dictation/dictation.js").Dictation["pack"]>} [spoken] What was said or typed.
 * @property {boolean} [invites]
 * @property {boolean} [talks] Whether they want the voice agent.
 * @property {boolean} [isSeparate] Whether they want it beside another order.
 * @property {boolean} [isNew] Whether the next order of some people has started with it.
 */

/** With these refusals the order has ended, so the choices go into the next one. */
export const endings = new Set(["order_finalized", "order_cancelled", "order_expired"]);

const key = "stonepot:wish";

/** @returns {Wish} The choices, once. */
export function takeWish() {
  const wish = sessionStorage.getItem(key);
  sessionStorage.removeItem(key);
  return JSON.parse(wish ?? "{}");
}

/**
 * @param {Restaurant} restaurant
 * @param {Pick<Entry, "sessionId" | "tenantId">} entry
 */
export const pageOf = (restaurant, { sessionId, tenantId }) =>
  `${tenantId === restaurant.tenant ? restaurant.path : `/at/${encodeURIComponent(tenantId)}/`}order/${sessionId}`;

/**
 * @param {Restaurant} restaurant
 * @param {Pick<Entry, "sessionId" | "tenantId">} entry
 * @param {Wish} wish
 * @param {boolean} [isRedirect] Whether going back skips this page.
 */
export function go(restaurant, entry, { again, ...wish }, isRedirect = false) {
  if (again) keepDishes(again);
  sessionStorage.setItem(key, JSON.stringify(wish));
  // Until the next page replaces this one.
  pending(new Promise((resolve) => addEventListener("pagehide", resolve, { once: true })));
  location[isRedirect ? "replace" : "assign"](pageOf(restaurant, entry));
}

/** The choices for the order that this page opens. @type {Wish} */
let wanted = {};
/** @type {Pick<Entry, "sessionId" | "tenantId"> | Promise<Entry | undefined> | undefined} */
let place;

/**
 * Opens the running order or a new one. What is chosen until the next page is there is added, too.
 *
 * @param {Restaurant} restaurant
 * @param {Wish} wish
 * @param {string | (() => Promise<Entry | undefined>)} [running] The room of the running order, or a way into another one.
 * @returns {Promise<boolean>} Whether the next page is on its way.
 */
export async function begin(restaurant, wish, running) {
  const { tenant } = restaurant;
  wanted = { ...wanted, ...wish, first: [...wanted.first ?? [], ...wish.first ?? []] };
  if (typeof running === "function") place ??= running();
  // Another tab may have moved its dishes since.
  else if (running) place ??= { sessionId: entryTo(running, tenant).movedTo ?? running, tenantId: tenant };
  else place ??= start(restaurant, wish);
  try {
    const entry = await place;
    if (entry) {
      go(restaurant, entry, wanted);
      return true;
    }
  } catch (error) {
    say(reason(error));
  }
  [wanted, place] = [{}, undefined];
  return false;
}

/**
 * Starts an order, unless the reader would rather join that of a circle.
 *
 * @param {Restaurant} restaurant
 * @param {Wish} wish
 * @returns {Promise<Entry | undefined>} Undefined if they have not said which.
 */
async function start(restaurant, { isSeparate }) {
  const { tenant } = restaurant;
  const mayHaveCircles = await knownSecret() || ownCode(tenant);
  const answer = mayHaveCircles ? await (await pending(import("./circle.js"))).askCircle(restaurant) : "none";
  if (typeof answer !== "string") return answer && enterCircle(tenant, answer.id);
  const entry = await enter({ tenantId: tenant }, tenant);
  if (isSeparate || answer === "separate") keep({ ...entry, isSeparate: true });
  return entry;
}
