import { copyButton } from "../invite/invite.js";
import { make, write } from "../shared/dom.js";
import { reason } from "../shared/http.js";
import { sheet } from "../shared/sheet.js";
import { money, words } from "../shared/text.js";
import { refer } from "./bill.js";

/**
 * @import { Entry } from "../shared/entry.js"
 * @import { Payment } from "./bill.js"
 */

/** Phones have a UPI app; with a computer, the phone reads the code. */
const isPhone = () => matchMedia("(pointer: coarse)").matches;

/**
 * Whether UPI apps take a link to an address. They refuse one to a person, and to a small shop that no bank has
 * verified, which has the code 7407 (NPCI's circulars OC 76A and 76C).
 *
 * @param {string | null} [merchantCode]
 */
export const opensApps = (merchantCode) => Boolean(merchantCode) && merchantCode !== "7407";

/**
 * Shows where to pay, and asks for the bank's reference afterwards.
 *
 * @param {Entry} entry
 * @param {Payment} payment
 * @param {string} currency
 */
export const payByUPI = (entry, payment, currency) =>
  sheet(words.payByUPI(money(payment.amount, currency)), (/** @type {(isDone?: boolean) => void} */ close) => {
    const { url = "", qr } = payment;
    const payee = URL.canParse(url) && new URL(url).searchParams;
    const code = qr && make("img.qr", {
      src: `data:image/svg+xml,${encodeURIComponent(qr)}`,
      alt: words.upiCode,
      width: 220,
      height: 220,
    });
    const address = make("output.address", null, payee ? payee.get("pa") : "");
    const to = make("p", null, words.sendTo(money(payment.amount, currency), payee && payee.get("pn") || ""), address);
    const copy = copyButton(address, words.copyAddress);
    const open = make("a.button", { href: url }, words.openUPI);
    const isDirect = opensApps(payee ? payee.get("mc") : null);
    open.classList.toggle("main", isDirect);
    copy.classList.toggle("main", !isDirect && isPhone());
    return [
      make(
        "section.upi",
        null,
        isPhone()
          ? [
            ...isDirect
              ? [open, make("p.hint", null, words.ifAppRefuses), to, copy]
              : [to, copy, make("p.hint", null, words.pasteAddress), open],
            code && make("details", null, make("summary", null, words.otherPhone), code),
          ]
          : [make("p", null, words.scanUPI), code, to, copy],
      ),
      referenceForm(entry, payment, () => close(true)),
    ];
  });

/**
 * Asks only for the bank's reference, of a payment that nobody should begin any more.
 *
 * @param {Entry} entry
 * @param {Payment} payment
 */
export const askForReference = (entry, payment) =>
  sheet(words.enterReference, (/** @type {(isDone?: boolean) => void} */ close) => [
    referenceForm(entry, payment, () => close(true)),
  ]);

/**
 * @param {Entry} entry
 * @param {Payment} payment
 * @param {() => void} done
 */
function referenceForm(entry, payment, done) {
  const refused = make("p.warning", { role: "alert" });
  const hint = make("small", { id: "reference-hint" }, words.referenceHint);
  /** @type {HTMLInputElement} */
  const field = make("input", {
    name: "reference",
    inputMode: "numeric",
    autocomplete: "off",
    enterKeyHint: "done",
    maxLength: 40,
    required: true,
    "aria-describedby": hint.id,
  });
  const button = make("button", null, words.havePaid);
  /** @param {SubmitEvent} event */
  const onsubmit = async (event) => {
    event.preventDefault();
    const reference = field.value.replaceAll(/\s/g, "");
    if (!reference || button.ariaBusy === "true") return;
    button.ariaBusy = "true";
    write(refused, "");
    try {
      await refer(entry, payment, reference);
      done();
    } catch (error) {
      write(refused, reason(error));
    }
    button.ariaBusy = "false";
  };
  return make("form", { onsubmit }, make("label.note", null, words.reference, field), hint, refused, button);
}
