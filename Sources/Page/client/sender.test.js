// Sessions against a model of a room that fails at random, in virtual time.

import { Session } from "./session.js";
import { chance, equal, memoryStorage } from "./testing.js";

/** @import { Operation } from "./stonepot.d.ts" */

/** Replaces the timers and their jitter until it is disposed. */
function virtualTime() {
  const real = { setTimeout, clearTimeout };
  const [random, seeded] = [Math.random, chance(1)];
  Math.random = () => seeded.below(2 ** 32) / 2 ** 32;
  /** @type {Set<{ at: number, run: () => void }>} */
  const timers = new Set();
  let now = 0;
  Object.assign(globalThis, {
    setTimeout(/** @type {() => void} */ run, delay = 0) {
      const timer = { at: now + delay, run };
      timers.add(timer);
      return timer;
    },
    clearTimeout: timers.delete.bind(timers),
  });
  return {
    async advance(/** @type {number} */ millis) {
      now += millis;
      for (const timer of timers) {
        if (timer.at <= now && timers.delete(timer)) timer.run();
      }
      // Opening a connection takes a few promises.
      for (let turn = 0; turn < 8; turn++) await null;
    },
    [Symbol.dispose]() {
      Object.assign(globalThis, real);
      Math.random = random;
    },
  };
}

/** A gateway and its room, which remembers eight operations and rejects at random. */
class Model {
  /** The commands' numbers; null for somebody else's. @type {(number | null)[]} */
  journal = [];
  /** @type {Set<Socket>} */
  sockets = new Set();
  isFaulty = true;
  /** @type {Map<string, number>} */
  #numbers = new Map();

  /** @param {number} seed */
  constructor(seed) {
    this.random = chance(seed);
    const join = (/** @type {Socket} */ socket) => this.sockets.add(socket);
    this.WebSocket = /** @type {any} */ (function () {
      const socket = new Socket();
      join(socket);
      return socket;
    });
  }

  oneIn = (/** @type {number} */ count) => this.isFaulty && this.random.below(count) === 0;

  /** A lost connection's messages arrive much later. */
  step() {
    if (this.oneIn(10)) this.journal.push(null);
    for (const socket of [...this.sockets]) {
      if (socket.isLost && socket.toGateway.length + socket.toRoom.length === 0) this.sockets.delete(socket);
      if (this.oneIn(60)) socket.lose();
      if (this.isFaulty && socket.isLost && !this.oneIn(20)) continue;
      if (!socket.hasOpened) socket.open(this.journal.length);
      if (!this.oneIn(2)) this.#admit(socket);
      if (!this.oneIn(2)) this.#decide(socket);
      if (!this.oneIn(2)) socket.deliver();
    }
  }

  /** What the client sends in reply to an answer waits for the next one. @param {Socket} socket */
  roundTrip(socket) {
    if (!socket.hasOpened) socket.open(0);
    while (socket.toGateway.length) this.#admit(socket);
    while (socket.toRoom.length) this.#decide(socket, 512);
    while (socket.toClient.length) socket.deliver();
  }

  /** @param {Socket} socket */
  #admit(socket) {
    const message = socket.toGateway.shift();
    if (!message) return;
    if (this.oneIn(8)) socket.refuse("rate_limited", this.oneIn(2) ? message.opId : undefined, true);
    else if (message.type === "ping") socket.toClient.push({ type: "pong" });
    else if (message.data?.isUnreadable) socket.refuse("invalid_json");
    else if (message.opId) socket.toRoom.push(message);
  }

  /** @param {Socket} socket */
  #decide(socket, remembered = 8) {
    const operation = socket.toRoom.shift();
    if (!operation) return;
    const { opId, after = 0, follows, data: { number } } = operation;
    this.#numbers.set(opId, number);
    const floor = Math.max(0, this.journal.length - remembered);
    if (this.oneIn(10)) return socket.refuse("store_unavailable", opId, true);
    if (!this.journal.includes(number, floor)) {
      if (after < floor) return socket.refuse("operation_expired", opId);
      if (follows && !this.journal.includes(this.#numbers.get(follows) ?? -1, floor)) {
        return socket.refuse("out_of_order", opId, true);
      }
      if (this.oneIn(5)) return socket.refuse("rejected", opId);
      this.journal.push(number);
      if (this.oneIn(10)) return socket.refuse("outcome_unknown", opId, true);
      if (this.oneIn(20)) {
        // The owner dies. The gateway sends the operation again to the next one, which may have forgotten it by then.
        this.journal.push(...Array(this.random.below(12)).fill(null));
        socket.toClient.push({ type: "sync", seq: this.journal.length });
        return socket.toRoom.unshift(operation);
      }
      socket.toClient.push({ type: "event", opId, participantId: "asha", seq: this.journal.length });
    }
    socket.toClient.push({ type: "ack", opId, seq: this.journal.lastIndexOf(number) + 1 });
  }
}

class Socket extends EventTarget {
  /** @type {Operation[]} */
  toGateway = [];
  /** @type {(Operation & { follows?: string })[]} */
  toRoom = [];
  /** @type {object[]} */
  toClient = [];
  hasOpened = false;
  isLost = false;

