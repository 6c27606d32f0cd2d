/**
 * This browser's earlier orders, which only its secret opens, or that of the device from which it has taken them over.
 *
 * @module
 */

import { nextOrder, visits } from "../client/visits.js";
import { enter, entryTo, guest, ofVisitor } from "../shared/entry.js";
import { forgetSecret } from "../shared/secret.js";
import { readStorage } from "../shared/text.js";

/**
 * @import { Visit } from "../client/visits.js"
 * @import { Entry } from "../shared/entry.js"
 */

/**
 * Says that this browser has circles. It has the rooms from which they were made, which count even if there are many newer
 * ones.
 *
 * @param {string} tenant
 */
export const circlesKey = (tenant) => `stonepot:circles:${tenant}`;

/**
 * @param {string} tenant
 * @returns {Entry[]} At most 60.
 */
export const roomsAt = (tenant) =>
  readStorage(() => {
    /** @type {Entry[]} */
    const entries = Object.keys(localStorage).filter((key) => key.startsWith("stonepot:entry:"))
      .map((key) => JSON.parse(localStorage.getItem(key) ?? ""));
    const latest = entries.filter(({ tenantId }) => tenantId === tenant).sort((a, b) => (b.at ?? 0) - (a.at ?? 0));
    const saved = JSON.parse(localStorage.getItem(circlesKey(tenant)) ?? "[]");
    return [...new Set([...saved.slice(0, 20), ...latest.map(({ sessionId }) => sessionId)])].slice(0, 60)
      .map((room) => entryTo(room, tenant));
  }) ?? [];

/**
 * @param {string} tenant
 * @returns {Promise<Visit[]>}
 */
export async function ownVisits(tenant) {
  const bySecret = Map.groupBy(roomsAt(tenant), (entry) => entry.guest ?? guest());
  const found = [...bySecret].map(([secret, entries]) =>
    visits(ofVisitor(tenant, secret), entries.map(({ sessionId }) => sessionId))
  );
  return (await Promise.all(found)).flat();
}

/**
 * Joins the next order of an earlier order's people, or starts it.
 *
 * @param {string} tenant
 * @param {string} room The earlier order's.
 * @returns {Promise<Entry & { isNew: boolean }>}
 */
export async function enterNextOrder(tenant, room) {
  const secret = entryTo(room, tenant).guest;
  const { code, isNew } = await nextOrder(ofVisitor(tenant, secret), room);
  return { ...await enter({ code }, tenant, secret), isNew };
}

/** What staff and operators keep in the same browser, and the language. */
const notOfGuests = /^stonepot:(staff|desk|menu-before|operator|language)/;

/**
 * Takes this browser out of its circles at all restaurants, ends notifications, and deletes all that it keeps of its guest.
 *
 * @param {string} tenant
 * @param {(error: unknown) => Promise<boolean | undefined>} goesOn Asked if it stays in a circle, and could never leave it.
 * @returns {Promise<boolean>} Whether it has forgotten.
 */
export async function forget(tenant, goesOn) {
  const unsubscribe = async () => {
    const worker = await navigator.serviceWorker?.getRegistration();
    await (await worker?.pushManager?.getSubscription())?.unsubscribe();
  };
  const prefix = circlesKey("");
  const others = Object.keys(localStorage).filter((key) => key.startsWith(prefix)).map((key) =>
    key.slice(prefix.length)
  );
  const leaving = [...new Set([tenant, ...others])].map((one) => ofVisitor(one)("/device", { method: "DELETE" }));
  const failed = (await Promise.allSettled(leaving)).find((result) => result.status === "rejected");
  if (failed && others.length > 0 && !await goesOn(failed.reason)) return false;
  // The device forgets even without a network.
  await Promise.allSettled([unsubscribe()]);
  for (const storage of [localStorage, sessionStorage]) {
    for (const key of Object.keys(storage)) {
      if (key.startsWith("stonepot:") && !notOfGuests.test(key)) storage.removeItem(key);
    }
  }
  await forgetSecret();
  return true;
}
