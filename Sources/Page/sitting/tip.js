import { toMajor, toMinor } from "../client/money.js";
import { actButton } from "../pay/act.js";
import { setTip } from "../pay/bill.js";
import { make } from "../shared/dom.js";
import { fieldText, numberField } from "../shared/number.js";
import { attempt } from "../shared/sheet.js";
import { percent, words } from "../shared/text.js";

/**
 * @import { BillWatch } from "../pay/watch.js"
 * @import { Entry } from "../shared/entry.js"
 */

/** The reader's tip on the table's bill: a percentage of their share, or any amount. @param {Entry} entry @param {BillWatch} watch */
export function tipChoice(entry, watch) {
  const own = () => watch.bill?.shares.find(({ participantId }) => participantId === entry.participantId);
  /** @param {number} rate */
  const tipAt = (rate) => {
    const [{ share = 0, tip = 0 } = {}, currency] = [own(), watch.bill?.currency ?? ""];
    return toMajor(Math.round(toMinor(share - tip, currency) * rate / 100), currency);
  };
  const send = async (/** @type {number} */ amount) => watch.take(await setTip(entry, amount));
  const rates = [0, 5, 10, 20];
  const buttons = rates.map((rate) =>
    actButton("button", rate ? percent(rate) : words.noTip, watch, () => send(tipAt(rate)))
  );
  const field = numberField(words.tip, "0", () => own()?.tip, (amount, show) => attempt(() => send(amount)).then(show));
  const input = field.querySelector("input");
  const element = make("div.tipping", { hidden: true }, field, make("div", null, buttons));
  watch.addEventListener("change", () => {
    // A payment that may be on its way must keep its amount.
    element.hidden = !["owes", "till", "failed"].includes(watch.standing?.kind ?? "");
    if (element.hidden) return;
    const tip = own()?.tip ?? 0;
    buttons.forEach((one, index) => one.setAttribute("aria-pressed", `${tipAt(rates[index]) === tip}`));
    if (document.activeElement !== input) input.value = fieldText(tip || "");
  });
  return element;
}
