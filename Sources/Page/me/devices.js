/**
 * A second device takes over what the first one has at a restaurant, by a code. The server adds it to the circles; all else is
 * in this browser, and is packed here.
 *
 * @module
 */

import { qrCode } from "../invite/invite.js";
import { words } from "../shared/all-words.js";
import { confirm } from "../shared/confirm.js";
import { DietaryNote } from "../shared/dietary.js";
import { make } from "../shared/dom.js";
import { adopt, guest, ofVisitor, ownCode, ownName } from "../shared/entry.js";
import { loopbackNote } from "../shared/loopback.js";
import { keepContact, ownContact } from "../shared/remembered.js";
import { say, sheet } from "../shared/sheet.js";
import { askFor } from "../shared/ask-for.js";
import { roomsAt } from "../visits/browser.js";

/**
 * @typedef {object} Pack
 * @property {Parameters<typeof adopt>[0][]} entries
 * @property {string} [name]
 * @property {string} [link] The code of a customer's link.
 * @property {ReturnType<typeof ownContact>} [contact]
 * @property {string} dietaryNote
 */

/** @param {string} tenant @returns {Pack} */
const pack = (tenant) => ({
  entries: roomsAt(tenant).map((entry) => ({
    ...entry,
    guest: entry.guest ?? guest(),
    table: entry.table ?? entry.invitation?.table,
    invitation: undefined,
    roomUrl: undefined,
  })),
  name: ownName(),
  link: ownCode(tenant),
  contact: ownContact(),
  dietaryNote: new DietaryNote(tenant).text,
});

/** What this browser has itself stays. @param {string} tenant @param {Pack} packed */
function unpack(tenant, { entries, name, link, contact, dietaryNote }) {
  for (const entry of entries) adopt(entry, tenant);
  if (!ownName()) ownName(name);
  if (!ownCode(tenant)) ownCode(tenant, link);
  if (!ownContact()) keepContact(contact);
  say(new DietaryNote(tenant).add(dietaryNote) ? words.deviceLinked : words.dietaryNoteTooLong);
}

/** Shows a code for another device. @param {string} tenant */
export async function showDeviceCode(tenant) {
  /** @type {{ code: string, url: string, qr: string }} */
  const { code, url, qr } = await ofVisitor(tenant)("/device-codes", { body: { data: JSON.stringify(pack(tenant)) } });
  await sheet(words.otherDevice, () => [
    make("p", null, words.deviceCodeHint),
    loopbackNote(url),
    qrCode(qr),
    make("output.device-code", { lang: "en" }, code.replace(/.{5}/, "$& ")),
    make("p.hint", null, words.deviceCodeWarning),
  ]);
}

/** @param {string} tenant @param {string} code */
async function redeem(tenant, code) {
  const { data } = await ofVisitor(tenant)("/device-codes/redeem", { body: { code } });
  unpack(tenant, JSON.parse(data));
}

/** @param {string} tenant */
export const enterDeviceCode = (tenant) =>
  askFor(words.enterCode, words.useCode, {
    code: { label: words.deviceCode, required: true, maxLength: 20, autocomplete: "off", autocapitalize: "characters" },
  }, { hint: words.enterCodeHint, save: ({ code }) => redeem(tenant, code) });

/** For a code in the address, which somebody else may have sent. @param {string} tenant @param {string} code */
export async function confirmDeviceCode(tenant, code) {
  if (await confirm(words.linkDeviceTitle, [words.linkDeviceMeans], words.useCode, words.notNow)) {
    await redeem(tenant, code);
  }
}
