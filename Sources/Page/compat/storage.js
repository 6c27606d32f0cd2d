/**
 * Replaces storage that is blocked or full. An order goes from page to page, so the replacement is kept in the tab's name.
 * Chrome shows that name to a site that a link leads to, so staff's sessions stay in memory.
 *
 * @module
 */

import { readStorage } from "../shared/text.js";

const prefix = "stonepot:";
const isKept = !location.pathname.endsWith("/desk");
/** @type {Record<string, Record<string, string>>} */
const kept = isKept && self.name.startsWith(prefix) && readStorage(() => JSON.parse(self.name.slice(prefix.length))) ||
  {};
const save = () => isKept && (self.name = prefix + JSON.stringify(kept));

/** The entries are own properties, as in a real one. @type {Storage} */
const methods = {
  get length() {
    return Object.keys(this).length;
  },
  key(index) {
    return Object.keys(this)[index] ?? null;
  },
  getItem(key) {
    return this[key] ?? null;
  },
  setItem(key, value) {
    this[key] = `${value}`;
    save();
  },
  removeItem(key) {
    delete this[key];
    save();
  },
  clear() {
    Object.keys(this).forEach(this.removeItem, this);
  },
};

/** A stored order is only a cache of its room, and a regular guest fills the storage with them. */
function evictOldOrders() {
  for (const key of Object.keys(localStorage).filter((key) => key.startsWith(`${prefix}order:`))) {
    const updatedAt = readStorage(() => JSON.parse(localStorage[key]).order.updatedAt) ?? 0;
    if (Date.now() - updatedAt > 24 * 3600_000) localStorage.removeItem(key);
  }
}

/** @param {Storage} storage @throws If it has no room for a small order. */
function probe(storage) {
  storage.setItem(prefix, " ".repeat(4500));
  storage.removeItem(prefix);
}

try {
  probe(localStorage);
} catch {
  readStorage(evictOldOrders);
}

for (const name of /** @type {const} */ (["localStorage", "sessionStorage"])) {
  let storage;
  try {
    storage = window[name];
    probe(storage);
  } catch {
    const readable = Object.entries(storage ?? {}).filter(([key]) =>
      !isKept || /^stonepot:(guest|name|entry)/.test(key)
    );
    kept[name] = Object.assign(Object.create(methods), kept[name] ?? Object.fromEntries(readable));
    Object.defineProperty(window, name, { value: kept[name] });
  }
}
