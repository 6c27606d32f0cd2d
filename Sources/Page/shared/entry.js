/**
 * Access to orders for people without an account.
 *
 * @module
 */

import { randomName } from "../client/stonepot.js";
import { call, Refused, request } from "./http.js";
import { guest, knownSecret, newSecret } from "./secret.js";

export { guest };

/**
 * An invitation for others.
 *
 * @typedef {object} Invitation
 * @property {string} [id]
 * @property {string} url With a secret after the `#`.
 * @property {string} [table] The table, if it is a table's.
 * @property {string} [qr] An SVG; missing if the server cannot create one.
 * @property {number} [maxGuests]
 * @property {number} [expiresAt]
 */

/**
 * A place in an order, from the server.
 *
 * @typedef {object} Entry
 * @property {string} tenantId
 * @property {string} sessionId The room.
 * @property {string} participantId
 * @property {string} roomUrl
 * @property {Invitation} [invitation]
 * @property {string} [table] Where its party has moved to.
 * @property {number} [at] When it was issued.
 * @property {string} [circle] The circle, if they joined as one of its members.
 * @property {string} [memberId] Their membership, with which the server keeps their dietary note.
 * @property {string} [circleName] What the people are called whose order they have opened.
 * @property {boolean} [isSeparate] Whether its dishes stay in it when the reader opens an order with others.
 * @property {string} [movingTo] The room into which its dishes were last copied for a move.
 * @property {string} [movedTo] The room into which its dishes were moved, which has ended it.
 * @property {string} [guest] The secret of the device from which it was taken over.
 */

/** @typedef {import("../client/api.d.ts").OrderStatus} PlacedStatus */

/** Room tokens are valid for twelve hours. */
const lifetime = 11 * 3600 * 1000;

const keys = {
  name: "stonepot:name",
  /** @param {string} room */
  entry: (room) => `stonepot:entry:${room}`,
  /** @param {string} tenant */
  own: (tenant) => `stonepot:me:${tenant}`,
};

/**
 * Sends requests below a restaurant's path, as this browser and as the customer whose link it has.
 *
 * @param {string} tenant
 * @param {string} [secret]
 * @returns {import("../client/requests.js").Send}
 */
export const ofVisitor = (tenant, secret) => async (path, { body, method = body ? "POST" : "GET", key } = {}) => {
  const headers = new Headers({ authorization: `Bearer ${secret ?? await knownSecret() ?? guest()}` });
  const link = ownCode(tenant);
  if (link) headers.set("stonepot-customer-link", link);
  if (key) headers.set("idempotency-key", key);
  return request(`/v1/restaurants/${encodeURIComponent(tenant)}${path}`, {
    method,
    headers,
    body: body && JSON.stringify(body),
  });
};

/**
 * The same for looking, which leaves nothing in a browser that has no secret yet.
 *
 * @param {string} tenant
 * @returns {import("../client/requests.js").Send}
 */
export const ofReader = (tenant) => async (path, options) =>
  ofVisitor(tenant, await knownSecret() ?? newSecret())(path, options);

/**
 * The name of this browser's user; undefined if they have not given one.
 *
 * @param {string} [name] A new name.
 */
export function ownName(name) {
  if (name) localStorage.setItem(keys.name, name);
  return name ?? localStorage.getItem(keys.name) ?? undefined;
}

/**
 * Joins with an invitation's code, starts an order at a restaurant, or returns to a room.
 *
 * @param {{ code: string, name?: string } | { tenantId: string } | { sessionId: string }} asked
 * @param {string} tenant The tenant of this page.
 * @param {string} [secret] That of another device, for its orders.
 * @returns {Promise<Entry>}
 */
export async function enter(asked, tenant, secret) {
  await knownSecret();
  /** @type {Entry} */
  let entry;
  try {
    entry = { ...await call("/v1/guests", { guest: secret ?? guest(), ...asked }, ownCode(tenant)), at: Date.now() };
    if (secret && secret !== guest()) entry.guest = secret;
  } catch (error) {
    // A gateway without records admits everybody to any room and has no invitations.
    if (!("tenantId" in asked) || /** @type {Refused} */ (error).code !== "not_found") throw error;
    return entryTo(randomName(), asked.tenantId);
  }
  // Members of a circle may open an invitation to its order and already take part.
  const known = entryTo(entry.sessionId, entry.tenantId);
  if (known.circle) entry = { ...known, memberId: entry.memberId };
  keep(entry);
  return entry;
}

/** @param {Entry} entry */
export function keep(entry) {
  // These are about the order, so they still hold for a new place in it.
  const { invitation, circle, circleName, isSeparate, movingTo, movedTo } = entryTo(entry.sessionId, entry.tenantId);
  const merged = { invitation, circle, circleName, isSeparate, movingTo, movedTo, ...entry };
  localStorage.setItem(keys.entry(entry.sessionId), JSON.stringify(merged));
}

