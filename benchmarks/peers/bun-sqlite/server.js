// The fastest peer: the operations of the benchmarks on Bun, in dialect 1, with SQLite's fsync before each broadcast.
//
//   bun server.js PORT FILE
//
// It stores only a room's last state, and uses the same text for the broadcast. All messages of one tick share a transaction,
// which blocks the event loop. It has no journal, checks no input, recognizes no retry, and tracks no presence.

/// <reference types="./bun.d.ts" />

/**
 * @typedef {{ id: string, price: number, quantity: number, itemTotal: number }} Item
 * @typedef {{ participants: { id: string }[], items: Item[], total: number, updatedAt: number }} Order
 * @typedef {{ name: string, seq: number, order?: Order }} Room
 * @typedef {Partial<Record<"id" | "itemId" | "circleId" | "tenantId" | "phone" | "dishName" | "dishType" | "customization", string>>
 *   & { price: number, quantity: number }} Data
 * @typedef {{ type: string, participantId: string, participantName: string, opId?: string, data: Data }} Message
 */

const [port, file] = Bun.argv.slice(2);
const { Database } = import.meta.require("bun:sqlite");
// The build of conda-forge does not find the library by itself.
Database.setCustomSQLite("libsqlite3.so.0");
const database = new Database(file);
database.exec(`PRAGMA journal_mode = WAL; PRAGMA synchronous = FULL;
  CREATE TABLE IF NOT EXISTS rooms (name TEXT PRIMARY KEY, state TEXT NOT NULL)`);
const select = database.prepare("SELECT state FROM rooms WHERE name = ?");
const upsert = database.prepare("INSERT INTO rooms VALUES (?, ?) ON CONFLICT DO UPDATE SET state = excluded.state");

/** @type {Map<string, Room>} */
const rooms = new Map();
/** @type {Map<string, string>} */
const unsaved = new Map();
/** @type {[room: string, text: string][]} */
const broadcasts = [];
/** @type {[Bun.Socket<Room>, string][]} */
const acknowledgements = [];
const save = database.transaction(() => unsaved.forEach((state, name) => upsert.run(name, state)));

function commit() {
  save.immediate();
  unsaved.clear();
  for (const [name, text] of broadcasts.splice(0)) server.publish(name, text);
  for (const [socket, text] of acknowledgements.splice(0)) socket.send(text);
}

/** @param {string} name @returns {Room} */
function load(name) {
  const row = select.get(name);
  const room = { name, seq: 0, order: row ? JSON.parse(row.state) : undefined };
  rooms.set(name, room);
  return room;
}

/** @param {string} sessionId @param {Message} join @param {number} now */
function newOrder(sessionId, { participantId, data: { circleId, tenantId } }, now) {
  return {
    circleId,
    tenantId,
    sessionId,
    initiatedBy: participantId,
    participants: [],
    items: [],
    total: 0,
    splitType: "equal",
    status: "active",
    createdAt: now,
    updatedAt: now,
  };
}

/**
 * @param {Order} order @param {Message} message @param {number} now
 * @returns {[type: string, fields?: string]} of the broadcast. Without fields, its data is the order.
 */
function apply(order, { type, participantId, participantName, data }, now) {
  if (type === "join") {
    const participant = { id: participantId, name: participantName, phone: data.phone, isOnline: true, joinedAt: now };
    if (!order.participants.some(({ id }) => id === participantId)) order.participants.push(participant);
    return ["participant_joined"];
  }
  if (type === "add_item") {
    const { id = `item_${now}_${order.items.length}`, dishName, dishType, quantity, price, customization } = data;
    const item = {
      id,
      dishName,
      dishType,
      quantity,
      price,
      itemTotal: price * quantity,
      customization,
      addedBy: participantId,
      addedByName: participantName,
      addedAt: now,
    };
    order.items.push(item);
    return ["item_added", `"item":${JSON.stringify(item)}`];
  }
  const item = order.items.find(({ id }) => id === data.itemId);
  if (type !== "update_quantity" || !item) throw new Error(`${type} is not supported, or names no item`);
  item.quantity = data.quantity;
  item.itemTotal = item.price * data.quantity;
  return ["quantity_updated", `"itemId":${JSON.stringify(item.id)},"quantity":${item.quantity}`];
}

/** @param {Bun.Socket<Room>} socket @param {Message} message */
function receive(socket, message) {
  const room = socket.data, now = Date.now();
  /** @type {Order} */
  const order = room.order ??= newOrder(room.name, message, now);
  const [type, fields] = apply(order, message, now);
  order.total = order.items.reduce((sum, item) => sum + item.itemTotal, 0);
  order.updatedAt = now;
  const state = JSON.stringify(order);
  if (unsaved.size === 0) setImmediate(commit);
  unsaved.set(room.name, state);
  const id = JSON.stringify(message.participantId), name = JSON.stringify(message.participantName);
  const data = fields ? `{${fields},"orderState":${state}}` : state;
  const opId = message.opId ? `"opId":${JSON.stringify(message.opId)},` : "";
  const end = `${opId}"seq":${++room.seq},"timestamp":${now}}`;
  broadcasts.push([
    room.name,
    `{"type":"${type}","participantId":${id},"participantName":${name},"data":${data},${end}`,
  ]);
  if (opId) acknowledgements.push([socket, `{"type":"ack",${end}`]);
}

/** @type {Bun.Server<Room>} */
const server = Bun.serve({
  hostname: "127.0.0.1",
  port: Number(port),
  fetch(request) {
    const name = /\/([^/?]*)(\?|$)/.exec(request.url)?.[1] ?? "";
    if (!server.upgrade(request, { data: rooms.get(name) ?? load(name) })) return new Response("ok\n");
  },
  websocket: {
    open(socket) {
      const { name, seq, order } = socket.data;
      socket.subscribe(name);
      if (order) socket.send(JSON.stringify({ type: "sync", data: order, seq, timestamp: Date.now() }));
    },
    message: (socket, text) => receive(socket, JSON.parse(text)),
  },
});
