import { asParticipant, requests } from "./requests.js";
import { Session } from "./session.js";
import { bill, Room, RoomError, shares, taxParts, toMajor } from "./stonepot.js";
import { chance, equal, memoryStorage, Server, until } from "./testing.js";

/** @import { Order } from "./stonepot.d.ts" */

/** @param {Order | null} order */
const withoutPresence = (order) =>
  order && { ...order, participants: order.participants.map((one) => ({ ...one, isOnline: true })) };

const names = ["asha", "ravi", "mia", "oma"];

/** @param {Server} server @param {string} room */
const enter = async (server, room, who = names, storage = null) => {
  const rooms = [];
  for (const id of who) {
    const one = new Room(server.url(room), { participant: { id, name: id }, storage });
    await one.join({ tenantId: "test", circleId: "test" });
    rooms.push(one);
  }
  return rooms;
};

Deno.test("what is made of single changes is what the server has, and everybody's share is the server's to the last unit", async () => {
  await using server = await Server.start();
  for (let seed = 1; seed <= 12; seed++) {
    const random = chance(seed);
    const name = `room-${seed}`;
    const rooms = await enter(server, name);
    for (let step = 0; step < 60; step++) {
      const room = random.pick(rooms);
      const item = () => random.pick(room.order?.items ?? [])?.id ?? "none";
      const amount = () => random.below(random.pick([100_000, 100_000, 10_000_000])) / 100;
      const deeds = {
        add_item: () => ({
          id: `i${step}`,
          dishName: "Dal",
          dishType: "veg",
          quantity: 1 + random.below(9),
          price: amount(),
        }),
        update_quantity: () => ({ itemId: item(), quantity: random.below(9) }),
        update_item: () => ({ itemId: item(), price: amount(), customization: random.pick(["", "hot"]) }),
        remove_item: () => ({ itemId: item() }),
        undo: () => ({}),
        ready: () => ({ ready: random.below(2) === 0 }),
        set_charges: () => ({
          [random.pick(["tax", "delivery", "tip", "discount"])]: {
            amount: amount(),
            allocation: random.pick(["equal", "proportional"]),
          },
        }),
        update_split: () => {
          const ids = room.order?.participants.map(({ id }) => id) ?? [];
          return random.pick([
            { splitType: "equal" },
            { splitType: "itemized" },
            { splitType: "shares", shares: Object.fromEntries(ids.map((id) => [id, 1 + random.below(5)])) },
            { splitType: "percentage", percentages: { [ids[0]]: 33.33, [ids.at(-1) ?? ""]: 66.67 } },
          ]);
        },
        pay_for: () => ({ participantId: random.pick(names), paying: random.below(3) > 0 }),
        leave: () => ({ removeItems: random.below(2) === 0 }),
        join: () => ({}),
        transfer_ownership: () => ({ participantId: random.pick(names) }),
        lock: () => ({}),
        unlock: () => ({}),
        set_limits: () => ({ maxItems: 100 + random.below(100), editing: random.pick(["own", "everyone"]) }),
      };
      const types = /** @type {(keyof typeof deeds)[]} */ (Object.keys(deeds));
      const type = random.below(2) ? "add_item" : random.pick(types);
      try {
        await room.do(type, deeds[type]());
      } catch (error) {
        if (!(error instanceof RoomError)) throw error;
      }
    }
    const findOwner = () => rooms.find((room) => room.me?.role === "owner");
    if (findOwner()?.order?.status === "locked") await findOwner()?.do("unlock");
    for (const room of rooms) if (!room.me) await room.join();
    const owner = findOwner() ?? rooms[0];
    await owner.addItem({ dishName: "Naan", dishType: "veg", price: 45.5 });
    if (seed % 3 === 0) {
      // More than the price of the dishes.
      const allocation = random.pick(["equal", "proportional"]);
      await owner.do("set_charges", { discount: { amount: 9_000_000, allocation } });
    }
    const before = await server.state(name);
    for (const room of rooms) {
      await until(room, () => room.order?.updatedAt === before.updatedAt);
      equal(withoutPresence(room.order), withoutPresence(before), `seed ${seed}`);
    }
    const expected = shares(/** @type {Order} */ (owner.order));
    for (const share of expected) {
      equal(share.lines.reduce((sum, line) => sum + line.amount, 0), share.amount, `seed ${seed}`);
    }
    await owner.do("finalize");
    const final = await server.state(name);
    equal(
      expected.map(({ participantId, amount }) => [participantId, toMajor(amount, "INR")]),
      final.shares.map((/** @type {any} */ share) => [share.participantId, share.amount]),
      `seed ${seed}, ${final.splitType}`,
    );
    for (const room of rooms) room.close();
  }
});