/**
 * Keeps a place from another device, unless this one has its own. The server is asked for its token when it is needed.
 *
 * @param {Omit<Entry, "roomUrl">} other
 * @param {string} tenantId
 */
export function adopt({ sessionId, participantId, table, at = 0, circle, circleName, memberId, guest }, tenantId) {
  if (!/^[\w.:~-]+$/.test(sessionId) || localStorage.getItem(keys.entry(sessionId))) return;
  const { roomUrl } = entryTo(sessionId, tenantId);
  const expiredAt = Math.min(at, Date.now() - lifetime - 1);
  keep({ tenantId, sessionId, participantId, roomUrl, table, at: expiredAt, circle, circleName, memberId, guest });
}

/**
 * The code for a customer's own records; undefined if this browser has none.
 *
 * @param {string} tenant
 * @param {string} [code] A new one.
 */
export function ownCode(tenant, code) {
  if (code) localStorage.setItem(keys.own(tenant), code);
  return code ?? localStorage.getItem(keys.own(tenant)) ?? undefined;
}

/**
 * Sends a request about a customer's own records.
 *
 * @param {string} tenant
 * @param {string} path The path after `/v1/me`.
 * @param {object | null} [body]
 * @param {string} [method]
 */
export const askOwn = (tenant, path, body = null, method) => call(`/v1/me${path}`, body, ownCode(tenant), method);

/**
 * Joins a circle's order, or starts it.
 *
 * @param {string} tenant
 * @param {string} circle
 * @param {boolean} [replacesIdle] Whether an order that was given up is cancelled for a new one.
 * @returns {Promise<Entry & { isNew?: boolean }>}
 */
export async function enterCircle(tenant, circle, replacesIdle = false) {
  const path = `/circles/${encodeURIComponent(circle)}/order${replacesIdle ? "?replace_idle=true" : ""}`;
  const place = await ofVisitor(tenant)(path, { method: "POST" });
  const entry = { ...place, at: Date.now(), circle };
  keep(entry);
  return entry;
}

/**
 * This browser's place in an order. In open mode no place is issued.
 *
 * @param {string} room
 * @param {string} tenantId
 * @returns {Entry}
 */
export const entryTo = (room, tenantId) =>
  JSON.parse(localStorage.getItem(keys.entry(room)) ?? "null") ?? {
    tenantId,
    sessionId: room,
    participantId: `guest_${guest().slice(0, 12)}`,
    roomUrl: `/parties/collaborative_order/${room}`,
  };

/** The table at which a room is, if any. @param {string} room */
export const tableOf = (room) => room.match(/^table-(.+)\./)?.[1];

/** The room of the first round at a table, which names the sitting. Other rooms are their own. @param {string} room */
export const firstRound = (room) => room.replace(/^(table-.*):\d+$/, "$1");

/**
 * This browser's place in an order. A notification or a provider's page may lead to a round at its table in which it has
 * none yet.
 *
 * @param {string} room
 * @param {string} tenant
 * @returns {Promise<Entry>}
 */
export async function placeIn(room, tenant) {
  const secret = await knownSecret();
  const prefix = keys.entry("");
  const rounds = Object.keys(localStorage).filter((key) => key.startsWith(prefix))
    .map((key) => key.slice(prefix.length)).filter((other) => firstRound(other) === firstRound(room));
  if (rounds.length > 0 && !rounds.includes(room)) {
    const { invitation, guest } = entryTo(rounds[0], tenant);
    keep({ ...await enter({ sessionId: room }, tenant, guest), invitation });
  } else if (secret && rounds.length === 0 && !localStorage.getItem(`stonepot:order:${room}`)) {
    await recoverPlace(room, tenant).catch((error) => {
      if (!(error instanceof Refused) || !noPlace.test(error.code)) throw error;
    });
  }
  return entryTo(room, tenant);
}

/** After these refusals the room itself says whether a stranger may enter. */
const noPlace = /^(not_|no_|invalid_)|_not_found$/;

/** Asks for a place that the storage has lost, or that a member has on another device. @param {string} room @param {string} tenant */
async function recoverPlace(room, tenant) {
  /** @type {{ circles: import("../client/api.d.ts").VisitorCircle[] }} */
  const { circles } = await ofVisitor(tenant)("/circles/search", { body: { sessionIds: [] } });
  for (const { id, runningOrder, orders } of circles) {
    if (runningOrder?.sessionId === room && !runningOrder.hasJoined) return enterCircle(tenant, id);
    if ([runningOrder, ...orders].some((order) => order?.sessionId === room)) return returnToOrder(tenant, id, room);
  }
  return enter({ sessionId: room }, tenant);
}

