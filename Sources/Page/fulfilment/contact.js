import { addWords } from "../shared/all-words.js";
import { addressParts, addressText } from "../shared/address.js";
import { button, make, write } from "../shared/dom.js";
import { ownName } from "../shared/entry.js";
import { reason, Refused, refusedField } from "../shared/http.js";
import { isSameAddress, keepContact, ownContact } from "../shared/remembered.js";
import { attempt, sheet } from "../shared/sheet.js";
import { names, words } from "../shared/text.js";
import { circlesKey } from "../visits/browser.js";
import { termsText } from "./plan.js";

/**
 * @import { Contact } from "../client/fulfilment.js"
 * @import { Plan } from "./plan.js"
 */

/** How browsers fill each field. */
const fields = {
  pincode: { autocomplete: "postal-code", maxLength: 60 },
  street: { autocomplete: "address-line1" },
  apartment: { autocomplete: "address-line2" },
  landmark: { autocomplete: "address-line3" },
  city: { autocomplete: "address-level2" },
  state: { autocomplete: "address-level1" },
  name: { autocomplete: "name", autocapitalize: "words", maxLength: 60 },
  phone: { autocomplete: "tel", type: "tel", maxLength: 24 },
  note: { autocomplete: "off", maxLength: 300 },
};

/** @typedef {keyof typeof fields} Field */

/**
 * Asks who gets the order, and for a delivery where.
 *
 * @param {Plan} plan
 * @param {boolean} [isDue] Whether the order is about to be placed. Until then the postal code is enough.
 * @returns {Promise<boolean | undefined>} Whether the plan has it.
 */
