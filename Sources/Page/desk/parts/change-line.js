import { changeLine as send, previewChange } from "../../client/placed.js";
import { allergenLine, itemOf } from "../../shared/dishes.js";
import { button, make, stepper, toggle, write } from "../../shared/dom.js";
import { Refused } from "../../shared/http.js";
import { say, sheet } from "../../shared/sheet.js";
import { money, wishes } from "../../shared/text.js";
import { isAllergy, otherAllergies } from "../data/allergies.js";
import { ask } from "../data/api.js";
import { nameOf } from "../data/orders.js";
import { words } from "../data/words.js";
import { sendForm } from "./form.js";
import { dishList, quickChoice, readMenu } from "./pick-dish.js";
import { effects, reasonField, storedReason, whyNot } from "./reason.js";

/**
 * @import { Line, Placed, WantedChange } from "../../client/placed.js"
 * @import { Dish } from "../../shared/dishes.js"
 * @import { Orders } from "../data/orders.js"
 */

/** @typedef {ReturnType<typeof itemOf> & { dish: Dish }} Replacement */

/**
 * Removes, reduces or replaces a line of an order. Staff see what that does to the bill before they confirm it.
 *
 * @param {Placed} order
 * @param {number} index
 * @param {Orders} orders Another round at the table may have the guest's allergy.
 * @param {boolean} [mayComp] Whether the line can be given for free.
 * @returns {Promise<Placed | undefined>} The changed order.
 */
export function changeLine(order, index, orders, mayComp = false) {
  const line = order.items[index];
  const rounds = [...orders.all.values()].filter(({ sittingId }) => sittingId && sittingId === order.sittingId);
  let quantity = line.quantity - 1;
  /** @type {Replacement | undefined} */
  let replacement;
  let chargesExtra = false;
  let isFree = false;

  const result = make("p.result");
  const allergens = make("div");
  const counter = stepper({ fewer: words.fewer, more: words.oneMore }, (step) => {
    const [least, most] = replacement ? [1, 99] : [0, line.quantity - 1];
    quantity = Math.min(most, Math.max(least, quantity + step));
    update();
  });
  const remove = button(words.removeLine, () => take(undefined, 0));
  const reduce = button(words.reduceLine, () => take(undefined, line.quantity - 1));
  const replace = button(words.replaceLine, async () => {
    const picked = await pickReplacement(line, [order, ...rounds]);
    if (picked) take(picked, picked.quantity);
  });
  const comp = button(words.till.free, () => take(undefined, line.quantity, true));
  const extra = toggle("", false, (isOn) => {
    chargesExtra = isOn;
    preview();
  });
  extra.hidden = true;
  const reasons = make("div", null, reasonsFor(false));
  const outcome = make("ul.effects", { "aria-live": "polite" });

  /** @param {Replacement | undefined} dish @param {number} count */
  const take = (dish, count, free = false) => {
    if (free !== isFree) reasons.replaceChildren(reasonsFor(free));
    [replacement, quantity, isFree] = [dish, count, free];
    update();
  };

  /** @param {string} reason @returns {WantedChange} */
  const wanted = (reason) => {
    if (isFree) return { reason, isFree };
    if (!replacement) return { reason, quantity };
    const { dishName, size, options, customization = "" } = replacement;
    return { reason, quantity, dishName, size, options, customization, chargesExtra };
  };

  let previews = 0;
  const preview = async () => {
    const number = ++previews;
    const change = wanted(words.changeReasons[0]);
    const chosen = previewChange(ask, order, index, change);
    // Only the server knows what a dearer dish adds with taxes and discounts.
    const charged = isDearer() &&
      (chargesExtra ? chosen : previewChange(ask, order, index, { ...change, chargesExtra: true }));
    const [lines, more] = await Promise.all([
      chosen.then(
        (preview) => [...preview.isCancelled ? [words.lastLine] : [], ...effects(preview)],
        (error) => [whyNot(error)],
      ),
      charged ? charged.then(({ difference }) => difference, () => undefined) : 0,
    ]);
    if (number !== previews) return;
    outcome.replaceChildren(...lines.map((text) => make("li", null, text)));
    // A failed preview must not take back what the guest has agreed to.
    if (more === undefined) return;
    write(extra.children[0], words.chargeExtra(money(more, order.currency)));
    extra.hidden = more <= 0;
    /** @type {HTMLInputElement} */ (extra.control).checked = chargesExtra &&= more > 0;
  };

  const isDearer = () => replacement !== undefined && replacement.price * quantity > line.price * line.quantity;

  const update = () => {
    const pressed = isFree ? comp : replacement ? replace : quantity === 0 ? remove : reduce;
    for (const one of [remove, reduce, replace, comp]) one.setAttribute("aria-pressed", `${one === pressed}`);
    counter.hidden = quantity === 0 || isFree;
    write(counter.children[1], `${quantity}`);
    write(result, quantity === 0 ? "" : described({ ...(replacement ?? line), quantity }));
    allergens.replaceChildren(replacement && allergenLine(replacement.dish) || "");
    chargesExtra &&= isDearer();
    preview();
  };

  return sheet(words.changingDish(line.dishName), (/** @type {(changed?: Placed) => void} */ close) => {
    update();
    const content = [
      make("p.hint", null, [nameOf(order), line.addedBy, described(line)].filter(Boolean).join(" · ")),
      make(
        "div.chips",
        { role: "group", "aria-label": words.whatChanges },
        remove,
        line.quantity > 1 && reduce,
        replace,
        mayComp && line.price > 0 && comp,
      ),
      make("div.becomes", null, make("div", null, result, allergens), counter),
      extra,
      reasons,
      outcome,
    ];
    return [sendForm("form.change-line", content, words.saveChange, async (typed) => {
      try {
        const changed = await send(ask, order, index, wanted(storedReason(typed("reason"))));
        close(changed);
        say(words.moved(nameOf(order), changed.status === "cancelled" ? words.status_cancelled : words.lineChanged));
      } catch (error) {
        if (!(error instanceof Refused) || error.code !== "version_mismatch") throw error;
        // This dialog is about a line that may be gone.
        close();
        say(words.changedElsewhere(nameOf(order)));
      }
    }, whyNot)];
  });
}

