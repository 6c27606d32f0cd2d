import { ownInvoices } from "../client/invoices.js";
import { button, make } from "../shared/dom.js";
import { ofRoom } from "../shared/entry.js";
import { balance, exactly, invoiceSheet, recipientOf } from "../shared/invoice.js";
import { attempt, sheet } from "../shared/sheet.js";
import { words } from "../shared/text.js";

/** Prints sheets without the page around them. @param {HTMLElement[]} sheets */
function printOnly(sheets) {
  document.querySelector(".paper.copy")?.remove();
  const paper = make("div.paper.copy", null, sheets);
  document.body.append(paper);
  addEventListener("afterprint", () => paper.remove(), { once: true });
  print();
}

/**
 * Shows the invoices and credit notes of a guest's order or table.
 *
 * @param {import("../shared/entry.js").Entry} entry
 */
export const showInvoices = (entry) =>
  attempt(async () => {
    const send = ofRoom(entry);
    // Only the guest who has entered a contact gets it.
    const [invoices, { orders }] = await Promise.all([ownInvoices(send), send("/orders")]);
    const sheets = () => invoices.map((invoice) => invoiceSheet(invoice, recipientOf(orders[0] ?? {})));
    const { invoice: texts } = words;
    await sheet(texts.plain, () =>
      invoices.length === 0 ? [make("p", null, texts.none)] : [
        ...sheets(),
        invoices.length > 1 && make("b", null, `${texts.balance}: ${exactly(balance(invoices), invoices[0].currency)}`),
        button(texts.save, () => printOnly(sheets())),
      ]);
  });
