/**
 * The desk: the restaurant's orders, for its staff.
 *
 * @module
 */

import "../compat/polyfills.js";
import { keepTimeOf } from "../shared/days.js";
import { button, icon, make, pending, write } from "../shared/dom.js";
import { languageSwitch } from "../shared/languages.js";
import { region, setDeskCountry } from "../shared/region.js";
import { loaded, sheet } from "../shared/sheet.js";
import { steadyUnderFinger } from "../shared/steady.js";
import { clock } from "../shared/text.js";
import { ask, base, forgetToken, may, restaurant, token } from "./data/api.js";
import { Bills } from "./data/bills.js";
import { Checklist } from "./data/checklist.js";
import { SharedEvents } from "./data/events.js";
import { forgetOrders, open, Orders } from "./data/orders.js";
import { doubtSettings } from "./data/settings.js";
import { Sittings } from "./data/sittings.js";
import { speakDesk, words } from "./data/words.js";
import { keepAwake } from "./orders/awake.js";
import { Bell } from "./orders/bell.js";
import { Board } from "./orders/board.js";
import { lostOrders } from "./orders/lost.js";
import { BillCalls } from "./parts/bill-calls.js";
import { SoldOut } from "./parts/sold-out.js";
import { remember, signIn } from "./sign-in.js";

/** @import { View } from "./parts/view.js" */

/** The tabs, and the role that each needs. `menu` is shown by `open` in `menu/menu.js`. */
const views = /** @type {const} */ ([
  { name: "orders", role: "kitchen" },
  { name: "setup", role: "manager" },
  { name: "tables", role: "till" },
  { name: "groups", role: "till" },
  { name: "payments", role: "till" },
  { name: "menu", role: "kitchen" },
  { name: "customers", role: "till" },
  { name: "figures", role: "manager" },
  { name: "settings", role: "manager" },
]);

/** @type {Map<string, View>} */
const opened = new Map();
/** @type {View | undefined} */
let shown;

await pending(speakDesk(restaurant.country));
keepTimeOf(restaurant.about.timeZone);
region.country = restaurant.about.country;
document.title = restaurant.name;
if (restaurant.about.colour) document.documentElement.style.setProperty("--brand", restaurant.about.colour);
const member = await signIn();
remember(member);

const main = /** @type {HTMLElement} */ (document.querySelector("main"));
steadyUnderFinger(main);
const orders = new Orders(() => {
  board.update();
  soldOut.update();
  showChecklist();
});
const sittings = new Sittings();
const calls = new BillCalls(sittings, () => bell.ring("bill", calls.isRinging));
const soldOut = new SoldOut(orders);
const away = make("p.warning.away", { role: "status" });
// Buttons at the bottom of the screen stay above it.
new ResizeObserver(() => document.body.style.setProperty("--away-height", `${away.offsetHeight}px`)).observe(away);
const sound = make("button.sound", {
  type: "button",
  onclick: () => bell.mute(bell.isAwake && !bell.isMuted),
});
const bell = new Bell(showSound);
const bills = new Bills();
const board = new Board(orders, bills, member, bell);
const checklist = new Checklist();
const reminder = make("section.panel.reminder", { hidden: true });
const firstOrder = make("section.panel.first-order", { hidden: true });
opened.set("orders", { element: board.element });

// A link with only a fragment counts as a skip link, and one without the query would load the page again.
const tabs = make(
  "nav.views",
  { "aria-label": words.views },
  ...views.filter(({ role }) => may(member, role)).map(({ name }) =>
    make(
      "a",
      {
        href: `${location.pathname}${location.search}#${name}`,
        "data-view": name,
        hidden: name === "setup",
        onclick: leave,
      },
      name === "setup" ? words.setup.tab : words[name],
    )
  ),
);
bills.listen(() => showCount("payments", words.payments, bills.forStaff.length));
checklist.listen(async () => {
  showCount("setup", words.setup.tab, checklist.left.length);
  if (checklist.isOpen) (await loaded(import("./setup/reminder.js")))?.remind(reminder, checklist);
  showChecklist();
  if (checklist.stateOf("menu") === "done" && checklist.stateOf("tax") === "done") {
    (await loaded(import("./settings/tax/notice.js")))?.showTaxNotice(main);
  }
});

