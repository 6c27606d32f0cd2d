import { button, make } from "../../shared/dom.js";
import { attempt, loaded } from "../../shared/sheet.js";
import { ask, may } from "../data/api.js";
import { words } from "../data/words.js";
import { print } from "../parts/paper.js";
import { editBuyer } from "../parts/till/buyer.js";
import { giveDiscount } from "../parts/till/discount.js";
import { moveParty } from "./move.js";

/**
 * @import { Sitting } from "../../client/sitting.js"
 * @import { Member } from "../data/api.js"
 * @import { Bills } from "../data/bills.js"
 * @import { Sittings } from "../data/sittings.js"
 */

/**
 * What staff can do for a party. `update` shows what is possible now.
 *
 * @param {string} id
 * @param {Member} member
 * @param {{ bills: Bills, sittings: Sittings }} known
 */
export function tableActions(id, member, { bills, sittings }) {
  const texts = words.sitting;
  const sitting = () => /** @type {Sitting} */ (sittings.get(id));
  // Any of its orders stands for the whole bill.
  const order = () => sitting().rounds[0].orders[0].id;
  /** @param {string} label @param {() => unknown} act */
  const action = (label, act) => button(label, () => attempt(act));
  /** @param {"bill" | "invoice"} kind */
  const printing = (kind) => async () =>
    print(kind, await ask(`/orders/${encodeURIComponent(order())}`), bills.get(id));

  const add = action(texts.addItems, async () => (await loaded(import("../parts/new-order.js")))?.newRound(sitting()));
  const move = action(texts.move, () => moveParty(sitting(), sittings));
  const discount = action(words.discount, () => giveDiscount(order(), sitting().currency ?? ""));
  const bill = action(texts.print, printing("bill"));
  const invoice = action(texts.printInvoice, printing("invoice"));
  const buyer = action(words.till.buyer, () => editBuyer(order()));
  const element = make("div.chips", { hidden: true }, add, move, discount, bill, invoice, buyer);
  const update = () => {
    const { status, rounds, billId } = sitting();
    const [isEnded, isEmpty] = [status === "ended", rounds.length === 0];
    element.hidden = false;
    add.hidden = move.hidden = isEnded;
    bill.hidden = buyer.hidden = isEnded || isEmpty;
    discount.hidden = isEmpty || !may(member, "manager");
    // Where payments are taken elsewhere, no payment ends the sitting.
    invoice.hidden = isEmpty || !isEnded && Boolean(billId);
  };
  return { element, update };
}
