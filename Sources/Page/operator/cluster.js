/**
 * What the page says about a cluster, without drawing anything.
 *
 * @module
 */

import { duration } from "./texts.js";

/** @import { Cluster, Member, Slot } from "./api.js" */

/**
 * A process with what was last known of it.
 *
 * @typedef {Member & { goneAt?: number, colour?: number }} Process
 */

/** How many colours there are for nodes. */
const colours = 8;

/** @param {Member} member */
const isLive = ({ status }) => status === "alive" || status === "suspect";

/**
 * The processes after a new answer, with those that have ended. A restarted one replaces its earlier run.
 *
 * @param {readonly Process[]} known
 * @param {readonly Member[]} members
 * @param {number} now
 * @param {Cluster["departures"]} [departures]
 * @returns {Process[]}
 */
export function processesAfter(known, members, now, departures = []) {
  const live = members.filter(isLive);
  const names = new Set(live.map(({ name }) => name));
  const ended = members.filter((member) => !isLive(member));
  const ages = new Map(departures.map(({ name, millisAgo }) => [name, millisAgo]));
  // A server that started later has not seen the end, but the store knows the last write.
  for (const { name, storeMillisAgo } of ended) if (storeMillisAgo && !ages.has(name)) ages.set(name, storeMillisAgo);
  /** @type {Map<string, Process>} */
  const gone = new Map();
  // Members that have ended have no figures any more, so the last known ones stay.
  for (const process of [...known, ...ended]) {
    if (names.has(process.name)) continue;
    const before = gone.get(process.name);
    const status = isLive(process) ? "dead" : process.status;
    const goneAt = before?.goneAt ?? /** @type {Process} */ (process).goneAt ?? now - (ages.get(process.name) ?? 0);
    gone.set(process.name, { ...before, ...process, status, slots: 0, goneAt });
  }
  const all = [...live, ...gone.values()];
  return coloured(all.sort((a, b) => order(a).localeCompare(order(b), "en", { numeric: true })), known);
}

const minute = 60_000;

/**
 * Without those that ended long ago: a dead one stays longer than one that was stopped.
 *
 * @param {readonly Process[]} processes
 * @param {number} now
 */
export const visible = (processes, now) =>
  processes.filter(({ goneAt = now, status }) => now - goneAt < (status === "left" ? minute : 10 * minute));

/** Nodes first. @param {Member} member */
const order = ({ kind, name }) => `${kind === "node" ? 0 : 1} ${name}`;

/** A node keeps its colour. @param {Process[]} processes @param {readonly Process[]} known */
function coloured(processes, known) {
  const taken = new Map(known.map(({ name, colour }) => [name, colour]));
  for (const process of processes) {
    if (process.kind !== "node") continue;
    if (taken.get(process.name) === undefined) {
      const used = new Set(taken.values());
      const free = Array.from({ length: colours }, (_, index) => index).find((index) => !used.has(index));
      taken.set(process.name, free ?? taken.size % colours);
    }
    process.colour = taken.get(process.name);
  }
  return processes;
}

/**
 * The sums and extremes of all live processes. What is not known of one of them is undefined.
 *
 * @param {readonly Process[]} processes
 */
export function totals(processes) {
  const live = processes.filter(({ goneAt }) => !goneAt);
  const nodes = live.filter(({ kind }) => kind === "node");
  /** @param {(number | undefined)[]} values */
  const most = (values) => {
    const known = values.filter((value) => value !== undefined);
    return known.length > 0 ? Math.max(...known) : undefined;
  };
  /** @param {readonly Process[]} some @param {"rooms" | "sessions" | "operationsPerSecond"} name */
  const sum = (some, name) =>
    some.every(({ figures }) => figures)
      ? some.reduce((total, { figures }) => total + (figures?.[name] ?? 0), 0)
      : undefined;
  return {
    operations: sum(nodes, "operationsPerSecond"),
    rooms: sum(nodes, "rooms"),
    sessions: sum(live, "sessions"),
    p50: most(nodes.map(({ figures }) => figures?.p50Millis)),
    p99: most(nodes.map(({ figures }) => figures?.p99Millis)),
    store: most((nodes.length > 0 ? nodes : live).map(({ storeMillisAgo }) => storeMillisAgo)),
  };
}

export const historyMinutes = 15;

/** The highest p99 of any running node in each minute, oldest first. @param {readonly Process[]} processes */
export function p99ByMinute(processes) {
  const all = processes.map(({ goneAt, figures }) => (!goneAt && figures?.p99MillisByMinute) || []);
  return Array.from(
    { length: historyMinutes },
    (_, index) => Math.max(0, ...all.map((values) => values[values.length - historyMinutes + index] ?? 0)),
  );
}

