/**
 * A service worker that opens the page without a network, with the menu and the order as last seen, and shows
 * notifications while the page is not open.
 *
 * @module
 */

/** @type {any} */
const worker = globalThis;
const store = "stonepot";

worker.addEventListener("install", () => worker.skipWaiting());
worker.addEventListener("activate", (/** @type {any} */ event) => event.waitUntil(begin()));
worker.addEventListener("fetch", (/** @type {any} */ event) => {
  /** @type {Request} */
  const request = event.request;
  const { origin, pathname } = new URL(request.url);
  if (request.method !== "GET" || origin !== location.origin) return;
  // Pictures stay in the browser's own cache, which has a limit. One that is opened in a tab is no page, either.
  if (pathname.startsWith("/pictures/")) return;
  if (request.mode === "navigate") event.respondWith(page(request));
  else if (pathname.startsWith("/page/")) event.respondWith(file(request));
});

worker.addEventListener("push", (/** @type {any} */ event) => event.waitUntil(notify(event.data.json())));
worker.addEventListener("notificationclick", (/** @type {any} */ event) => {
  event.notification.close();
  event.waitUntil(open(event.notification.data.path));
});

/** Stores what open pages loaded before the worker was installed. */
async function begin() {
  await worker.clients.claim();
  for (const { url } of await worker.clients.matchAll()) {
    const text = await (await page(new Request(url))).text();
    const paths = new Set(text.match(/\/page\/[0-9a-f]+\/[^"]+/g));
    await Promise.all([...paths].map((path) => file(new Request(path))));
  }
}

/**
 * From the server if possible. All orders of a restaurant share one page.
 *
 * @param {Request} request
 */
async function page(request) {
  const key = new URL(request.url).pathname.replace(/(order\/[^/]+|me)$/, "");
  const cache = await caches.open(store);
  try {
    const answer = await fetch(request);
    if (answer.ok) {
      await cache.put(key, answer.clone());
      await forgetOthers(cache, (await answer.clone().text()).match(/\/page\/[0-9a-f]+\//)?.[0]);
    }
    // A server that is busy or without its store is no better than none.
    return (answer.status === 429 || answer.status >= 500) && await cache.match(key) || answer;
  } catch (error) {
    const known = await cache.match(key);
    if (known) return known;
    throw error;
  }
}

/**
 * Files with a version in their address never change.
 *
 * @param {Request} request
 */
async function file(request) {
  const cache = await caches.open(store);
  const known = await cache.match(request);
  if (known) return known;
  const answer = await fetch(request);
  // A server of another version returns its own file, which must not be cached.
  if (answer.headers.get("cache-control")?.includes("immutable")) await cache.put(request, answer.clone());
  return answer;
}

/**
 * @param {Cache} cache
 * @param {string} [version] The present path of the page's files.
 */
async function forgetOthers(cache, version) {
  for (const request of await cache.keys()) {
    const { pathname } = new URL(request.url);
    if (version && pathname.startsWith("/page/") && !pathname.startsWith(version)) await cache.delete(request);
  }
}

/** The last notification of each order, by which a repeated one is recognized. */
const notified = "stonepot:notices";

/**
 * Shows a notification in place of the order's last one. A repeated one makes no sound.
 *
 * @param {{ id: string, tag: string, title: string, text: string, language: string, path: string }} notice
 */
async function notify({ id, tag, title, text, language, path }) {
  const cache = await caches.open(notified);
  const last = await cache.match(`/${tag}`);
  const isRepeated = await last?.text() === id;
  await cache.put(`/${tag}`, new Response(id));
  for (const old of (await cache.keys()).slice(0, -20)) await cache.delete(old);
  const options = { body: text, tag, lang: language, data: { path }, renotify: !isRepeated, silent: isRepeated };
  await worker.registration.showNotification(title, options);
}

/**
 * Shows the page that a notification is about.
 *
 * @param {string} path
 */
async function open(path) {
  const room = path.match(/\/order\/[^/]+$/)?.[0];
  const pages = await worker.clients.matchAll({ type: "window", includeUncontrolled: true });
  const shown = pages.find((/** @type {{ url: string }} */ { url }) => room && new URL(url).pathname.endsWith(room));
  await (shown ? shown.focus() : worker.clients.openWindow(path));
}