const top = make(
  "header.top",
  null,
  make("h1", null, restaurant.name),
  tabs,
  sound,
  languageSwitch(),
  member.name && make(
    "button.round",
    { type: "button", "aria-label": words.signedInAs(member.name), onclick: showMember },
    icon("user"),
  ),
);
document.body.prepend(top);
// What sticks below the header must know its height, which depends on language and type size.
new ResizeObserver(() => main.style.setProperty("--top", `${top.offsetHeight}px`)).observe(top);
main.replaceChildren(away, lostOrders(orders.losses), calls.element, soldOut.element, reminder, firstOrder);
// Below the view, so that nothing moves. An idle desk shows it, and only that one locks.
main.after(keepAwake());

showSound();

/** Whether new orders are heard. The first tap anywhere wakes the sound, so nothing may move then. */
function showSound() {
  const isHeard = bell.isAwake && !bell.isMuted;
  if (sound.ariaPressed === `${isHeard}`) return;
  sound.setAttribute("aria-pressed", `${isHeard}`);
  sound.replaceChildren(icon(isHeard ? "bell" : "silent"), isHeard ? words.soundOn : words.soundOff);
}

/** Says on a tab how much there is to do. @param {string} view @param {string} name @param {number} count */
function showCount(view, name, count) {
  tabs.querySelector(`[data-view=${view}]`)?.replaceChildren(name, count > 0 ? make("span.count", null, count) : "");
}

/** The checklist of a new restaurant has a tab, and takes room on the board only while no order needs it. */
function showChecklist() {
  const tab = tabs.querySelector("[data-view=setup]");
  if (tab) tab.hidden = !checklist.isOpen && !tab.hasAttribute("aria-current");
  reminder.hidden = !checklist.isOpen || !reminder.hasChildNodes() || shown !== opened.get("orders") ||
    open.some((status) => orders.in(status).length > 0);
  updateFirstOrderHint();
}

/** Without a checklist, the board of a restaurant that has had no order says how to get one. */
async function updateFirstOrderHint() {
  const wasHidden = firstOrder.hidden;
  // Only a manager's desk knows the checklist, and reads it after the orders.
  firstOrder.hidden = !checklist.isKnown || checklist.isOpen || orders.all.size > 0 || shown !== opened.get("orders");
  if (firstOrder.hidden || !wasHidden) return;
  const file = await loaded(import("./setup/first-order.js"));
  // The desk says itself if it has no connection, and the next change tries again.
  await file?.showFirstOrder(firstOrder, member).catch(() => firstOrder.hidden = true);
}

/**
 * Changes the address only when the present view may be left, so that going back stays simple.
 *
 * @param {MouseEvent} event
 */
async function leave(event) {
  if (!shown?.mayLeave) return;
  event.preventDefault();
  const { hash } = /** @type {HTMLAnchorElement} */ (event.currentTarget);
  if (await shown.mayLeave()) location.hash = hash;
}

/** Shows the view in the address. */
async function show() {
  const [asked, part] = location.hash.slice(1).split("/");
  const wanted = views.find(({ name, role }) => name === asked && may(member, role))?.name ?? "orders";
  if (shown?.mayLeave && shown !== opened.get(wanted) && !await shown.mayLeave()) {
    // A navigation, of which the sheets hear, so that they do not take the next one for going back.
    return location.replace(tabs.querySelector("[aria-current]").hash);
  }
  for (const tab of tabs.children) {
    if (tab.dataset.view === wanted) tab.setAttribute("aria-current", "page");
    else tab.removeAttribute("aria-current");
  }
  showChecklist();
  // A phone shows only some of the tabs.
  const current = tabs.querySelector("[aria-current]").getBoundingClientRect();
  tabs.scrollBy({ left: current.left + current.width / 2 - innerWidth / 2 });
  if (!opened.has(wanted)) {
    const { hash } = location;
    const file = await loaded(import(`./${wanted}/${wanted}.js`));
    // Somebody quick may have chosen another view meanwhile.
    if (!file || location.hash !== hash) return;
    if (!opened.has(wanted)) opened.set(wanted, file.open(member, { bills, orders, sittings, checklist }));
  }
  const view = /** @type {View} */ (opened.get(wanted));
  view.turn?.(part);
  if (view === shown) return;
  shown?.close?.();
  shown?.element.remove();
  shown = view;
  reminder.before(view.element);
  showChecklist();
  view.open?.();
}

