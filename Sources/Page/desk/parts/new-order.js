import { placeAtCounter } from "../../client/placed.js";
import { button, make } from "../../shared/dom.js";
import { Refused } from "../../shared/http.js";
import { wholeTable } from "../../shared/party.js";
import { attempt, say, sheet } from "../../shared/sheet.js";
import { money } from "../../shared/text.js";
import { ask, may } from "../data/api.js";
import { when } from "../data/bill-facts.js";
import { Bills } from "../data/bills.js";
import { nameOf } from "../data/orders.js";
import { words } from "../data/words.js";
import { billPart } from "./bill-shares.js";
import { Caller } from "./counter/caller.js";
import { Destination } from "./counter/destination.js";
import { Tray } from "./counter/tray.js";
import { sendForm } from "./form.js";
import { readMenu } from "./pick-dish.js";

/**
 * @import { CounterOrder, Placed } from "../../client/placed.js"
 * @import { Sitting } from "../../client/sitting.js"
 * @import { Member } from "../data/api.js"
 * @import { Customer } from "../data/customers.js"
 */

/** @typedef {Placed & { billId?: string }} Taken */

/**
 * Takes the order of a caller or a walk-in, and then its payment.
 *
 * @param {Member} member
 * @param {Customer} [customer] If it is known who orders.
 * @returns {Promise<Placed | undefined>}
 */
export async function newOrder(member, customer) {
  const menu = may(member, "till") && await readMenu();
  if (!menu) return undefined;
  const tray = new Tray(menu);
  const destination = new Destination(menu.currency);
  const caller = new Caller((found) => destination.know(found), (last) => {
    tray.repeat(last.items);
    destination.choose(last.orderType);
    destination.suggest(last.contact?.deliveryAddress);
  });
  if (customer) caller.take(customer);
  return takeOrder(words.counterOrder, tray, [caller.element, tray.element, destination.element], async () => {
    await destination.saveAddress();
    return { ...caller.wanted, ...destination.wanted, items: tray.items };
  });
}

/** Takes a round for one guest of a table, or for all. @param {Sitting} sitting */
export async function newRound({ table, people }) {
  const menu = await readMenu();
  if (!menu) return;
  const tray = new Tray(menu);
  const guests = people.filter(({ participantId }) => participantId !== wholeTable).map((
    { participantName, participantId },
  ) => new Option(participantName, participantId));
  const owner = make("select", null, new Option(words.sitting.wholeTable, ""), guests);
  const parts = [guests.length > 0 && make("label", null, words.sitting.forWhom, owner), tray.element];
  await takeOrder(`${words.atTable(table)}: ${words.sitting.addItems}`, tray, parts, () => ({
    orderType: "dine-in",
    table,
    items: tray.items.map((item) => ({ ...item, participantId: owner.value || undefined })),
  }));
}

/**
 * @param {string} title
 * @param {Tray} tray
 * @param {HTMLElement[]} parts The form's.
 * @param {() => CounterOrder | Promise<CounterOrder>} request
 */
function takeOrder(title, tray, parts, request) {
  const key = crypto.getRandomValues(new Uint32Array(4)).join("-");

  const fill = async () => {
    tray.dictation.open(words.sayCallersOrder);
    const order = await sheet(title, (/** @type {(order?: Taken) => void} */ close) => [
      sendForm("form.counter", parts, words.sendOrder, async () => {
        if (!tray.dictation.isSettled) throw new Refused({ detail: words.dictationWaits });
        if (tray.items.length === 0) throw new Refused({ detail: words.noDishYet });
        close(await placeAtCounter(ask, await request(), key));
      }),
    ]);
    tray.dictation.close();
    if (order) await showTaken(order);
    // A tap beside the dialog must not lose what a caller has dictated.
    else if (tray.items.length > 0 || !tray.dictation.isSettled) {
      say(words.orderClosed, { label: words.reopenOrder, act: fill });
    }
    return order;
  };
  return fill();
}

/** What the caller is told, and the payment. @param {Taken} order */
async function showTaken(order) {
  const bills = new Bills();
  const id = order.sittingId ? undefined : order.billId;
  if (id) await attempt(() => bills.read(id));
  const payment = id ? billPart(id, bills) : undefined;
  await sheet(words.isInKitchen(nameOf(order)), (close) => [
    make("p.taken", null, words.total, make("b", null, money(order.total, order.currency))),
    order.expectedAt &&
    make("p", null, words[order.orderType === "delivery" ? "tellArrival" : "tellReady"](when(order.expectedAt))),
    order.sittingId && make("p.hint", null, words.onTablesBill),
    payment?.element,
    button(words.close, () => close(), "main"),
  ]);
  payment?.end();
}
