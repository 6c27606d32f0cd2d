import { make } from "../shared/dom.js";
import { firstRound } from "../shared/entry.js";
import { sheet } from "../shared/sheet.js";
import { money, words } from "../shared/text.js";
import { begin } from "./bill.js";
import { payByUPI } from "./upi.js";

/**
 * @import { Entry } from "../shared/entry.js"
 * @import { Way } from "../shared/restaurant.js"
 * @import { Bill } from "./bill.js"
 */

/** The payment that this tab has begun last. All rounds at a table have one bill. @param {Entry} entry */
const key = ({ sessionId }) => `stonepot:paying:${firstRound(sessionId)}`;

/** @param {Entry} entry */
export const chosenPayment = (entry) => sessionStorage.getItem(key(entry)) ?? undefined;

/**
 * @param {readonly Way[]} ways The first one is the default.
 * @param {string} amount
 * @param {boolean} isAtDoor
 */
const choose = (ways, amount, isAtDoor) =>
  sheet(words.payHow(amount), (/** @type {(way?: Way) => void} */ close) => [
    make(
      "div.choices",
      null,
      ...ways.map((way, index) => {
        const name = way === "till" && isAtDoor ? "door" : way;
        return make(
          index === 0 ? "button.main" : "button",
          { type: "button", onclick: () => close(way) },
          make("span", null, words[`way_${name}`], make("small", null, words[`wayHint_${name}`])),
        );
      }),
    ),
  ]);

/**
 * Pays what the reader owes, in a way that they choose.
 *
 * @param {Entry} entry
 * @param {Bill} bill
 * @param {number} amount
 * @param {boolean} isAtDoor Whether the rider takes what others pay at the till.
 */
export async function pay(entry, { currency, ways }, amount, isAtDoor) {
  const way = ways.length > 1 ? await choose(ways, money(amount, currency), isAtDoor) : ways[0];
  if (way) await payBy(way, entry, currency);
}

/**
 * @param {Way} way
 * @param {Entry} entry
 * @param {string} currency
 */
export async function payBy(way, entry, currency) {
  const payment = await begin(entry, way);
  sessionStorage.setItem(key(entry), payment.id);
  if (way === "upi") await payByUPI(entry, payment, currency);
  else if (payment.url) await leave(payment.url);
}

/**
 * Goes to the provider's page.
 *
 * @param {string} url
 */
async function leave(url) {
  if (self === top) {
    location.assign(url);
    // The button stays busy until the browser has left.
    return new Promise((resolve) => addEventListener("pageshow", resolve, { once: true }));
  }
  // Providers refuse to be shown in another page's frame.
  await sheet(words.payElsewhere, (close) => [
    make(
      "a.button.main",
      { href: url, target: "_blank", rel: "noopener", onclick: () => setTimeout(close) },
      words.go,
    ),
  ]);
}