Deno.test("a tax in percent is predicted as the server will set it, and its rates' parts add up to it", async () => {
  await using server = await Server.start();
  const prices = [0.1, 99.99, 249.5, 10_000_000];
  const dishes = prices.map((price, index) => ({ id: `${index}`, name: `Dish ${index}`, type: "veg", price }));
  await server.put("menu", { dishes });
  for (let seed = 1; seed <= 4; seed++) {
    const random = chance(seed);
    const rates = [{ name: "CGST", rate: 2.5 }, { name: "SGST", rate: 2.5 }, { name: "Cess", rate: 0.125 * seed }];
    const discount = random.pick([0, 100]);
    // A single server answers when the change applies in its rooms.
    await server.put("menu/charges", { tax: { rates: rates.slice(0, 1 + seed % 3) }, discount });
    const name = `room-${seed}`;
    const [asha, ravi] = await enter(server, name, ["asha", "ravi"]);
    for (let step = 0; step < 40; step++) {
      const room = random.pick([asha, ravi]);
      const item = random.pick(room.order?.items ?? []);
      const place = random.below(prices.length);
      const deeds = [
        () => room.addItem({ dishName: `Dish ${place}`, dishType: "veg", price: prices[place] }),
        () => item && room.setQuantity(item.id, random.below(5)),
        () => item && room.removeItem(item.id),
        () => room.me?.role === "owner" && room.do("set_charges", { tip: random.below(50) }),
      ];
      const done = random.pick([deeds[0], ...deeds])();
      const predicted = room.order;
      const seq = await done;
      if (!seq) continue;
      const { charges, total } = await server.state(name);
      equal([predicted?.charges?.tax, predicted?.total], [charges.tax, total], `seed ${seed}, step ${step}`);
      const other = room === asha ? ravi : asha;
      await until(other, () => other.order?.total === total);
    }
    const state = /** @type {Order} */ (asha.order);
    const parts = taxParts(state);
    equal(parts.map(({ name }) => name), rates.slice(0, 1 + seed % 3).map(({ name }) => name));
    equal(parts.reduce((sum, { amount }) => sum + amount, 0), bill(state).tax);
    if (parts.length > 1) equal(parts[0].amount, parts[1].amount, "equal rates");
    equal(withoutPresence(state), withoutPresence(await server.state(name)), `seed ${seed}`);
    for (const share of shares(state)) {
      const tax = share.lines.find(({ kind }) => kind === "tax")?.amount ?? 0;
      equal(taxParts(state, tax).reduce((sum, { amount }) => sum + amount, 0), tax);
    }
    for (const room of [asha, ravi]) room.close();
  }
});

Deno.test("what is done while the server is dead shows at once, and is done once when it is back", async () => {
  await using server = await Server.start();
  const [asha, ravi] = await enter(server, "room", ["asha", "ravi"]);
  const restarted = server.restart();
  await until(asha, () => asha.status === "offline");
  const added = [1, 2, 3].map((number) => asha.addItem({ dishName: `Dish ${number}`, dishType: "veg", price: number }));
  equal(asha.order?.items.map((item) => [item.dishName, item.isPending]), [["Dish 1", true], ["Dish 2", true], [
    "Dish 3",
    true,
  ]]);
  equal(asha.order?.total, 6);
  await restarted;
  await Promise.all(added);
  await until(ravi, () => ravi.order?.items.length === 3);
  equal(asha.order?.items.map((item) => item.isPending), [undefined, undefined, undefined]);
  equal((await server.state("room")).items.length, 3);
  for (const room of [asha, ravi]) room.close();
});

Deno.test("a page that is closed before the server has heard leaves its operations to the next one", async () => {
  await using server = await Server.start();
  const storage = memoryStorage();
  const participant = { id: "asha", name: "Asha" };
  const first = new Room(server.url("room"), { participant, storage });
  await first.join({ tenantId: "test", circleId: "test" });
  first.addItem({ dishName: "Sent", dishType: "veg", price: 1 });
  first.close();
  const second = new Room(server.url("room"), { participant, storage });
  equal(second.order?.items.map((item) => item.dishName), ["Sent"], "at once, from what was kept");
  const third = new Room(server.url("room"), { participant, storage });
  await second.addItem({ dishName: "Last", dishType: "veg", price: 1 });
  await until(third, () => third.order?.items.length === 2);
  equal((await server.state("room")).items.map((/** @type {any} */ item) => item.dishName), ["Sent", "Last"]);
  equal(second.pending, []);
  for (const room of [second, third]) room.close();
});

