/**
 * This browser's earlier orders, which only its secret opens.
 *
 * @module
 */

import { leaveCircle, nextOrder, visits } from "../client/visits.js";
import { enter, guest } from "../shared/entry.js";
import { call } from "../shared/http.js";
import { readStorage } from "../shared/text.js";

/**
 * @import { Send } from "../client/requests.js"
 * @import { Order } from "../client/stonepot.d.ts"
 * @import { Visit } from "../client/visits.js"
 * @import { Entry } from "../shared/entry.js"
 */

/** @param {string} tenant @returns {Send} */
export const ofBrowser = (tenant) => (path, { body, method } = {}) =>
  call(`/v1/restaurants/${encodeURIComponent(tenant)}${path}`, body ?? null, guest(), method);

/** The rooms from which circles were saved. They count even if there are many newer ones. @param {string} tenant */
const circlesKey = (tenant) => `stonepot:circles:${tenant}`;

/** @param {string} tenant @returns {string[]} */
function roomsAt(tenant) {
  /** @type {Entry[]} */
  const entries = Object.keys(localStorage).filter((key) => key.startsWith("stonepot:entry:"))
    .map((key) => JSON.parse(localStorage.getItem(key) ?? ""));
  const latest = entries.filter(({ tenantId }) => tenantId === tenant).sort((a, b) => (b.at ?? 0) - (a.at ?? 0));
  const saved = JSON.parse(localStorage.getItem(circlesKey(tenant)) ?? "[]");
  return [...new Set([...saved.slice(0, 20), ...latest.map(({ sessionId }) => sessionId)])].slice(0, 60);
}

/**
 * @param {string} tenant
 * @returns {Promise<Visit[]>} Newest first.
 */
export async function ownVisits(tenant) {
  const rooms = readStorage(() => roomsAt(tenant)) ?? [];
  if (rooms.length === 0) return [];
  const found = await visits(ofBrowser(tenant), rooms);
  const saved = found.filter(({ circle }) => circle).map(({ sessionId }) => sessionId);
  localStorage.setItem(circlesKey(tenant), JSON.stringify(saved));
  return found;
}

/**
 * Whether an order's guests still wait for their food. The kitchen may not have it yet, because it waits for payment.
 *
 * @param {Visit} visit
 */
export const isUnderWay = ({ order, placed, isWaiting }) =>
  (isWaiting || placed.some(({ status }) => status !== "delivered" && status !== "cancelled")) &&
  // Not every kitchen says that it has served an order.
  Date.now() < (order.fulfilment?.wantedAt ?? order.updatedAt) + 3 * 3600_000;

/**
 * The circle that has all people of an order. They have other ids in each order, so names must do.
 *
 * @param {Order} order
 * @param {Visit[]} visits
 */
export const circleOf = ({ sessionId, participants }, visits) =>
  visits.find((visit) =>
    visit.circle && (visit.sessionId === sessionId ||
      participants.every(({ name }) => visit.circle?.members.some((member) => member.name === name)))
  )?.circle;

/**
 * Joins the running order of an earlier order's people, or starts it.
 *
 * @param {string} tenant
 * @param {string} room The earlier order's.
 * @returns {Promise<Entry & { isNew: boolean }>}
 */
export async function enterNextOrder(tenant, room) {
  const { code, isNew } = await nextOrder(ofBrowser(tenant), room);
  return { ...await enter({ code }, tenant), isNew };
}

/** What staff and operators keep in the same browser, and the language. */
const notOfGuests = /^stonepot:(staff|desk|menu-before|operator|language)/;

/**
 * Leaves the circles at this restaurant, ends notifications, and deletes all that the browser keeps of its guest.
 *
 * @param {string} tenant
 * @param {Visit[]} visits
 */
export async function forget(tenant, visits) {
  const unsubscribe = async () => {
    const worker = await navigator.serviceWorker?.getRegistration();
    await (await worker?.pushManager?.getSubscription())?.unsubscribe();
  };
  const leaving = visits.filter(({ circle }) => circle).map(({ sessionId }) =>
    leaveCircle(ofBrowser(tenant), sessionId)
  );
  // The device forgets even without a network.
  await Promise.allSettled([unsubscribe(), ...leaving]);
  for (const storage of [localStorage, sessionStorage]) {
    for (const key of Object.keys(storage)) {
      if (key.startsWith("stonepot:") && !notOfGuests.test(key)) storage.removeItem(key);
    }
  }
}