  /** @param {string} text */
  send(text) {
    const message = JSON.parse(text);
    const isCopy = (/** @type {Operation} */ one) => one.opId && one.opId === message.opId;
    equal([...this.toGateway, ...this.toRoom].filter(isCopy), [], "a second copy on one connection");
    this.toGateway.push(message);
  }

  close() {
    this.isLost = true;
  }

  /** @param {number} seq */
  open(seq) {
    this.hasOpened = true;
    this.dispatchEvent(new Event("open"));
    this.toClient.push({ type: "sync", seq });
  }

  lose() {
    if (!this.hasOpened || this.isLost) return;
    this.isLost = true;
    this.dispatchEvent(new CloseEvent("close", { code: 1006 }));
  }

  /** @param {string} code @param {string} [opId] */
  refuse(code, opId, retryable = false) {
    this.toClient.push({ type: "error", data: { code, opId, retryable } });
  }

  deliver() {
    const data = JSON.stringify(this.toClient.shift());
    if (data && !this.isLost) {
      this.dispatchEvent(new MessageEvent("message", { data }));
    }
  }
}

Deno.test("each command settles truthfully, and is applied at most once and in order", async () => {
  using time = virtualTime();
  const endings = new Set();
  for (let seed = 1; seed <= 300; seed++) {
    const model = new Model(seed * 7919);
    const [hasTabs, closes] = [seed % 3 === 0, seed % 4 === 0];
    const storage = hasTabs ? memoryStorage() : null;
    const open = () => new Session("ws://room", { participantId: "asha", storage, WebSocket: model.WebSocket });
    const sessions = [open()];
    /** @type {(number | { code: string, isOutcomeUnknown: boolean } | undefined)[]} */
    const results = [];
    for (let step = 0; step < 400 || results.includes(undefined); step++) {
      equal(step < 5000, true, `seed ${seed}: a command does not settle`);
      model.isFaulty = step < 300;
      if (model.oneIn(8)) {
        const number = results.push(undefined) - 1;
        const settle = (/** @type {any} */ result) => results[number] = result;
        sessions[0].send("add", { number, isUnreadable: model.oneIn(20) }).then(settle, settle);
      }
      if (model.oneIn(30)) {
        sessions[0].signal("cursor", { isUnreadable: model.oneIn(3) });
      }
      if (hasTabs && model.oneIn(100)) sessions.push(open());
      if (closes && step === 299) sessions[0].close();
      model.step();
      await time.advance(200);
    }
    for (const session of sessions) session.close();

    const applied = /** @type {number[]} */ (model.journal.filter((number) => number !== null));
    equal(applied, [...new Set(applied)], `seed ${seed}: applied twice`);
    results.forEach((result, number) => {
      const seq = model.journal.indexOf(number) + 1;
      if (typeof result === "number") {
        equal(result, seq, `seed ${seed}: command ${number}`);
      } else if (!result?.isOutcomeUnknown) {
        equal(seq, 0, `seed ${seed}: command ${number} was refused, and applied`);
      }
      endings.add(typeof result === "number" ? "applied" : `${result?.code} ${result?.isOutcomeUnknown}`);
    });
    const acknowledged = applied.filter((number) => typeof results[number] === "number");
    if (!hasTabs) {
      equal(acknowledged, acknowledged.toSorted((a, b) => a - b), `seed ${seed}`);
    }
  }
  const expected = ["closed", "invalid_json", "rejected"].flatMap((code) => [`${code} false`, `${code} true`]);
  equal([...endings].sort(), ["applied", ...expected, "operation_expired true"].sort());
});

Deno.test("a session keeps up with ten commands per round trip", async () => {
  using time = virtualTime();
  const model = Object.assign(new Model(1), { isFaulty: false });
  const session = new Session("ws://room", { participantId: "asha", storage: null, WebSocket: model.WebSocket });
  let [sent, settled] = [0, 0];
  for (let roundTrip = 0; roundTrip < 100; roundTrip++) {
    for (let count = 0; count < 10; count++) session.send("add", { number: sent++ }).then(() => settled++);
    await time.advance(100);
    for (const socket of model.sockets) model.roundTrip(socket);
  }
  await time.advance(0);
  equal(sent - settled <= 10, true, `${sent - settled} commands wait`);
  session.close();
});

Deno.test("a backlog keeps its order over a reload, in whatever order the storage lists it", async () => {
  using time = virtualTime();
  const model = Object.assign(new Model(1), { isFaulty: false });
  const storage = memoryStorage();
  const key = storage.key;
  storage.key = (index) => key(storage.length - 1 - index);
  const open = () => new Session("ws://room", { participantId: "asha", storage, WebSocket: model.WebSocket });
  const numbers = Array.from({ length: 700 }, (_, number) => number);
  const first = open();
  for (const number of numbers) first.send("add", { number });
  first.close();
  const second = open();
  for (let step = 0; step < 2000; step++) {
    await time.advance(1).then(() => model.step());
  }
  second.close();
  equal([model.journal, storage.length], [numbers, 0]);
});
