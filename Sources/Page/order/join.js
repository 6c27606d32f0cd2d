import { addWords } from "../shared/all-words.js";
import { availableDish, dishNames } from "../shared/dishes.js";
import { pending } from "../shared/dom.js";
import { enter, placeIn } from "../shared/entry.js";
import { reason, Refused } from "../shared/http.js";
import { takeDishes } from "../shared/remembered.js";
import { Session } from "../shared/session.js";
import { loaded, say } from "../shared/sheet.js";
import { steadyUnderFinger } from "../shared/steady.js";
import { words } from "../shared/text.js";
import { begin, endings, pageOf, takeWish } from "./begin.js";
import { cartToMove, movedTo, recoverLateChanges } from "./moved.js";
import { preload } from "./open.js";
import { OrderPage } from "./page.js";

/**
 * @import { Plan } from "../fulfilment/plan.js"
 * @import { OrderMenu } from "../menu/menu.js"
 * @import { Entry } from "../shared/entry.js"
 * @import { Again } from "../shared/remembered.js"
 * @import { Restaurant } from "../shared/restaurant.js"
 * @import { Wish } from "./begin.js"
 */

/** What later taps need. It is loaded while the browser is idle. */
const later = [
  "after/receipt",
  "fulfilment/contact",
  "fulfilment/time",
  "invite/invite",
  "notices/offer",
  "order/dictation",
  "order/place",
  "order/restore",
  "shared/ask-name",
  "shared/choose-dish",
  "shared/loopback",
  "split/split",
  "top/more",
];

/**
 * Opens the order in the address, around the menu.
 *
 * @param {Restaurant} restaurant
 * @param {OrderMenu} menu
 * @param {Plan} plan
 * @param {{ room?: string, code?: string }} address
 * @returns {Promise<OrderPage | string>} Or why the code is refused.
 */
export async function join(restaurant, menu, plan, { room = "", code }) {
  steadyUnderFinger(/** @type {HTMLElement} */ (document.querySelector("main")));
  await addWords();
  setTimeout(() => preload(later), 1000);
  const entry = code ? await accept(restaurant, code) : await placeIn(room, restaurant.tenant).catch(reason);
  if (typeof entry === "string") return entry;
  const session = new Session(restaurant, entry);
  const { spoken, talks = false, ...wish } = takeWish();
  session.wantsToTalk = talks;
  const page = new OrderPage(session, menu, plan);
  const granted = grant({ ...wish, again: takeDishes() }, page).then(() => pending(recoverLateChanges(session)));
  granted.then(async () => {
    const cart = cartToMove(session, Boolean(code || entry.circle));
    if (cart) (await loaded(import("./bring.js")))?.bringAlong(cart, session);
  });
  // An order that begins here has an empty room, too.
  if (restaurant.payments && !code && !wish.first && !session.table) {
    const stop = session.room.on("change", async ({ message }) => {
      if (message?.type !== "sync") return;
      stop();
      if (!session.room.order) await (await pending(import("../pay/old-bill.js"))).showOldBill(session);
    });
  }
  if (spoken) {
    pending(import("./dictation.js")).then(async ({ dictationOf }) =>
      (await dictationOf(menu, restaurant, session)).resume(spoken)
    );
  }
  return page;
}

/**
 * Applies the choices of whoever has started the order.
 *
 * @param {Wish} wish
 * @param {OrderPage} page
 */
async function grant({ first = [], again = [], offered = [], invites, isNew }, page) {
  const { session } = page;
  if (isNew) session.shareByDish();
  /** @param {Again[]} items */
  const repeat = async (items) => (await pending(import("../shared/choose-dish.js"))).orderAgain(items, session);
  if (offered.length > 0) {
    document.body.classList.add("offers-again");
    const stays = () => session.mine.length === 0 && !session.hasEnded && !session.isOut;
    say(words.lastOrder(dishNames(offered)), { label: words.sameAgain, act: () => repeat(offered), stays });
  }
  if (first.length + again.length === 0 && !invites || !await session.enter()) return;
  // The first to join is the host, so join before anybody else has the link.
  if (invites) page.invite();
  const refusals = await Promise.all(first.map(({ dish: name, choice }) => {
    const dish = availableDish(session.restaurant.menu, name);
    return dish && session.add(dish, choice);
  }));
  // If the cart has moved, the dishes follow it.
  if (refusals.some((code) => typeof code === "string" && endings.has(code)) && !movedTo(session)) {
    return begin(session.restaurant, { first });
  }
  if (again.length > 0) await repeat(again);
}

/**
 * Joins with an invitation.
 *
 * @param {Restaurant} restaurant
 * @param {string} code
 * @returns {Promise<Entry | string>}
 */
async function accept(restaurant, code) {
  // Remove the secret from the address, which people share.
  history.replaceState(null, "", location.pathname);
  try {
    const entry = await admit(code, restaurant.tenant);
    history.replaceState(null, "", pageOf(restaurant, entry));
    if (entry.tenantId !== restaurant.tenant) location.reload();
    return entry;
  } catch (error) {
    // After a limit or a lost connection, a reload must still find the code.
    const isVoid = error instanceof Refused && error.code.startsWith("invitation_");
    if (!isVoid) history.replaceState(null, "", `#${code}`);
    return reason(error);
  }
}

/**
 * Waits if staff must open the table first.
 *
 * @param {string} code
 * @param {string} tenant
 */
async function admit(code, tenant) {
  try {
    return await enter({ code }, tenant);
  } catch (error) {
    if (!(error instanceof Refused) || error.code !== "table_closed") throw error;
    // A reload must still find the code.
    history.replaceState(null, "", `#${code}`);
    return (await pending(import("../sitting/seat.js"))).whenOpened(() => enter({ code }, tenant));
  }
}