/** The newest first. @param {Cluster} cluster */
export const recentFailovers = ({ departures = [] }) =>
  departures.filter(({ isFailover, millisAgo }) => isFailover && millisAgo < historyMinutes * minute).reverse();

/** After this time the store counts as away. Processes write every two seconds, and read the others' figures as often. */
export const storePatience = 6000;

/** A backup is due after a day. The alert in `cluster/prometheus` waits as long as this. */
const backupPatienceSeconds = 36 * 3600;

const backupFailures = {
  no_space: "the disk has too little free space",
  damaged: "its check found damage",
  other: "see the server's log",
};

/**
 * What there is to say about backups; undefined unless the store is SQLite. Processes that share the file share them.
 *
 * @param {readonly Process[]} processes
 * @returns {{ level: "good" | "warn" | "bad", text: string } | undefined}
 */
export function backups(processes) {
  const all = processes.flatMap(({ goneAt, figures }) => (!goneAt && figures?.backups) || []);
  if (all.length === 0) return undefined;
  if (!all.some(({ isOn }) => isOn)) {
    return { level: "warn", text: "No backups are made. Switch them on with “stonepot setup” or --backups." };
  }
  const seconds = Math.min(...all.map(({ ageSeconds = Infinity }) => ageSeconds));
  const newest = seconds === Infinity
    ? "There is no backup yet."
    : `The newest backup is ${duration(Math.max(1, seconds) * 1000)} old.`;
  const failure = all.find(({ failure }) => failure)?.failure;
  if (failure) {
    return { level: "bad", text: `${newest} The last attempt failed: ${backupFailures[failure]}. It is tried again.` };
  }
  return { level: seconds === Infinity ? "warn" : seconds > backupPatienceSeconds ? "bad" : "good", text: newest };
}

/** What running processes say is wrong. @param {readonly Process[]} processes */
export const warnings = (processes) =>
  processes.flatMap(({ name, goneAt, figures }) =>
    goneAt ? [] : (figures?.warnings ?? []).map((text) => `${name}: ${text}`)
  );

/**
 * The cluster's state in a few words.
 *
 * @param {Cluster} cluster
 * @param {readonly Process[]} processes
 * @returns {{ level: "good" | "warn" | "bad", text: string }}
 */
export function state({ unownedSlots }, processes) {
  /** @param {(process: Process) => boolean} test */
  const names = (test) => processes.filter(test).map(({ name }) => name).join(", ");
  const dead = names(({ goneAt, status }) => goneAt !== undefined && status !== "left");
  const draining = names(({ goneAt, kind, weight }) => !goneAt && kind === "node" && weight === 0);
  if (unownedSlots > 0) return { level: "bad", text: `${unownedSlots} slots without a node` };
  if ((totals(processes).store ?? 0) > storePatience) return { level: "bad", text: "The store does not answer" };
  if (dead) return { level: "warn", text: `Gone: ${dead}` };
  if (warnings(processes).length > 0) return { level: "warn", text: "Needs attention" };
  if (draining) return { level: "warn", text: `Draining: ${draining}` };
  if (backups(processes)?.level === "bad") return { level: "warn", text: "A backup is overdue" };
  return { level: "good", text: "All is well" };
}

/** The gap between two nodes on the ring, in degrees. */
const gap = 2;

/**
 * Where each slot is on the ring, in degrees. The slots of a node are side by side, so that its share can be seen, and
 * those without a node come last.
 *
 * @param {readonly Slot[]} slots
 * @returns {number[]}
 */
export function places(slots) {
  /** @type {Map<string, number[]>} */
  const shares = new Map();
  slots.forEach(({ name = "\uffff" }, index) => {
    const share = shares.get(name);
    if (share) share.push(index);
    else shares.set(name, [index]);
  });
  const gaps = shares.size > 1 ? gap : 0;
  const step = (360 - gaps * shares.size) / slots.length;
  /** @type {number[]} */
  const found = [];
  let angle = gaps / 2;
  for (const name of [...shares.keys()].sort((a, b) => a.localeCompare(b, "en", { numeric: true }))) {
    for (const index of /** @type {number[]} */ (shares.get(name))) {
      found[index] = angle + step / 2;
      angle += step;
    }
    angle += gaps;
  }
  return found;
}

/** The nodes that take slots, except one. @param {readonly Process[]} processes @param {string} [except] */
export const takers = (processes, except) =>
  processes.filter(({ kind, name, weight, goneAt }) => kind === "node" && name !== except && weight > 0 && !goneAt);

/**
 * How a node's slots will be divided among the others, by their weights.
 *
 * @param {Process} leaving
 * @param {readonly Process[]} processes
 */
export function heirs(leaving, processes) {
  const others = takers(processes, leaving.name);
  const weights = others.reduce((sum, { weight }) => sum + weight, 0);
  return others.map(({ name, weight }) => ({ name, slots: Math.round(leaving.slots * weight / weights) }));
}