/** @param {boolean} isFree */
function reasonsFor(isFree) {
  const common = isFree ? words.till.reasons : words.changeReasons;
  return reasonField(common, { required: true, value: words.commonReason(common[0]) });
}

/** @param {Pick<Line, "quantity" | "dishName" | "size" | "customization"> & Pick<WantedChange, "options">} line */
function described(line) {
  const options = line.options?.map((option) => typeof option === "string" ? { name: option } : option);
  return [`${line.quantity} × ${line.dishName}`, wishes({ ...line, options })].filter(Boolean).join(" · ");
}

/**
 * The note stays, because it may be about an allergy.
 *
 * @param {Line} line
 * @param {Placed[]} rounds
 * @returns {Promise<Replacement | undefined>}
 */
async function pickReplacement(line, rounds) {
  const { dishName, quantity, customization, addedBy } = line;
  const allergies = otherAllergies({ items: [line] }, rounds).filter(({ name }) => name === addedBy);
  const menu = await readMenu();
  return menu && sheet(words.insteadOf(dishName), (/** @type {(picked?: Replacement) => void} */ close) => [
    customization && make(isAllergy(customization) ? "p.warning" : "p.hint", null, customization),
    ...allergies.map(({ note }) => make("p.warning", null, note)),
    dishList(menu, async (dish) => {
      const choice = await quickChoice(menu, dish, { quantity, options: [], note: customization });
      if (choice) close({ ...itemOf(dish, choice), dish });
    }),
  ]);
}
