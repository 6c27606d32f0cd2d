import { DietaryNote } from "../dietary.js";
import { emptyStorage, same } from "./testing.js";

/**
 * Enters an order in which the server has put a note.
 *
 * @param {string | undefined} memberId
 * @param {string} stored
 * @param {{ isRefused?: boolean, isLate?: boolean }} [trouble]
 * @returns The note that the room has afterwards.
 */
async function enter(memberId, stored, { isRefused, isLate } = {}) {
  /** @type {any} */
  const room = { me: { id: "a" }, pending: [] };
  room.on = (/** @type {string} */ _, /** @type {unknown} */ listener) => room.emit = listener;
  /** @param {string} dietaryNote @param {string} [type] */
  const show = (dietaryNote, type) => {
    room.order = { status: "active", circleId: "c", dietaryNotes: { a: dietaryNote } };
    room.emit({ message: type && { type, data: { participantId: "a", dietaryNote } } });
  };
  room.setDietaryNote = (/** @type {string} */ text) => {
    room.pending = [{ type: "set_dietary_note", text }];
    show(text);
  };
  const note = new DietaryNote("t", room, { memberId });
  const arrive = async () => {
    await Promise.resolve();
    await show("", "participant_joined");
    show(stored, "dietary_note_set");
  };
  await (isLate ? note.waitFor(arrive()) : show(stored, "sync"));
  if (room.pending.length > 0 && !isRefused) show(stored = room.pending[0].text, "dietary_note_set");
  room.pending = [];
  show(stored);
  return stored;
}

/** A browser whose guest has said this outside of any circle. @param {string} text */
function newBrowser(text) {
  emptyStorage();
  new DietaryNote("t").add(text);
}

Deno.test("a note that was changed or removed on another device does not come back, unless it is said again", async () => {
  newBrowser("nuts");
  same(await enter("m", ""), "nuts");
  same(await enter("m", "kiwi"), "kiwi");
  same(await enter("m", ""), "");
  same(await enter("of another circle", "nuts"), "nuts");
  same(await enter("m", ""), "");
  new DietaryNote("t").add("nuts");
  same(await enter("m", ""), "nuts");
});

Deno.test("a note arrives after a refusal, in a new membership, and each time for a guest", async () => {
  newBrowser("nuts");
  same(await enter("m", "", { isRefused: true }), "");
  for (const member of ["m", "rejoined", undefined, undefined]) same(await enter(member, ""), "nuts");
});

Deno.test("the browser's note joins the server's, also one that comes after its member", async () => {
  for (const isLate of [false, true]) {
    newBrowser("nuts");
    same(await enter("m", "kiwi", { isLate }), "kiwi\nnuts");
  }
});

Deno.test("a device code does not bring a removed note back", async () => {
  newBrowser("nuts");
  await enter("m", "");
  const { text, delivered } = new DietaryNote("t");
  newBrowser("kiwi");
  new DietaryNote("t").adopt(text, delivered);
  same(await enter("m", ""), "kiwi");
});

Deno.test("what a circle was told on another device reaches this one's other orders", async () => {
  newBrowser("nuts");
  await enter("m", "");
  new DietaryNote("t").learn("c", "m", "kiwi");
  same(await enter(undefined, ""), "nuts\nkiwi");
  same(await enter("m", "kiwi"), "kiwi");
});
