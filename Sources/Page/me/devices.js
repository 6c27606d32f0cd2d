/**
 * A second device takes over what the first one has at a restaurant, by a code. The server adds it to the circles; all else is
 * in this browser, and is packed here.
 *
 * @module
 */

import { ownCircles, ownMember } from "../circles/own.js";
import { qrCode } from "../invite/invite.js";
import { words } from "../shared/all-words.js";
import { confirm } from "../shared/confirm.js";
import { DietaryNote } from "../shared/dietary.js";
import { make } from "../shared/dom.js";
import { adopt, guest, ofVisitor, ownCode, ownName } from "../shared/entry.js";
import { Refused } from "../shared/http.js";
import { loopbackNote } from "../shared/loopback.js";
import { keepContact, ownContact } from "../shared/remembered.js";
import { say, sheet } from "../shared/sheet.js";
import { askFor } from "../shared/ask-for.js";
import { roomsAt } from "../visits/browser.js";
import { pastedLink } from "./pasted.js";

/**
 * @typedef {object} Pack
 * @property {Parameters<typeof adopt>[0][]} entries
 * @property {string} [name]
 * @property {string} [link] The code of a customer's link.
 * @property {ReturnType<typeof ownContact>} [contact]
 * @property {string} dietaryNote
 * @property {DietaryNote["delivered"]} [deliveredNotes]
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
  deliveredNotes: new DietaryNote(tenant).delivered,
});

/** What this browser has itself stays. @param {string} tenant @param {Pack} packed @returns Whether the note fits. */
function unpack(tenant, { entries, name, link, contact, dietaryNote, deliveredNotes }) {
  for (const entry of entries) adopt(entry, tenant);
  if (!ownName()) ownName(name);
  if (!ownCode(tenant)) ownCode(tenant, link);
  if (!ownContact()) keepContact(contact);
  return new DietaryNote(tenant).adopt(dietaryNote, deliveredNotes);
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

/**
 * Sends a code that makes this browser a member. If it is another member already, the reader is asked first.
 *
 * @param {string} tenant
 * @param {string} path
 * @param {object} body
 * @param {string} [question] If it is known that they must be asked.
 * @returns {Promise<any>} Undefined if they have declined.
 */
export async function sendCode(tenant, path, body, question) {
  if (
    question && !await confirm(question, [words.mergeMeans, words.mergeWarning], words.merge, words.notNow, "danger")
  ) return;
  try {
    return await ofVisitor(tenant)(path, { body: question ? { ...body, merge: true } : body });
  } catch (error) {
    const code = error instanceof Refused && error.code;
    if (code === "merge_required" && !question) return sendCode(tenant, path, body, words.mergeTitle);
    // The usual text is about an invited number.
    throw code === "already_member" ? new Refused({ detail: words.cannotMerge }) : error;
  }
}

/** All that a code can bring, for comparing. @param {string} tenant */
async function snapshot(tenant) {
  const found = await ownCircles(tenant, []).catch(() => undefined);
  return JSON.stringify([pack(tenant), found?.circles.map((circle) => [circle.id, ownMember(circle).id])]);
}

/** @param {string} tenant @param {string} code */
async function redeem(tenant, code) {
  const before = await snapshot(tenant);
  const redeemed = await sendCode(tenant, "/device-codes/redeem", { code });
  if (!redeemed) return;
  if (!unpack(tenant, { entries: [], dietaryNote: "", ...JSON.parse(redeemed.data) })) say(words.dietaryNoteTooLong);
  else if (await snapshot(tenant) === before) say(words.nothingToBring);
  else say(redeemed.circleCount === 0 ? words.linkedWithoutCircles : words.deviceLinked);
}

/** Takes another device's code, or any link to this server. @param {string} tenant */
export const enterDeviceCode = (tenant) =>
  askFor(words.enterCode, words.useCode, {
    code: {
      label: words.deviceCode,
      required: true,
      maxLength: 2000,
      autocomplete: "off",
      autocapitalize: "characters",
    },
  }, {
    hint: `${words.enterCodeHint} ${words.pasteLinkHint}`,
    save: async ({ code }) => {
      const link = pastedLink(code, location.origin);
      if (link) location.assign(link);
      else if (code.includes("/") || code.length > 20) throw new Refused({ detail: words.foreignLink });
      else await redeem(tenant, code);
    },
  });

/** For a code in the address, which somebody else may have sent. @param {string} tenant @param {string} code */
export async function confirmDeviceCode(tenant, code) {
  if (await confirm(words.linkDeviceTitle, [words.linkDeviceMeans], words.useCode, words.notNow)) {
    await redeem(tenant, code);
  }
}
