import { make, write } from "../../../shared/dom.js";
import { say, sheet } from "../../../shared/sheet.js";
import { money } from "../../../shared/text.js";
import { ask } from "../../data/api.js";
import { words } from "../../data/words.js";
import { choice } from "../choice.js";
import { numberInput } from "../fields.js";
import { sendForm } from "../form.js";
import { symbol } from "../price-field.js";
import { reasonField } from "../reason.js";

/** Takes a percentage or an amount off an order, or off its table. @param {string} id The order's. @param {string} currency */
export function giveDiscount(id, currency) {
  const texts = words.till;
  const fields = {
    percent: numberInput(texts.percent, 0, "%"),
    amount: numberInput(texts.amount, 0, new Text(symbol(currency))),
  };
  /** @type {keyof typeof fields} */
  let kind = "percent";
  const choose = (/** @type {typeof kind} */ chosen) => {
    kind = chosen;
    for (const [name, { element, input }] of Object.entries(fields)) {
      element.hidden = name !== kind;
      Object.assign(input, { name, required: true, disabled: name !== kind });
    }
  };
  choose(kind);
  const path = `/orders/${encodeURIComponent(id)}/discount`;
  /** @returns {Promise<import("../../../client/api.d.ts").Discount>} */
  const read = () => ask(path);
  const earlier = make("p", { role: "status" });
  // The form works without it.
  read().then(({ amount, reason = "" }) => {
    if (amount > 0) write(earlier, texts.replacesDiscount(money(amount, currency), reason));
  }, () => {});
  const content = [
    earlier,
    choice(words.discount, { percent: texts.percent, amount: texts.amount }, kind, choose),
    fields.percent.element,
    fields.amount.element,
    reasonField(texts.reasons, { required: true }),
    make("p.hint", null, texts.discountHint),
  ];
  return sheet(words.discount, (close) => [
    sendForm("form.till", content, texts.applyDiscount, async (typed) => {
      const body = { [kind]: fields[kind].read(), reason: typed("reason") };
      await ask(path, { method: "PUT", body });
      close();
      // It may be more than was entered, because those who have paid keep theirs.
      const saved = await read().catch(() => undefined);
      say(saved?.amount ? `${texts.discountSaved}: ${money(saved.amount, currency)}` : texts.discountSaved);
    }),
  ]);
}