export async function askContact(plan, isDue = false) {
  await addWords();
  // Members come and go, and an address may have been withdrawn.
  if (plan.order?.sharing) await plan.order.readContact();
  const isDelivery = plan.orderType === "delivery";
  const hasAreas = isDelivery && plan.service.deliveryAreas.length > 0;
  const codes = plan.service.deliveryAreas.flatMap(({ pincodes }) => pincodes);
  const districts = codes.filter((code) => /[\p{L}\p{M}]{3}/u.test(code));
  const before = plan.entered;
  /** @type {Partial<Record<Field, string>>} */
  const known = { ...before, ...before.deliveryAddress, name: before.name ?? ownName() };
  const title = isDelivery ? words.deliveryDetails : words.contactDetails;
  return sheet(title, (/** @type {(isSaved?: boolean) => void} */ close) => {
    /** @type {Map<string, HTMLInputElement>} */
    const inputs = new Map();
    /** @param {Field} name @param {boolean} [required] */
    const field = (name, required = false) => {
      const input = make("input", { name, maxLength: 100, ...fields[name], required, value: known[name] ?? "" });
      // Blanks alone are no answer.
      if (required) input.pattern = ".*\\S.*";
      inputs.set(name, input);
      if (name === "pincode" && districts.length > 0) {
        input.setAttribute("list", "districts");
        const list = make("datalist", { id: "districts" }, districts.map((value) => make("option", { value })));
        return make("label", null, make("span", null, words.districtOrCode), input, list);
      }
      return make("label", null, make("span", null, words[`contact_${name}`]), input);
    };
    /** @param {Field} name */
    const typed = (name) => inputs.get(name)?.value.trim() || undefined;
    const terms = make("p.terms", { role: "status" });
    const pickUp = button(words.pickUpInstead, () =>
      attempt(async () => {
        await plan.choose({ orderType: "takeaway" });
        close();
        await plan.renew();
      }));
    pickUp.hidden = true;
    const warning = make("p.warning", { role: "alert" });
    const save = make("button.main", null, isDue ? words.saveAndGo : words.saveDetails);

    /** @param {boolean} isWhole Whether they have stopped typing. */
    const showArea = (isWhole) => {
      if (!hasAreas) return;
      const pincode = typed("pincode") ?? "";
      const area = plan.areaOf(pincode);
      const refusal = pincode && !area ? words.notServed(pincode) : "";
      // Only an entry of digits alone says how long a code is.
      const mayGoOn = !isWhole && codes.some((code) => /[^\d ]/.test(code) || code.length > pincode.length);
      inputs.get("pincode")?.setCustomValidity(refusal);
      const isOutside = !area && !mayGoOn && pincode !== "";
      terms.classList.toggle("danger", isOutside);
      pickUp.hidden = !isOutside || !plan.types.includes("takeaway");
      write(terms, area ? termsText(area, plan) : !mayGoOn && refusal || words.feeDepends);
    };

    /** @param {SubmitEvent} event */
    const onsubmit = async (event) => {
      event.preventDefault();
      /** @type {Contact} */
      const contact = { ...before, name: typed("name"), phone: typed("phone") };
      if (isDelivery) {
        contact.deliveryAddress = Object.fromEntries(addressParts.map((part) => [part, typed(part)]));
        contact.note = typed("note");
      }
      write(warning, "");
      save.disabled = true;
      try {
        await plan.choose({ contact });
        close(true);
      } catch (error) {
        save.disabled = false;
        const isOutside = error instanceof Refused && error.code === "outside_area";
        const input = inputs.get(isOutside ? "pincode" : refusedField(error)?.path.at(-1) ?? "");
        (input?.parentElement ?? save).after(warning);
        const rule = refusedField(error)?.rule ?? "";
        const hint = rule.startsWith("must start with '+'")
          ? words.needsCountryCode
          : rule.startsWith("must have the right number of digits") && words.checkPhone;
        write(warning, hint || reason(error, input?.parentElement?.textContent));
        input?.focus();
      }
    };
    const forget = () =>
      attempt(async () => {
        await plan.choose({ contact: {} });
        keepContact(undefined);
        close();
      });

    const audience = make("p.hint", null, words.detailsHint);
    const showAudience = () =>
      isDelivery &&
      write(audience, audienceText(plan, { deliveryAddress: { street: typed("street") } }));
    const saved = isDelivery && plan.order?.sharing?.choices || [];
    const choices = saved.every((one) => isSameAddress(one, before)) ? [] : saved;
    /** Another member's address, while the form has it. @type {Contact | undefined} */
    let borrowed = plan.order?.sharing?.authorName ? before : undefined;
    /** @param {Contact & { authorName?: string }} choice */
    const fillIn = (choice) => {
      for (const part of addressParts) form.elements[part].value = choice.deliveryAddress?.[part] ?? "";
      form.elements.note.value = choice.note ?? "";
      borrowed = choice.authorName ? choice : undefined;
      form.dispatchEvent(new Event("input"));
    };
    const lacksAddress = isDelivery && !known.street && choices.length === 0 &&
      Boolean(plan.order?.sharing?.members.length);

    const form = make(
      "form.details",
      { onsubmit, oninput: () => showArea(false), onchange: () => showArea(true) },
      plan.order?.isForeign && make("p.hint", null, words.replacesContact),
      lacksAddress && make("p.hint", null, words.noSharedAddress),
      choices.map((one) => button(words.deliverToSaved(addressText(one.deliveryAddress)), () => fillIn(one))),
      saved.length > 0 && button(words.anotherAddress, () => fillIn({}), "quiet"),
      isDelivery && [
        make("div", null, field("pincode", hasAreas), terms, pickUp),
        field("street", isDue),
        // The form's end may be out of sight.
        plan.order?.sharing && audience,
        make("div.pair", null, field("apartment"), field("landmark")),
        make("div.pair", null, field("city"), field("state")),
      ],
      make("div.pair", null, field("name", isDue), field("phone", isDue)),
      isDelivery && field("note"),
      !(isDelivery && plan.order?.sharing) && audience,
      ownContact() && !plan.order?.isForeign && button(words.forgetDetails, forget, "quiet"),
      make("div.end", null, save),
    );
    if (hasAreas && codes.every((code) => /^\d+(-\d{5,})?$/.test(code))) form.elements.pincode.inputMode = "numeric";
    showArea(true);
    inputs.get("street")?.addEventListener("input", () => {
      if (!borrowed || isSameAddress({ deliveryAddress: { street: typed("street") } }, borrowed)) return;
      // The rest of another member's address does not go with a new street.
      const { deliveryAddress: { apartment, landmark } = {}, note } = borrowed;
      for (const [name, text] of Object.entries({ apartment, landmark, note })) {
        if (form.elements[name].value === text) form.elements[name].value = "";
      }
      borrowed = undefined;
    });
    form.addEventListener("input", showAudience);
    showAudience();
    return [form];
  });
}

/** Who sees the address in the form, once it is saved. @param {Plan} plan @param {Contact} typed */
function audienceText({ order, restaurant }, typed) {
  if (!order?.sharing) {
    const hasCircles = localStorage.getItem(circlesKey(restaurant.tenant));
    return hasCircles ? `${words.detailsHint} ${words.sharedInCircles}` : words.detailsHint;
  }
  const { contact, sharing: { members, sharedWith = members, authorName, choices = [] } } = order;
  const isSame = isSameAddress(typed, contact);
  const chosen = isSame ? undefined : choices.find((one) => isSameAddress(typed, one));
  const author = isSame ? authorName : chosen?.authorName;
  if (author) return `${words.addressOf(author)} ${words.borrowedHint}`;
  if (chosen) return words.sharedAsBefore;
  const others = isSame ? sharedWith : members;
  const text = others.length > 0 ? `${words.addressSeenBy(names(others))} ${words.sharedHint}` : words.detailsHint;
  const replaces = choices.some((one) => !one.authorName && !isSameAddress(typed, one));
  return replaces ? `${words.replacesAddress} ${text}` : text;
}
