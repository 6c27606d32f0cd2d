import { button } from "../../../shared/dom.js";
import { attempt, say, sheet } from "../../../shared/sheet.js";
import { ask } from "../../data/api.js";
import { words } from "../../data/words.js";
import { textField } from "../fields.js";
import { sendForm } from "../form.js";

/** Names a business on an invoice that is not issued yet. @param {string} id The order's. */
export async function editBuyer(id) {
  const [texts, path] = [words.till, `/orders/${encodeURIComponent(id)}`];
  const [{ buyer, currency }, { invoices }] = await Promise.all([ask(`${path}/pro-forma`), ask(`${path}/invoices`)]);
  if (invoices.length > 0) return say(texts.alreadyInvoiced);
  const fields = [
    textField("name", texts.company, { required: true, maxLength: 120 }),
    textField("taxNumber", currency === "INR" ? "GSTIN" : words.taxNumber, {
      required: true,
      autocapitalize: "characters",
    }),
    textField("address", words.address, { rows: 2, maxLength: 500 }, "textarea"),
  ];
  for (const field of fields) field.set(buyer?.[field.name] ?? "");
  await sheet(texts.buyer, (close) => {
    /** @param {object} [body] Missing: it is removed. */
    const save = async (body) => {
      await ask(`${path}/buyer`, { method: body ? "PUT" : "DELETE", body });
      close();
      say(words.savedFields(texts.buyer));
    };
    const typed = () => Object.fromEntries(fields.map(({ name, get }) => [name, get()]));
    return [
      sendForm("form.till", fields.map(({ element }) => element), words.save, () => save(typed())),
      buyer && button(words.removeLine, () => attempt(() => save()), "quiet"),
    ];
  });
}
