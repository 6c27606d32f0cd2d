import { fulfilment } from "../client/fulfilment.js";
import { Poll } from "../pay/poll.js";
import { fate, kitchenRule, makesWait } from "../pay/rules.js";
import { addressText } from "../shared/address.js";
import { make, write } from "../shared/dom.js";
import { ofRoom } from "../shared/entry.js";
import { words } from "../shared/text.js";
import { because } from "./changes.js";
import { OrderProgress, timeOf } from "./progress.js";
import { slowest } from "./steps.js";

/**
 * @import { Contact } from "../client/fulfilment.js"
 * @import { Order } from "../client/stonepot.d.ts"
 * @import { BillWatch } from "../pay/watch.js"
 * @import { Session } from "../shared/session.js"
 * @import { PlacedWatch } from "./placed.js"
 */

/** The beginning of a receipt: the order's number, where and when it is wanted, and how far it is. */
export class Heading {
  title = make("h2", { tabIndex: -1 });
  #place = make("p.place");
  #address = make("p.destination");
  #when = make("p.when");
  #progress = new OrderProgress();
  #reason = make("p.reason");
  #hint = make("p.hint");
  elements = [
    make("header", null, this.title, this.#place, this.#address, this.#when),
    make("div.progress", null, this.#progress, this.#reason, this.#hint),
  ];
  #session;
  /** The room may turn out to be deleted. */
  #order;
  /** Known before the kitchen has the order. @type {Contact | undefined} */
  #contact;
  #hasAsked = false;

  /** @param {Session} session */
  constructor(session) {
    this.#session = session;
    this.#order = /** @type {Order} */ (session.room.order);
  }

  /**
   * @param {PlacedWatch} placed
   * @param {BillWatch} [watch]
   * @returns {"waiting" | "placed" | "cancelled"}
   */
  draw(placed, watch) {
    const { room, restaurant, me, isAlone } = this.#session;
    const order = room.order ?? this.#order;
    const { orders, reason } = placed.outcome;
    const first = slowest(orders);
    const bill = watch?.bill;
    const isFinal = order.status === "finalized";
    const isCancelled = !isFinal || placed.isCancelled || bill?.status === "cancelled" && !bill.isFree;
    const isWaiting = !isCancelled && !first && watch !== undefined && makesWait(restaurant.payments) &&
      (bill ? bill.status === "open" && !bill.isPlaced : !watch.isMissing);
    const numbers = orders.flatMap(({ number }) => number ?? []);
    const ending = order.status === "expired" ? words.expired : words.cancelled;
    const state = isCancelled ? ending : isWaiting ? words.nearlyPlaced : words.placed;
    write(this.title, numbers.length > 0 ? words.orderNumber(numbers) : state);

    const { orderType = "dine-in", wantedAt } = first ?? order.fulfilment ?? {};
    const table = first?.table ?? this.#session.table;
    const round = first?.round && words.round(first.round);
    write(this.#place, [table ? words.atTable(table) : words.servedAs[orderType], round].filter(Boolean).join(" · "));
    this.#place.hidden = !isFinal;
    if (isWaiting && orderType === "delivery") this.#askForContact();
    this.#contact = orders.find(({ contact }) => contact)?.contact ?? this.#contact;
    this.#showAddress(orderType === "delivery");
    write(this.#when, wantedAt && !isCancelled ? words.scheduledFor(timeOf(wantedAt)) : "");

    this.#progress.hidden = isWaiting || isCancelled && !first;
    const shown = first ?? { status: "pending", timeline: [], orderType };
    this.#progress.show(isCancelled ? { ...shown, status: "cancelled" } : shown);
    write(this.#reason, isCancelled ? because(reason ?? first?.reason) : "");
    if (isWaiting) write(this.#hint, bill ? kitchenRule(bill, me.id, isAlone) : "");
    else write(this.#hint, isCancelled && bill ? fate(bill) : "");
    return isCancelled ? "cancelled" : isWaiting ? "waiting" : "placed";
  }

  /** Only who has entered the address gets it from the server. */
  #showAddress(isDelivery = true) {
    write(this.#address, isDelivery ? addressText(this.#contact?.deliveryAddress) : "");
  }

  #askForContact() {
    if (this.#hasAsked) return;
    this.#hasAsked = true;
    new Poll(async () => {
      this.#contact = (await fulfilment(ofRoom(this.#session.entry))).contact;
      this.#showAddress();
      return undefined;
    }).look();
  }
}
