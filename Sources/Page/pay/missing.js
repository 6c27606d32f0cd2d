import { send } from "../invite/invite.js";
import { confirm } from "../shared/confirm.js";
import { button, make, write } from "../shared/dom.js";
import { words } from "../shared/text.js";
import { actButton } from "./act.js";
import { decide } from "./bill.js";
import { consequence, missingFrom } from "./rules.js";
import { debtors } from "./standing.js";

/**
 * @import { Session } from "../shared/session.js"
 * @import { Bill } from "./bill.js"
 * @import { BillWatch } from "./watch.js"
 */

/** @typedef {"cover" | "vouch" | "cancel"} Deed */

/** What others have not paid, what will happen to it, and what the host can do about it. */
export class OrderMissing extends HTMLElement {
  #watch;
  #me;
  #amount = make("output");
  #who = make("p");
  #heading = make("h3", null, words.stillToPay, this.#amount);
  #due = make("p.hint");
  #cover;
  #vouch;
  #cancel;
  #ways;

  /**
   * @param {Session} session
   * @param {BillWatch} watch
   */
  constructor({ entry, restaurant }, watch) {
    super();
    this.#watch = watch;
    this.#me = entry.participantId;
    /** @param {string} kind @param {string} text @param {Deed} deed */
    const deedButton = (kind, text, deed) =>
      actButton(kind, text, watch, async (bill) => {
        if (await isSure(deed, bill, this.#me)) watch.take(await decide(entry, deed));
      });
    this.#cover = deedButton("button", words.coverAll, "cover");
    this.#vouch = deedButton("button", words.vouch, "vouch");
    this.#cancel = deedButton("button.quiet.danger", words.cancelOrder, "cancel");
    // Without what a provider has added to the address.
    const remind = () => send(words.payReminder(restaurant.name), location.origin + location.pathname);
    this.#ways = make(
      "div.ways",
      null,
      button(words.remind, remind),
      this.#cover,
      this.#vouch,
    );
    this.append(this.#heading, this.#who, this.#due, this.#ways, this.#cancel);
    this.hidden = true;
    watch.addEventListener("change", () => this.#draw());
  }

  #draw() {
    const { bill } = this.#watch;
    this.hidden = bill?.status !== "open";
    if (!bill) return;
    const { hostId, isPlaced, kitchenBegins } = bill;
    const isHost = hostId === this.#me;
    const { who, amount, isNone } = missingFrom(bill, this.#me);
    // Guests first see what they themselves have to do.
    const isNext = isHost || debtors(bill).every(({ participantId }) => participantId !== this.#me);
    this.#heading.hidden = this.#who.hidden = isNone || !isNext;
    this.#ways.hidden = isNone || !isHost;
    this.#vouch.hidden = kitchenBegins !== "vouched" || isPlaced;
    this.#cancel.hidden = !isHost || isPlaced;
    write(this.#amount, amount);
    write(this.#who, who);
    write(this.#due, consequence(bill, this.#me));
    this.hidden ||= this.#heading.hidden && this.#cancel.hidden && !this.#due.textContent;
  }
}

/**
 * Asks the host, after saying what their decision means.
 *
 * @param {Deed} deed
 * @param {Bill} bill
 * @param {string} me
 * @param {string} [only] The participant whose share they cover; everybody's if missing.
 */
export function isSure(deed, bill, me, only) {
  const { who, amount } = missingFrom(bill, me, only);
  if (deed === "cover") {
    return confirm(words.coverTitle(who), [words.coverMeans(amount)], words.cover, words.notNow);
  }
  if (deed === "cancel") {
    return confirm(words.cancelOrder, [words.cancelMeans], words.cancelOrder, words.notNow, "danger");
  }
  const later = consequence({ ...bill, isPlaced: true, unpaid: "host" }, me);
  return confirm(words.vouchTitle, [words.vouchMeans(who, amount), later], words.iVouch, words.notNow);
}

customElements.define("order-missing", OrderMissing);
