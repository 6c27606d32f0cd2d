/**
 * The order page: a restaurant's menu, from which an order starts, or an order.
 *
 * The menu is shown first. Above it stand one line for where and when, one bar for what matters now, and one button for
 * everything else; it waits for none of them. What an order needs is loaded if the address names one, or at the first tap.
 *
 * @module
 */

import { OrderMenu } from "./menu/menu.js";
import { loadOrder } from "./order/open.js";
import { keepTimeOf } from "./shared/days.js";
import { button, icon, make, pending, write } from "./shared/dom.js";
import { dayAfter, minuteOfWeek, opening, timeOfDay } from "./shared/hours.js";
import { runningOrders, takeDishes } from "./shared/remembered.js";
import { dialled, names, readStorage, speak, words } from "./shared/text.js";
import english from "./words/en/menu.js";

/**
 * @import { OrderPage } from "./order/page.js"
 * @import { Restaurant } from "./shared/restaurant.js"
 */

/** @type {Restaurant} */
const restaurant = JSON.parse(/** @type {HTMLElement} */ (document.getElementById("restaurant")).textContent);
const room = location.pathname.match(/\/order\/([^/]+)\/?$/)?.[1];
const isOwn = !room && location.pathname.endsWith("/me");
/** The secret in the address. Chats add punctuation to a link, and one that was cut must not pass for the plain menu. */
const secret = () => location.hash.match(/^#(.{20,}?|(?=.*\d)[a-z\d]{10,})[).,!]*$/)?.[1];
const code = secret();

// Room for a small order. compat/storage.js asks the same.
const hasStorage = readStorage(() => {
  localStorage.setItem("stonepot:", " ".repeat(4500));
  return delete localStorage["stonepot:"] && sessionStorage;
});
const features = [
  hasStorage,
  Map.groupBy,
  Promise.withResolvers,
  URL.canParse,
  [].toSorted,
  AbortSignal.timeout,
  CSS.supports("color", "light-dark(red, color(from red xyz calc(x / y) y z))"),
];
if (!features.every(Boolean)) await import("./compat/polyfills.js");

/** Whether this browser has done more than look. The cookie outlasts the storage. */
const isKnown = () =>
  readStorage(() =>
    Object.keys(localStorage).some((name) => /^stonepot:(guest|forgotten|entry:|circles:|me:)/.test(name)) ||
    document.cookie.includes("stonepot-known=")
  );

/** @type {Promise<typeof import("./order/begin.js")> | undefined} */
let beginModule;
/** Imports it once: while the next page loads, another `import()` may not finish, and its tap would be lost. */
const loadBegin = () => beginModule ??= import("./order/begin.js");

if (room || code && !isOwn) loadOrder();
// Errors are shown when the files are needed.
else addEventListener("pointerdown", () => Promise.allSettled([loadBegin(), loadOrder()]), { once: true });

// A restaurant's own words/en.js may lack texts.
Object.assign(words, { ...english, ...words });

const { about, country } = restaurant;
keepTimeOf(about.timeZone);
const logo = about.logo && make("img", { src: about.logo, alt: "" });
if (about.colour) document.documentElement.style.setProperty("--brand", about.colour);

const [closedDates] = await Promise.all([
  // The menu is shown without them if they cannot be loaded.
  about.closedDates && import("./shared/closed-dates.js").catch(() => undefined),
  speak(new URLSearchParams(location.search).get("lang"), { country, currency: restaurant.menu.currency }),
  // A picture within the page has its size before it is shown. Others get a fixed one.
  about.logo?.startsWith("data:") && logo.decode().catch(() => logo.hidden = true),
]);

document.title = restaurant.name;
const subtitle = make("p.subtitle", null, restaurant.isSample && words.sampleMenu);
const header = make("header.top", null, logo, make("hgroup", null, make("h1", null, restaurant.name), subtitle));
document.body.prepend(header);
const menu = new OrderMenu();
/** Keeps the place of where and when, so that the menu does not move. */
const planPlace = make("div.plan-place", { hidden: true });
const planning = pending(import("./fulfilment/line.js")).then(
  ({ showPlan }) => showPlan(restaurant, planPlace),
  cutOff,
);
/** The running order, to which dishes from this page are added. @type {string | undefined} */
let running;
/** @type {Promise<OrderPage | undefined> | undefined} */
let orderPage;
const bar = make("section.now", { "aria-label": words.now });

/** @param {import("./order/begin.js").Wish} wish @param {string} [order] A running order. */
const begin = async (wish, order) => (await pending(loadBegin())).begin(restaurant, wish, order);

// The page may come from the browser's cache, and an order may have started since.
addEventListener(
  "pageshow",
  ({ persisted }) => persisted && !document.body.classList.contains("in-order") && location.reload(),
);

// An invitation was opened in the same tab.
addEventListener("hashchange", () => secret() && location.reload());

async function showOwnRecords() {
  const [me, { languageSwitch }] = await pending(Promise.all([import("./me/me.js"), import("./shared/languages.js")]));
  header.append(languageSwitch());
  me.open(restaurant, code, runningOrders(restaurant.tenant)[0]?.sessionId);
}

/** A script could not be loaded, or has failed. Browsers only try again after a reload. @param {unknown} error @returns {never} */
function cutOff(error) {
  const again = button(words.tryAgain, () => location.reload());
  document.body.append(make("p.state", { role: "alert" }, navigator.onLine ? words.pageFailed : words.offline, again));
  throw error;
}

/** @param {string} [trouble] Why they are not in an order. */
function welcome(trouble) {
  document.body.classList.remove("in-order");
  running = runningOrders(restaurant.tenant)[0]?.sessionId;
  // A running order has its own plan.
  const applies = restaurant.letsGuestsBegin && !running;
  const types = about.service?.orderTypes ?? [];
  planPlace.hidden = !applies || types.every((type) => type === "dine-in");
  planning.then((plan) => {
    plan.applies = applies;
    plan.tell();
    plan.renew();
    const again = takeDishes();
    if (again.length > 0 && !trouble) begin({ again }, running);
  });
  if (trouble) document.querySelector("main")?.prepend(make("p.warning.closed", { role: "alert" }, trouble));
  showBar();
}

async function openOrder() {
  document.body.classList.add("in-order");
  const plan = await planning;
  const page = await pending(import("./order/join.js"))
    .then(({ join }) => join(restaurant, menu, plan, { room, code })).catch(cutOff);
  if (typeof page === "string") return void welcome(page);
  showBar(page);
  return page;
}

/** @returns {Promise<import("./top/now.js").Context>} */
const context = async () => ({ restaurant, page: await orderPage, running, bar });
const showMore = async () => (await pending(import("./top/more.js"))).showMore(await context());
const invite = async () => (await pending(import("./top/invite.js"))).chooseInvitation(await context());

/** Shows what is known without a request. The server may know something more urgent. @param {OrderPage} [page] */
async function showBar(page) {
  const [title, action] = running
    ? [words.openOrder, make("a.button.main", { href: `${restaurant.path}order/${running}` }, words.backToOrder)]
    : [words.orderTogether, button(words.invite, invite)];
  bar.replaceChildren(make("p", null, make("strong", null, title)), action);
  bar.hidden = !page && !running && !restaurant.letsGuestsBegin;
  await page?.session.whenKnown();
  if (!isKnown() || page && !page.session.isOwnCart) return;
  // The menu works without it.
  pending(import("./top/now.js")).then(({ showNow }) => showNow({ restaurant, page, running, bar }), () => {});
}

/** Shows whether the restaurant is open, and renews it every minute. */
function showHours() {
  const closed = make("p.warning.closed", { role: "status", hidden: true });
  const [today, upcoming] = [make("p"), make("p")];
  const renew = () => {
    const dates = closedDates?.closures(about, Date.now());
    let notice = dates?.current && words.closedOn(dates.current);
    write(upcoming, dates?.upcoming.length ? words.closedOn(names(dates.upcoming)) : "");
    if (about.openingHours) {
      const now = minuteOfWeek(Date.now(), about.timeZone);
      const { isOpen, next, today: hours } = opening(about.openingHours, now);
      const times = hours.map(({ opens, closes }) =>
        opens === closes ? words.allDay : `${timeOfDay(opens)} – ${timeOfDay(closes)}`.replaceAll(" ", "\u00a0")
      );
      write(today, times.length > 0 && !dates?.isToday ? words.openToday(names(times)) : words.closedToday);
      const day = next.inDays > 0 ? dayAfter(next.inDays, now) : undefined;
      if (!isOpen && !notice) notice = words.closedUntil(timeOfDay(next.opens), day);
    }
    // Once there, the line keeps its place.
    if (notice) closed.hidden = false;
    write(closed, notice || words.openNow);
  };
  renew();
  setInterval(renew, 60_000);
  return { closed, today, upcoming };
}

function showMenu() {
  const { address, phone, openingHours } = about;
  const hours = (openingHours || closedDates) && showHours();
  const main = /** @type {HTMLElement} */ (document.querySelector("main"));
  if (hours) main.append(hours.closed);
  main.append(planPlace, bar, make("div.columns", null, menu));
  if (address || phone || hours) {
    main.append(make(
      "address",
      null,
      address && make("p", null, address),
      phone && make("a", { href: `tel:${dialled(phone)}` }, phone),
      openingHours && hours?.today,
      closedDates && hours?.upcoming,
    ));
  }
  header.append(
    make("button.round", { type: "button", "aria-label": words.moreOptions, onclick: showMore }, icon("dots")),
  );
  if (room || code) orderPage = openOrder();
  else welcome();
  const session = orderPage?.then((page) => page?.session);
  menu.open({
    restaurant,
    currency: restaurant.menu.currency,
    mine: [],
    add: async (dish, choice) => {
      const order = await session;
      if (order) order.add(dish, choice);
      else begin({ first: [{ dish: dish.name, choice }] }, running);
    },
    setQuantity: () => {},
  });
  const dictation = async () =>
    (await pending(import("./order/dictation.js"))).dictationOf(menu, restaurant, await session, running);
  // The search works without it.
  menu.field.onfocus = () => dictation().catch(() => {});
  const onclick = async () => (await dictation()).open();
  menu.field.after(make("button.round", { "aria-label": words.sayOrder, onclick }, icon("microphone")));
  // The menu works without it.
  offerConversation().catch(() => {});
}

async function offerConversation() {
  const [plan, session] = [await planning, (await orderPage)?.session];
  if (!session && !running && !restaurant.letsGuestsBegin) return;
  const { conversation } = await (session?.speech() ??
    pending(fetch(`/v1/restaurants/${restaurant.tenant}/speech`).then((response) => response.json())));
  if (!conversation) return;
  const { offer } = await pending(import("./order/conversation.js"));
  offer(menu.ways, conversation, plan, session, (wish) => begin(wish, running));
}

try {
  if (isOwn) showOwnRecords().catch(cutOff);
  else showMenu();
} catch (error) {
  cutOff(error);
}

if (isKnown()) pending(import("./shared/secret.js")).then(({ renewCookie }) => renewCookie(), () => {});

// Service workers need HTTPS or localhost.
navigator.serviceWorker?.register(new URL("worker.js", import.meta.url), { scope: "/" });
// A new worker stores the files that the document names. Those of an order must pass through it, too.
navigator.serviceWorker?.addEventListener("controllerchange", () => {
  if (!room && !code) return;
  const files = performance.getEntriesByType("resource").filter(({ name }) => /\/page\/.*\.js$/.test(name));
  Promise.allSettled(files.map(async ({ name }) => (await fetch(name)).blob()));
});
