/**
 * Changes of the cluster. Each says first what it will do.
 *
 * @module
 */

import { confirm } from "../shared/confirm.js";
import { make } from "../shared/dom.js";
import { say } from "../shared/sheet.js";
import { ask, reason } from "./api.js";
import { heirs, takers } from "./cluster.js";
import { several } from "./texts.js";

/**
 * @import { Room } from "./api.js"
 * @import { Process } from "./cluster.js"
 */

/** @param {string} path @param {{ method: string, body?: object }} options @param {string} done */
async function change(path, options, done) {
  try {
    await ask(path, options);
    say(done);
  } catch (error) {
    say(reason(error));
  }
}

/** @param {Process} node @param {readonly Process[]} processes */
export async function drain(node, processes) {
  const { name, slots, figures } = node;
  const others = heirs(node, processes);
  if (others.length === 0) return say(`${name} is the only node that takes slots, so it cannot be drained.`);
  const rooms = figures ? ` with ${several(figures.rooms, "room")} in memory` : "";
  const shares = others.map((other) => `${other.slots} to ${other.name}`).join(", ");
  const isSure = await confirm(
    `Drain ${name}?`,
    [
      `It hands off its ${several(slots, "slot")}${rooms}: about ${shares}.`,
      "All clients stay connected. A room pauses for a moment while it moves.",
      `${name} keeps running, and takes no slots until you end the drain or restart it.`,
    ],
    "Drain it",
    "Leave it",
  );
  if (isSure) {
    await change(`/drain?node=${encodeURIComponent(name)}`, { method: "POST" }, `${name} hands off its slots`);
  }
}

/** @param {Process} node */
export async function takeSlots({ name }) {
  const isSure = await confirm(
    `Let ${name} take slots again?`,
    [
      "It gets its share of the slots back from the other nodes, with their rooms.",
      "All clients stay connected. A room pauses for a moment while it moves.",
    ],
    "Take slots",
    "Leave it",
  );
  if (isSure) {
    await change(`/drain?node=${encodeURIComponent(name)}`, { method: "DELETE" }, `${name} takes slots again`);
  }
}

/** Moves a room's slot. @param {Room} room @param {readonly Process[]} processes */
export async function move({ room, slot, owner }, processes) {
  const nodes = takers(processes, owner);
  if (nodes.length === 0) return say("There is no other node that takes slots.");
  const present = processes.find(({ name }) => name === owner);
  const rooms = present?.figures && present.slots > 0 ? Math.round(present.figures.rooms / present.slots) : 0;
  const choice = make("select", null, ...nodes.map(({ name }) => make("option", null, name)));
  const isSure = await confirm(
    `Move slot ${slot}?`,
    [
      make(
        "p",
        null,
        `The room ${room} is in slot ${slot} of ${owner ?? "no node"}. The slot moves as a whole`,
        rooms > 1 ? `, with about ${rooms} rooms in memory.` : ".",
      ),
      make("label.choice", null, "To", choice),
      "All clients stay connected. The rooms pause for a moment.",
      "The slot stays there until a node joins, leaves or drains.",
    ],
    "Move it",
    "Leave it",
  );
  if (isSure) {
    await change(
      "/move",
      { method: "POST", body: { slot, to: choice.value } },
      `Slot ${slot} moves to ${choice.value}`,
    );
  }
}
