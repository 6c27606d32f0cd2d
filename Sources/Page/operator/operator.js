/**
 * The operators' page: the whole cluster on one screen, asked for once a second.
 *
 * @module
 */

import "../shared/all-words.js";
import { button, make, write } from "../shared/dom.js";
import { Refused } from "../shared/http.js";
import { ask, reason } from "./api.js";
import { serverTime, setServerTime } from "./clock.js";
import { backups, processesAfter, state, storePatience, totals, visible, warnings } from "./cluster.js";
import { History } from "./history.js";
import { Processes } from "./processes.js";
import { Ring } from "./ring.js";
import { Rooms } from "./rooms.js";
import { addRestaurant } from "./setup-link.js";
import { age, count, duration } from "./texts.js";

/**
 * @import { Cluster, Slot } from "./api.js"
 * @import { Process } from "./cluster.js"
 */

/** @type {Process[]} */
let processes = [];
/** @type {Slot[]} */
let slots = [];
/** When the slots were read, and what the members owned then. */
let slotsAt = 0;
let owned = "";
/** When the server last answered. */
let heardAt = Date.now();

const headline = make("h1", { "aria-live": "polite" }, "…");
const heard = make("p.heard", { hidden: true });
const backupNote = make("p.backups", { hidden: true });
const warningNote = make("p.warnings", { hidden: true });
const ring = new Ring();
const recent = new History();
const cards = new Processes();
const rooms = new Rooms(() => processes);

const adding = button("Add a restaurant", addRestaurant);

const tiles = {
  operations: tile("operations a second"),
  p50: tile("p50"),
  p99: tile("p99"),
  sessions: tile("sockets"),
  rooms: tile("rooms in memory"),
  store: tile("store lag"),
  webhooks: tile("webhooks waiting"),
};

document.body.prepend(make("header.top", null, headline, heard, adding, rooms.element));
/** @type {HTMLElement} */ (document.querySelector("main")).append(
  ring.element,
  make("dl.tiles", null, ...Object.values(tiles).map(({ element }) => element)),
  recent.element,
  warningNote,
  backupNote,
  cards.element,
);

/** @param {string} name */
function tile(name) {
  const value = make("dd");
  return { value, element: make("div", null, make("dt", null, name), value) };
}

/** Reads the cluster. The slots are a long list, so they are read when somebody's number has changed, or after a while. */
async function read() {
  /** @type {Cluster} */
  const cluster = await ask("");
  const present = JSON.stringify([cluster.unownedSlots, cluster.members.map(({ node, slots }) => [node, slots])]);
  if (present !== owned || Date.now() - slotsAt > 5000) {
    ({ slots } = await ask("/slots"));
    [owned, slotsAt] = [present, Date.now()];
  }
  setServerTime(cluster.now ?? Date.now());
  heardAt = serverTime();
  processes = processesAfter(processes, cluster.members, heardAt, cluster.departures);
  draw(cluster);
}

/** @param {Cluster} cluster */
function draw(cluster) {
  const shown = visible(processes, heardAt);
  const { level, text } = state(cluster, shown);
  write(headline, text);
  document.title = text;
  document.body.dataset.level = level;
  const all = totals(processes);
  write(tiles.operations.value, count(all.operations));
  write(tiles.p50.value, duration(all.p50));
  write(tiles.p99.value, duration(all.p99));
  write(tiles.sessions.value, count(all.sessions));
  write(tiles.rooms.value, count(all.rooms));
  const isStoreAway = (all.store ?? 0) > storePatience;
  write(tiles.store.value, all.store === undefined || isStoreAway ? duration(all.store) : "none");
  write(tiles.webhooks.value, count(cluster.webhooksWaiting));
  tiles.store.element.classList.toggle("bad", isStoreAway);
  const warned = warnings(processes);
  warningNote.hidden = warned.length === 0;
  write(warningNote, warned.join("\n"));
  const note = backups(processes);
  backupNote.hidden = !note;
  backupNote.dataset.level = note?.level ?? "";
  write(backupNote, note?.text ?? "");
  ring.show(slots, processes);
  recent.show(cluster, processes);
  cards.show(shown);
}

while (true) {
  let refusal = "";
  try {
    await read();
  } catch (error) {
    // The last truth stays, with its age.
    if (error instanceof Refused && error.code === "unauthorized") refusal = reason(error);
  }
  const isAway = refusal !== "" || serverTime() - heardAt > 3000;
  heard.hidden = !isAway;
  document.body.classList.toggle("away", isAway);
  if (isAway) write(heard, refusal || `No answer from the server. This is ${age(heardAt)} old.`);
  await new Promise((resolve) => setTimeout(resolve, 1000));
}
