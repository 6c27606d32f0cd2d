/**
 * Changes of a customer's data.
 *
 * @module
 */

import { copyButton, whatsApp } from "../../invite/invite.js";
import { make, newTabLink } from "../../shared/dom.js";
import { reason, Refused } from "../../shared/http.js";
import { loopbackNote } from "../../shared/loopback.js";
import { attempt, say, sheet } from "../../shared/sheet.js";
import { ask, restaurant } from "../data/api.js";
import { addressParts, pathOf } from "../data/customers.js";
import { words } from "../data/words.js";
import { confirm } from "../parts/confirm.js";
import { sendForm } from "../parts/form.js";
import { saveFile } from "../parts/save-file.js";

/** @import { Customer } from "../data/customers.js" */

/**
 * A form in a sheet, which stays open until the server has accepted it.
 *
 * @template Answer
 * @param {string} title
 * @param {import("../../shared/dom.js").Child[]} content
 * @param {(said: (name: string) => string) => Promise<Answer | undefined>} send
 * @returns {Promise<Answer | undefined>}
 */
const form = (title, content, send) =>
  sheet(title, (/** @type {(answer?: Answer) => void} */ close) => [
    sendForm("form", content, words.save, async (said) => {
      const answer = await send(said);
      if (answer) close(answer);
    }),
  ]);

/** @param {string} name @param {string} label @param {string} [value] @param {object} [more] */
const field = (name, label, value = "", more = {}) =>
  make("label", null, label, make("input", { name, value, autocomplete: "off", maxLength: 120, ...more }));

/** Corrects name, email and address. @param {Customer} customer */
export const edit = (customer) =>
  form(words.correct, [
    field("name", words.name, customer.name, { required: true }),
    field("email", words.email, customer.email, { type: "email", maxLength: 254 }),
    make(
      "div.address",
      null,
      ...addressParts.map((part) => field(part, words[part], customer.deliveryAddress?.[part])),
    ),
  ], async (said) => {
    /** @type {Record<string, any>} */
    const body = { phone: customer.phone };
    for (const name of /** @type {const} */ (["name", "email"])) {
      if (said(name) !== (customer[name] ?? "")) body[name] = said(name);
    }
    if (addressParts.some((part) => said(part) !== (customer.deliveryAddress?.[part] ?? ""))) {
      body.deliveryAddress = Object.fromEntries(addressParts.map((part) => [part, said(part)]));
      body.addressLabel = customer.addresses.find(({ isDefault }) => isDefault)?.label;
    }
    // The server takes an empty field for a missing one.
    if (body.email === "" || (body.deliveryAddress && !addressParts.some(said))) {
      throw new Refused({ detail: words.cannotRemove });
    }
    /** @type {{ customer: Customer }} */
    const answer = await ask("/customers", { body, version: customer.version });
    say(words.saved);
    return answer.customer;
  });

/** Gives a customer another number, which may make two customers one. @param {Customer} customer */
export const renumber = (customer) =>
  form(words.newNumber, [
    make("p.hint", null, words.numberHint),
    field("phone", words.newNumber, "", { type: "tel", required: true }),
  ], async (said) => {
    const phone = said("phone");
    const other = await customerWith(phone);
    if (other && other.phone !== customer.phone && !await isSureToMerge(customer, other)) return undefined;
    /** @type {Customer} */
    const changed = await ask(`${pathOf(customer)}/phone`, {
      method: "PUT",
      body: { phone },
      version: customer.version,
    });
    say(words.numberChanged(changed.phone));
    return changed;
  });

/** @param {string} phone @returns {Promise<Customer | undefined>} */
async function customerWith(phone) {
  try {
    return await ask(pathOf({ phone }));
  } catch (error) {
    if (error instanceof Refused && error.code === "customer_not_found") return undefined;
    throw error;
  }
}

/**
 * @param {Customer} customer
 * @param {Customer} other Their name stays, unless they have never given it themselves.
 * @returns {Promise<boolean | undefined>}
 */
const isSureToMerge = (customer, other) => {
  const { name } = other.isVerified ? other : customer;
  return confirm(words.merge, [words.sureToMerge(other.name, other.phone, name), words.cannotBeUndone], words.merge);
};

/** @param {Customer} customer @returns {Promise<"erased" | undefined>} */
export async function erase(customer) {
  const lines = [words.eraseGoes, words.eraseStays, words.cannotBeUndone];
  if (!await confirm(`${words.erase}: ${customer.name}`, lines, words.eraseNow)) return undefined;
  try {
    await ask(pathOf(customer), { method: "DELETE" });
    say(words.erased);
    return "erased";
  } catch (error) {
    say(reason(error));
    return undefined;
  }
}

/** Saves everything that is known of a customer as a file. @param {Customer} customer */
export async function save(customer) {
  await attempt(async () => {
    const text = JSON.stringify(await ask(`${pathOf(customer)}/export`), null, 2);
    saveFile(new Blob([text], { type: "application/json" }), `${customer.phone}.json`);
  });
}

/** Shows the link to a customer's own page, to copy or send. @param {Customer} customer */
export async function link(customer) {
  /** @type {string} */
  let url;
  /** @type {string | undefined} */
  let internationalPhone;
  try {
    ({ url, internationalPhone } = await ask(`${pathOf(customer)}/links`, { method: "POST" }));
  } catch (error) {
    return say(reason(error));
  }
  const shown = make("output.link", null, url);
  const href = whatsApp(`${words.linkText(restaurant.name)} ${url}`, internationalPhone?.slice(1));
  await sheet(words.personalLink, () => [
    make("p.hint", null, words.personalLinkHint),
    loopbackNote(url),
    shown,
    make(
      "div.ways",
      null,
      copyButton(shown),
      newTabLink(words.whatsApp, href),
    ),
  ]);
}

/** Ends all links that a customer has got. @param {Customer} customer */
export async function revoke(customer) {
  if (!await confirm(`${words.revokeLinks}: ${customer.name}`, [words.sureToRevoke], words.revokeLinks)) return;
  await attempt(async () => {
    await ask(`${pathOf(customer)}/links`, { method: "DELETE" });
    say(words.linksRevoked);
  });
}
