import { ownNameField } from "../circles/create.js";
import { addressParts, addressText } from "../shared/address.js";
import { words } from "../shared/all-words.js";
import { confirm } from "../shared/confirm.js";
import { button, make } from "../shared/dom.js";
import { ofVisitor, ownName } from "../shared/entry.js";
import { keepContact, ownContact } from "../shared/remembered.js";
import { attempt, say } from "../shared/sheet.js";
import { askFor, radios } from "../shared/ask-for.js";

/**
 * @import { Customer } from "./customer.js"
 * @typedef {Customer["addresses"][number]} SavedAddress
 */

/**
 * Changes the reader's name in this browser, in their circles, and a customer's record with their email.
 *
 * @param {string} tenant
 * @param {Customer} [customer]
 */
export function editDetails(tenant, customer) {
  const email = { label: words.email, type: "email", maxLength: 254, value: customer?.email ?? "" };
  const fields = { name: ownNameField(customer?.name), ...customer && { email } };
  return askFor(customer ? words.changeDetails : words.changeName, words.saveDetails, fields, {
    save: async (body) => {
      await customer?.ask("", body, "PATCH");
      await ofVisitor(tenant)("/device", { method: "PATCH", body: { name: body.name } });
      ownName(body.name);
    },
  });
}

/**
 * A customer's record, which they change themselves.
 *
 * @param {string} tenant
 * @param {Customer} customer
 * @param {() => unknown} changed
 */
export function profile(tenant, customer, changed) {
  /** @param {() => Promise<unknown>} action */
  const act = (action) => () => attempt(() => action().then(changed));
  /** @param {SavedAddress[]} addresses */
  const save = async (addresses) => {
    const { name, phone, deliveryAddress } = await customer.ask("", { addresses }, "PATCH");
    // The next order in this browser goes there.
    keepContact({ name, phone, ...ownContact(), deliveryAddress });
  };
  /** @param {SavedAddress} [saved] A new one by default. */
  const edit = (saved) => {
    const others = customer.addresses.filter((one) => one !== saved);
    const labels = /** @type {const} */ (["home", "work", "other"])
      .filter((label) => label === "other" || others.every((one) => one.label !== label));
    const choices = radios(
      "label",
      labels.map((label) => [label, words.addressLabels[label]]),
      saved?.label ?? labels[0],
    );
    const isDefault = make("input", { type: "checkbox", defaultChecked: saved?.isDefault ?? others.length === 0 });
    const fields = ["street", ...addressParts.filter((part) => part !== "street")].map((part) => {
      const name = /** @type {typeof addressParts[number]} */ (part);
      const value = saved?.address[name] ?? "";
      return [name, { label: words[`contact_${name}`], required: name === "street", maxLength: 100, value }];
    });
    return askFor(saved ? words.editAddress : words.newAddress, words.saveDetails, Object.fromEntries(fields), {
      more: make("fieldset", null, choices, make("label", null, isDefault, words.isDefaultAddress)),
      save: ({ label, ...address }) =>
        save([
          ...others.map((one) => ({ ...one, isDefault: one.isDefault && !isDefault.checked })),
          { label: /** @type {SavedAddress["label"]} */ (label), address, isDefault: isDefault.checked },
        ]),
    });
  };
  /** @param {SavedAddress} saved */
  const remove = async (saved) =>
    await confirm(
      words.deleteAddressTitle,
      [addressText(saved.address)],
      words.deleteAddress,
      words.notNow,
      "danger",
    ) &&
    save(customer.addresses.filter((one) => one !== saved));
  /** @param {SavedAddress} saved */
  const row = (saved) =>
    make(
      "li",
      null,
      make(
        "h4",
        null,
        [words.addressLabels[saved.label], saved.isDefault && words.isDefaultAddress].filter(Boolean).join(" · "),
      ),
      make("p", null, addressText(saved.address)),
      make(
        "div.ways",
        null,
        button(words.editAddress, act(() => edit(saved))),
        button(words.deleteAddress, act(() => remove(saved)), "quiet"),
      ),
    );
  return make(
    "section.profile",
    null,
    make("h3", null, words.myDetails),
    make("p", null, [customer.name, customer.phone, customer.email].filter(Boolean).join(" · ")),
    customer.addresses.length > 0 && make("ul.addresses", null, customer.addresses.map(row)),
    make(
      "div.ways",
      null,
      button(words.changeDetails, act(() => editDetails(tenant, customer))),
      button(words.newAddress, act(() => edit())),
    ),
  );
}

/** Has a customer's link sent to their number. @param {string} tenant */
export const requestLink = (tenant) =>
  askFor(words.getLink, words.sendMeLink, {
    phone: { label: words.phone, type: "tel", required: true, maxLength: 24, value: ownContact()?.phone ?? "" },
  }, {
    hint: words.getLinkHint,
    save: (body) => ofVisitor(tenant)("/customer-links", { body }).then(() => say(words.linkRequested)),
  });