function showMember() {
  sheet(member.name ?? "", () => [
    make("p", null, words[`role_${member.role}`]),
    button(words.signOut, signOut, "danger"),
  ]);
}

async function signOut() {
  await ask("/session", { method: "DELETE" });
  forgetToken();
  forgetOrders();
  location.reload();
}

/** How often everything is read while there is no stream, or after reading has failed, in milliseconds. */
const pause = 10_000;
let isStreaming = false;
let isLoading = false;
/** Whether what was read may be out of date. */
let isOld = true;
/** Whether it may even be newer than what the store has now. */
let hasGap = false;
/** The desk is pending until its stream has opened or failed, because it then reads everything again. */
let endConnecting = () => {};
pending(new Promise((resolve) => endConnecting = () => resolve(undefined)));

new SharedEvents(`stonepot:events:${restaurant.tenant}:${member.id}:${member.role}`, `${base}/events`, {
  event: (event) => {
    if (event.type.startsWith("order.")) orders.take(event.data);
    if (event.type === "menu.updated") soldOut.read();
    if (event.type === "sitting.updated") sittings.take(event.data);
    if (event.type === "bill.updated") bills.take(event.data);
    if (event.type === "settings.updated") takeSettings(event.data);
    if (checklist.isOpen && /^(menu|settings)\./.test(event.type)) checklist.refresh();
    for (const view of opened.values()) view.event?.(event);
  },
  gap: () => {
    hasGap = true;
    catchUp();
  },
  status: (status) => {
    if (status === "refused") return location.reload();
    isStreaming = status === "open";
    // Something may have happened between the last reading and the stream's beginning.
    if (isStreaming) catchUp();
    else showAway();
    endConnecting();
  },
}, token);

/** @param {import("./data/settings.js").Settings & { country?: string, timeZone?: string }} settings */
function takeSettings(settings) {
  keepTimeOf(settings.timeZone);
  setDeskCountry(settings.country, restaurant.country);
  board.takeSettings(settings);
}

/** Reads what events may not have told, also for the views that read their own records. */
function catchUp() {
  load();
  for (const view of opened.values()) view.gap?.();
}

function showAway() {
  if (!away.textContent) write(away, words.away(clock(Date.now())));
}

/** Only between two readings, because an answer from before the gap must not settle the doubt. */
function doubt() {
  hasGap = false;
  doubtSettings();
  for (const records of [orders, bills, sittings, soldOut]) records.doubt();
}

/** Reads orders, settings, menu, bills and sittings, and once more if it is called meanwhile. */
async function load() {
  isOld = true;
  if (isLoading) return;
  isLoading = true;
  try {
    while (isOld) {
      isOld = false;
      if (hasGap) doubt();
      await Promise.all([orders.load(), ask("/settings").then(takeSettings), soldOut.read()]);
      // Bills are called by the numbers of their orders.
      if (may(member, "till")) await Promise.all([bills.load(), sittings.load()]);
      if (may(member, "manager")) checklist.refresh();
    }
    write(away, "");
  } catch {
    isOld = true;
    showAway();
  }
  isLoading = false;
}

load();
setInterval(() => (isOld || !isStreaming) && !isLoading && load(), pause);
addEventListener("hashchange", show);
show();
// The page opens without a network, too. Service workers need HTTPS or localhost.
navigator.serviceWorker?.register(new URL("../worker.js", import.meta.url), { scope: "/" });
