import { sum } from "../../client/money.js";
import { setPayer, splitSitting } from "../../client/sitting.js";
import { button, list, make, write } from "../../shared/dom.js";
import { reason } from "../../shared/http.js";
import { fieldText, typedNumber } from "../../shared/number.js";
import { isListed } from "../../shared/party.js";
import { sheet } from "../../shared/sheet.js";
import { money } from "../../shared/text.js";
import { ask } from "../data/api.js";
import { words } from "../data/words.js";

/**
 * @import { Diner, Sitting } from "../../client/sitting.js"
 * @import { Sittings } from "../data/sittings.js"
 */

/** Percentages and weights are left to the guests' phones: at the till, amounts say the same. */
const kinds = /** @type {const} */ (["itemized", "equal", "custom"]);

/** Divides a sitting's bill as its guests tell the till. @param {string} id @param {Sittings} sittings */
export async function showSplit(id, sittings) {
  const form = new SplitForm(id, sittings);
  const end = sittings.listen(() => form.draw());
  await sheet(words.split, (close) => [
    form.element,
    button(words.sitting.done, async () => await form.finish() && close(), "main"),
  ]);
  end();
}

class SplitForm {
  #kinds = kinds.map((kind) => button(words[`split_${kind}`], () => this.#choose(kind)));
  #people = make("ul");
  #rest = make("p.hint", { role: "status" });
  #refused = make("p.warning", { role: "alert" });
  /** Amounts as they are typed, until they are sent. @type {Map<string, string> | undefined} */
  #typed;
  #read;
  #sittings;

  /** @param {string} id @param {Sittings} sittings */
  constructor(id, sittings) {
    this.#sittings = sittings;
    this.#read = () => /** @type {Sitting} */ (sittings.get(id));
    const choice = make("div.choice", { role: "group", "aria-label": words.split }, this.#kinds);
    this.element = make("div.till-split", null, choice, this.#people, this.#rest, this.#refused);
    if (this.#read().splitType === "custom") this.#choose("custom");
    this.draw();
  }

  /** Sends the amounts that were typed. @returns {Promise<boolean>} Whether nothing is left to do. */
  async finish() {
    const { id, canChangeSplit } = this.#read();
    if (!this.#typed || !canChangeSplit) return true;
    if (this.#lack() === 0) {
      return await this.#send(splitSitting(ask, id, { splitType: "custom", amounts: this.#amounts() }));
    }
    write(this.#refused, words.splitStays);
    return false;
  }

  draw() {
    const { splitType = "itemized", canChangeSplit, currency = "" } = this.#read();
    const people = this.#read().people.filter(isListed);
    const chosen = this.#typed ? "custom" : splitType;
    for (const [index, kind] of kinds.entries()) this.#kinds[index].setAttribute("aria-pressed", `${kind === chosen}`);
    list(
      this.#people,
      people.map((one) => ({ ...one })),
      ({ participantId }) => participantId,
      this.#row,
      (row, person) => {
        const [, payer, field, amount] = row.children;
        const others = people.filter(({ participantId }) => participantId !== person.participantId);
        if (payer.length !== people.length) {
          payer.replaceChildren(
            new Option(words.sitting.ownShare, ""),
            ...others.map(({ participantId, participantName }) =>
              new Option(words.paidBy(participantName), participantId)
            ),
          );
        }
        payer.value = person.paidBy ?? "";
        payer.hidden = amount.hidden = Boolean(this.#typed);
        field.hidden = !this.#typed;
        field.value = this.#typed?.get(person.participantId) ?? "";
        write(amount, money(person.share, currency));
      },
    );
    for (const control of this.element.querySelectorAll("button, select, input")) control.disabled = !canChangeSplit;
    const lack = this.#typed ? this.#lack() : 0;
    const rest = lack === 0 ? "" : (lack > 0 ? words.sitting.missing : words.tooMuch)(money(Math.abs(lack), currency));
    write(this.#rest, canChangeSplit ? rest : words.sitting.splitFixed);
  }

  /** @param {Diner} person */
  #row = ({ participantId: guestId, participantName: name }) => {
    const payer = make("select", {
      "aria-label": words.sitting.whoPaysFor(name),
      onchange: () => this.#send(setPayer(ask, this.#read().id, { participantId: payer.value || guestId, guestId })),
    });
    const field = make("input", {
      inputMode: "decimal",
      "aria-label": name,
      oninput: () => {
        this.#typed?.set(guestId, field.value);
        write(this.#refused, "");
        this.draw();
      },
    });
    return make("li", null, make("b", null, name), payer, field, make("span"));
  };

  /** @param {typeof kinds[number]} splitType */
  #choose(splitType) {
    const { id, people } = this.#read();
    const amounts = new Map(people.map(({ participantId, share }) => [participantId, fieldText(share)]));
    this.#typed = splitType === "custom" ? amounts : undefined;
    if (splitType === "custom") this.draw();
    else this.#send(splitSitting(ask, id, { splitType }));
  }

  #amounts() {
    return Object.fromEntries([...this.#typed ?? []].map(([id, text]) => [id, typedNumber(text) || 0]));
  }

  /** What the typed amounts lack to the total. */
  #lack() {
    const { total, currency = "" } = this.#read();
    return sum([total, ...Object.values(this.#amounts()).map((amount) => -amount)], currency);
  }

  /** @param {Promise<Sitting>} answer @returns {Promise<boolean>} Whether it was accepted. */
  async #send(answer) {
    write(this.#refused, "");
    try {
      this.#sittings.take(await answer);
      return true;
    } catch (error) {
      write(this.#refused, reason(error));
      this.draw();
      return false;
    }
  }
}
