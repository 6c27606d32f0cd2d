/**
 * A sitting's rounds, and what each person pays for them.
 *
 * @module
 */

import { billLines, dishLines } from "../after/costs.js";
import { stepName } from "../after/progress.js";
import { slowest } from "../after/steps.js";
import { sum } from "../client/money.js";
import { stateOf } from "../pay/share.js";
import { face, ownFirst } from "../people/people.js";
import { icon, make } from "../shared/dom.js";
import { isListed, roundsInOrder, totalWithTips, wholeTable } from "../shared/party.js";
import { money, words } from "../shared/text.js";

/**
 * @import { Sitting } from "../client/sitting.js"
 * @import { Session } from "../shared/session.js"
 */

/** @param {Sitting["rounds"][number]} round */
const isCancelled = ({ orders }) => slowest(orders)?.status === "cancelled";

/** The dishes that come, or have come. @param {Sitting} sitting */
export const dishesOf = ({ rounds }) => rounds.filter((round) => !isCancelled(round)).flatMap(({ items }) => items);

/** @param {Sitting} sitting @param {string} me */
export const isAloneAt = ({ people }, me) => people.filter(isListed).every(({ participantId }) => participantId === me);

/** @param {Sitting["people"][number]} person */
export const nameOf = ({ participantId, participantName }) =>
  participantId === wholeTable ? words.wholeTable : participantName || words.byStaff;

/**
 * @param {Sitting} sitting
 * @param {Session} session
 * @returns {HTMLElement[]}
 */
export function roundsOf(sitting, session) {
  const { me, restaurant, entry, currency: usual } = session;
  const { currency = usual, tips = 0, status: state } = sitting;
  const total = totalWithTips(sitting);
  const charges = { ...sitting.charges, tip: { amount: sum([sitting.charges.tip?.amount ?? 0, tips], currency) } };
  const isAlone = isAloneAt(sitting, me.id);
  const isOfParty = sitting.people.some(({ participantId }) => participantId === me.id);
  const rounds = roundsInOrder(sitting).map((round) => {
    const { number, status = "pending" } = slowest(round.orders) ?? {};
    const title = words.round(round.round);
    const hasReceipt = isOfParty && !round.isTakenByStaff && round.sessionId !== entry.sessionId;
    // Nobody asks for the kitchen's progress after the end.
    const step = (state !== "ended" || isCancelled(round)) && stepName(status, "dine-in");
    return make(
      isCancelled(round) ? "li.struck" : "li",
      null,
      make(
        "header",
        null,
        make("h3", null, hasReceipt ? make("a", { href: `${restaurant.path}order/${round.sessionId}` }, title) : title),
        make("span.hint", null, [number && `#${number}`, step].filter(Boolean).join(" · ")),
      ),
      make(
        "ul.ordered",
        null,
        dishLines(
          round.items,
          currency,
          (item) =>
            !isAlone &&
            (item.addedBy === me.id ? words.you : item.addedBy === wholeTable ? words.wholeTable : item.addedByName),
        ),
      ),
    );
  });
  const cart = { items: dishesOf(sitting), charges, currency, total };
  return [
    make("ul.rounds", null, rounds),
    make("dl.bill", null, billLines(cart, total, Boolean(restaurant.menu.includedTaxes))),
    ...isAlone ? [] : [peopleOf(sitting, me.id, currency)],
  ];
}

/**
 * @param {Sitting} sitting
 * @param {string} me
 * @param {string} currency
 */
function peopleOf({ people, status, billId }, me, currency) {
  // While they eat, nobody is told that they have not paid.
  const isDue = billId !== undefined && status !== "open";
  const shares = people.filter(isListed).map((person) => {
    const { participantId, share, paid = 0, owed = share, claimed, paidBy } = person;
    return {
      participantId,
      participantName: nameOf(person),
      share,
      paid,
      owed,
      claimed,
      coveredBy: paidBy,
      refunded: 0,
    };
  });
  return make(
    "ul.owed",
    { "aria-label": words.shares },
    ownFirst(shares, ({ participantId }) => participantId === me).map((share) => {
      const { participantId: id, participantName: name, paid, owed } = share;
      const portrait = face({ id, name });
      if (paid > 0 && owed === 0) portrait.append(icon("tick"));
      const how = make("small", null, stateOf(share, shares, currency, isDue));
      const who = make("span.who", null, id === me ? words.you : name, how);
      return make("li", null, make("header", null, portrait, who, make("output", null, money(share.share, currency))));
    }),
  );
}
