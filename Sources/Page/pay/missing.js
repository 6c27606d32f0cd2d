import { send } from "../invite/invite.js";
import { confirm } from "../shared/confirm.js";
import { button, make, write } from "../shared/dom.js";
import { words } from "../shared/text.js";
import { actButton } from "./act.js";
import { decide } from "./bill.js";
import { consequence, missingFrom } from "./rules.js";
import { debtors, mayBeCovered } from "./standing.js";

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
  #remind;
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
        if (!await isSure(deed, bill, this.#me)) return;
        watch.take(await (deed === "cover" ? coverRest(entry, bill) : decide(entry, deed)));
      });
    this.#cover = deedButton("button", words.coverAll, "cover");
    this.#vouch = deedButton("button", words.vouch, "vouch");
    this.#cancel = deedButton("button.quiet.danger", words.cancelOrder, "cancel");
    // Without what a provider has added to the address.
    const remind = () => send(words.payReminder(restaurant.name), location.origin + location.pathname);
    this.#remind = button(words.remind, remind);
    this.#ways = make(
      "div.ways",
      null,
      this.#remind,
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
    this.#remind.hidden = this.#cover.hidden = isNone;
    this.#vouch.hidden = kitchenBegins !== "vouched" || isPlaced || missingFrom(bill, this.#me, undefined, true).isNone;
    this.#ways.hidden = isNone && this.#vouch.hidden || !isHost;
    this.#cancel.hidden = !isHost || isPlaced;
    write(this.#amount, amount);
    write(this.#who, who);
    write(this.#due, consequence(bill, this.#me));
    this.hidden ||= this.#heading.hidden && this.#cancel.hidden && !this.#due.textContent;
  }
}

/**
 * Takes over what others have not paid. All at once would also take the shares whose payment is being checked.
 *
 * @param {Session["entry"]} entry
 * @param {Bill} bill
 */
export async function coverRest(entry, bill) {
  const others = debtors(bill).filter(({ participantId }) => participantId !== entry.participantId);
  if (others.every(mayBeCovered)) return decide(entry, "cover");
  for (const { participantId } of others.filter(mayBeCovered)) bill = await decide(entry, "cover", participantId);
  return bill;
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
  const { who, amount } = missingFrom(bill, me, only, deed === "vouch");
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