Deno.test("what the server refuses is taken back, and says why", async () => {
  await using server = await Server.start();
  const [asha, ravi] = await enter(server, "room", ["asha", "ravi"]);
  await asha.do("lock");
  await until(ravi, () => ravi.order?.status === "locked");
  /** @type {string[]} */
  const refused = [];
  ravi.on("refused", ({ operation, error }) => refused.push(`${operation.type} ${error.code}`));
  const adding = ravi.addItem({ dishName: "Dal", dishType: "veg", price: 1 });
  equal(ravi.order?.items.length, 1);
  const error = await adding.then(() => undefined, (error) => error);
  equal([error.code, refused, ravi.order?.items.length], ["order_locked", ["add_item order_locked"], 0]);
  for (const room of [asha, ravi]) room.close();
});

Deno.test("a message that gets no acknowledgement holds up no operation", async () => {
  await using server = await Server.start();
  const [asha] = await enter(server, "room", ["asha"]);
  const session = new Session(server.url("room"), { participantId: "asha" });
  const sent = [asha.do("speaking"), asha.do("ping"), session.send("follow")];
  const [speaking, , , ready, lock] = await Promise.all([...sent, asha.do("ready"), session.send("lock")]);
  equal([speaking < ready, speaking < lock], [true, true]);
  for (const client of [asha, session]) client.close();
});

Deno.test("who may not come in is told why, and does not try again", async () => {
  await using server = await Server.start({ options: ["--auth", "token", "--token-secret", "x".repeat(32)] });
  for (const token of ["none", "none\n", () => Promise.resolve("<html>")]) {
    const room = new Room(server.url("room"), { participant: { id: "asha" }, token });
    /** @type {string | undefined} */
    let code;
    room.on("status", ({ refusal }) => code = refusal?.code);
    const join = () => room.join().then(() => "in", (error) => error.code);
    equal([await join(), await join(), code, room.status], ["unauthorized", "unauthorized", "unauthorized", "refused"]);
    room.close();
  }
});

Deno.test("in open mode a request names its participant, also beside another query", async () => {
  await using server = await Server.start();
  await server.put("menu", { dishes: [{ id: "dal", name: "Dal", type: "veg", price: 200 }] });
  const [host] = await enter(server, "dinner", ["asha&ravi"]);
  const base = new URL("/v1/rooms/dinner", server.url("").replace("ws", "http")).href;
  const send = asParticipant(requests(base), "asha&ravi");
  equal((await send("/fulfilment", { method: "PUT", body: { orderType: "dine-in" } })).orderType, "dine-in");
  equal((await send("/menu/search?q=dal")).dishIds, ["dal"]);
  host.close();
});

Deno.test("after a failed connection the key for load balancers is left out", async () => {
  await using server = await Server.start();
  /** @type {(string | null)[]} */
  const keys = [];
  class FailsFirst extends WebSocket {
    /** @param {string | URL} url @param {string | string[]} [protocols] */
    constructor(url, protocols) {
      keys.push(new URL(url).searchParams.get("affinity"));
      super(keys.length === 1 ? new URL("/nowhere", url) : url, protocols);
    }
  }
  const participant = { id: "asha", name: "Asha" };
  const options = { participant, storage: null, WebSocket: /** @type {typeof WebSocket} */ (FailsFirst) };
  const room = new Room(`${server.url("affinity")}?affinity=test`, options);
  await room.join({ tenantId: "test", circleId: "test" });
  room.close();
  equal(keys, ["test", null]);
});

Deno.test("the event menu follows a reconnect, because a change of the menu may have been missed", async () => {
  await using server = await Server.start();
  const room = new Room(server.url("menu"), { participant: { id: "asha", name: "Asha" }, storage: null });
  /** @type {object[]} */
  const events = [];
  room.on("menu", (event) => events.push(event));
  await room.join({ tenantId: "test", circleId: "test" });
  equal(events, []);
  await server.restart();
  await room.do("ready", { ready: true });
  equal(events, [{ isReconnect: true }]);
  room.close();
});

Deno.test("the event menu also follows the first connection if the client has started offline", async () => {
  await using server = await Server.start();
  let attempts = 0;
  const token = () => ++attempts === 1 ? Promise.reject(new Error("offline")) : Promise.resolve(undefined);
  const room = new Room(server.url("menu"), { participant: { id: "asha", name: "Asha" }, storage: null, token });
  /** @type {object[]} */
  const events = [];
  room.on("menu", (event) => events.push(event));
  await room.join({ tenantId: "test", circleId: "test" });
  equal(events, [{ isReconnect: true }]);
  room.close();
});