/** @param {Entry} entry */
const codeOf = ({ invitation }) => invitation && new URL(invitation.url).hash.slice(1);

/**
 * Requests the place again.
 *
 * @param {Entry} entry
 * @returns {Promise<Entry>}
 */
const comeBack = ({ sessionId, tenantId, circle, guest }) =>
  circle ? returnToOrder(tenantId, circle, sessionId) : enter({ sessionId }, tenantId, guest);

/**
 * A member's place in an order of a circle, in which they have taken part before.
 *
 * @param {string} tenant
 * @param {string} circle
 * @param {string} order
 * @returns {Promise<Entry>}
 */
export async function returnToOrder(tenant, circle, order) {
  const path = `/circles/${encodeURIComponent(circle)}/orders/${encodeURIComponent(order)}`;
  const { guest } = JSON.parse(localStorage.getItem(keys.entry(order)) ?? "{}");
  const place = await ofVisitor(tenant)(path).catch((error) => {
    // After leaving, only the secret of the device that has ordered opens a share.
    if (error.code !== "not_member" || !guest) throw error;
    return ofVisitor(tenant, guest)(path);
  });
  const entry = { ...place, at: Date.now(), circle, guest };
  keep(entry);
  return entry;
}

/**
 * The token for each connection.
 *
 * @param {Entry} entry
 */
export async function token(entry) {
  const isOld = entry.at !== undefined && Date.now() - entry.at > lifetime;
  if (isOld) Object.assign(entry, await comeBack(entry));
  const { roomUrl } = entry;
  return new URL(roomUrl, location.href).searchParams.get("token") ?? undefined;
}

/**
 * Sends a participant's requests below the room's path. The query says who they are if the server has no tokens.
 *
 * @param {Entry} entry
 * @returns {import("../client/requests.js").Send}
 */
export const ofRoom = (entry) => async (path, { body, method } = {}) => {
  const who = `${path.includes("?") ? "&" : "?"}participantId=${encodeURIComponent(entry.participantId)}`;
  return call(`/v1/rooms/${entry.sessionId}${path}${who}`, body ?? null, await token(entry), method);
};

/**
 * Joins an order that only accepts participants whom the server confirms.
 *
 * @param {Entry} entry
 * @param {string} name
 */
export async function introduce(entry, name) {
  const code = codeOf(entry);
  if (code) await enter({ code, name }, entry.tenantId);
}

/**
 * @param {Entry} entry
 * @returns {Promise<Invitation>}
 */
export async function invitationTo(entry) {
  const { invitation } = entry;
  const isForAll = invitation && !invitation.maxGuests && !(Number(invitation.expiresAt) < Date.now());
  if (isForAll && !(entry.circle && await isWithdrawn(entry, invitation))) return invitation;
  try {
    const made = await call(`/v1/rooms/${entry.sessionId}/invitations`, {}, await token(entry));
    entry.invitation = made;
    keep(entry);
    return made;
  } catch (error) {
    if (/** @type {Refused} */ (error).code !== "not_found") throw error;
    return { url: location.href };
  }
}

/** That happens when a circle removes a member. Only the host may ask. @param {Entry} entry @param {Invitation} invitation */
async function isWithdrawn(entry, { id }) {
  /** @type {{ invitations: Invitation[] }} */
  const { invitations } = await call(`/v1/rooms/${entry.sessionId}/invitations`, null, await token(entry));
  return !invitations.some((one) => one.id === id && one.url);
}

/**
 * Creates a new invitation and withdraws the earlier ones.
 *
 * @param {Entry} entry
 */
export async function replaceInvitation(entry) {
  const path = `/v1/rooms/${entry.sessionId}/invitations`;
  const made = await call(path, {}, await token(entry));
  /** @type {{ invitations: Invitation[] }} */
  const { invitations } = await call(path, null, await token(entry));
  for (const { id, url } of invitations) {
    if (url && id !== made.id) await call(`${path}/${id}`, null, await token(entry), "DELETE");
  }
  entry.invitation = made;
  keep(entry);
}

/**
 * Notifies those who have not chosen yet.
 *
 * @param {Entry} entry
 * @returns {Promise<Record<"told" | "missed", string[]> & { toldMemberIds?: string[], missedMemberIds?: string[] }>}
 */
export async function remindOthers(entry) {
  try {
    return await call(`/v1/rooms/${entry.sessionId}/notices/reminders`, {}, await token(entry));
  } catch {
    // They were reminded a moment ago, or the server has no records of the order.
    return { told: [], missed: [] };
  }
}
