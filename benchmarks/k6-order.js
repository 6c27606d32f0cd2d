// Whole orders with k6: four guests fill a cart, the host places it, the till takes each share, and the kitchen serves it.
//
//   k6 run -e URL=http://127.0.0.1:1999 -e ADMIN_TOKEN=… -e RATE=2 -e SECONDS=30 benchmarks/k6-order.js
//
// It creates the restaurant "k6", or replaces its menu. The server needs --address-limits off --address-rooms off --key-rate off.

// @ts-types="./k6.d.ts"
import { asyncRequest } from "k6/http";
// @ts-types="./k6.d.ts"
import { Rate, Trend } from "k6/metrics";
// @ts-types="./k6.d.ts"
import { WebSocket } from "k6/experimental/websockets";

/**
 * @typedef {{ id: string, collaborativeOrderId: string, status: string }} Order
 * @typedef {{ outcome: { orders: Order[] }, bill?: { status: string } }} Progress
 * @typedef {{ type: string, data?: Partial<Progress> | null }} Message
 * @typedef {{ roomUrl: string, sessionId: string, participantId: string, invitation: { url: string } }} Entry
 */

const TENANT = "k6";
const RESTAURANT = `/v1/tenants/${TENANT}`;
const GUESTS = 4;
const DISHES = ["Dal", "Naan", "Rice"];
const TIMEOUT_MS = 20_000;
const STEPS = ["enter", "join", "add", "place", "pay", "serve"];
const rate = Number(__ENV.RATE ?? 2);
const served = new Rate("orders_served");
const durations = new Map(STEPS.map((step) => [step, new Trend(`step_${step}`, true)]));

export const options = {
  scenarios: {
    orders: {
      executor: "constant-arrival-rate",
      rate,
      duration: `${__ENV.SECONDS ?? 30}s`,
      preAllocatedVUs: 10 * rate,
    },
  },
  thresholds: { orders_served: ["rate==1"], dropped_iterations: ["count==0"] },
  // URLs have ids and tokens.
  systemTags: ["method", "status"],
};

export async function setup() {
  await request("PUT", RESTAURANT, { name: TENANT, guests: "anybody" });
  await request("PUT", `${RESTAURANT}/menu`, {
    dishes: DISHES.map((name) => ({ id: name, name, type: "veg", price: 120 })),
  });
  await request("PATCH", `${RESTAURANT}/payment-settings`, { ways: ["till"] });
}

export default async function () {
  /** @type {Guest[]} */
  const guests = [];
  let isServed = false;
  try {
    await fillCart(guests);
    await placeAndServe(guests);
    isServed = true;
  } finally {
    served.add(isServed);
    for (const guest of guests) guest.socket.close();
  }
}

/** @param {Guest[]} guests gets those who have entered, the host first */
async function fillCart(guests) {
  while (guests.length < GUESTS) {
    const way = guests.length ? { code: guests[0].entry.invitation.url.split("#")[1] } : { tenantId: TENANT };
    const entry = await timed("enter", () => request("POST", "/v1/guests", { guest: crypto.randomUUID(), ...way }, ""));
    const guest = new Guest(/** @type {Entry} */ (entry));
    guests.push(guest);
    await timed("join", async () => {
      await guest.receive("the connection", ({ type }) => type === "open");
      await guest.perform("join", { tenantId: TENANT, circleId: guest.entry.sessionId });
    });
    for (const dishName of DISHES) await timed("add", () => guest.perform("add_item", { dishName, quantity: 1 }));
  }
}

/** @param {Guest[]} guests */
async function placeAndServe(guests) {
  const { data } = await timed("place", async () => {
    await guests[0].perform("finalize", {});
    for (const guest of guests) guest.socket.send(JSON.stringify({ type: "follow" }));
    return guests[0].receive("the placed order", ({ data }) => Boolean(data?.outcome?.orders.length));
  });
  const [order, ...others] = data?.outcome?.orders ?? [];
  if (others.length) throw new Error("the order was placed twice");

  const payments = `${RESTAURANT}/bills/${order.collaborativeOrderId}/payments`;
  for (const { entry } of guests) {
    await timed("pay", () => request("POST", payments, { participantId: entry.participantId, method: "cash" }));
  }
  for (const status of ["confirmed", "preparing", "ready", "delivered"]) {
    await timed("serve", () => request("PUT", `${RESTAURANT}/orders/${order.id}/status`, { status }));
  }
  /** @param {Message} message */
  const isDone = ({ data }) => data?.outcome?.orders[0]?.status === "delivered" && data.bill?.status === "settled";
  for (const guest of guests) await guest.receive("the paid and served order", isDone);
}

/** One WebSocket. It does not reconnect. */
class Guest {
  /** @type {Message[]} */
  #inbox = [];
  #notify = () => {};

  /** @param {Entry} entry */
  constructor(entry) {
    this.entry = entry;
    this.socket = new WebSocket(`${entry.roomUrl}${entry.roomUrl.includes("?") ? "&" : "?"}v=2`);
    this.socket.onopen = () => this.#add({ type: "open" });
    this.socket.onclose = () => this.#add({ type: "close" });
    this.socket.onmessage = (event) => this.#add(JSON.parse(event.data));
  }

  /** @param {Message} message */
  #add(message) {
    this.#inbox.push(message);
    this.#notify();
  }

  /** @param {string} type @param {object} data */
  perform(type, data) {
    const { participantId } = this.entry;
    this.socket.send(
      JSON.stringify({ type, data, opId: crypto.randomUUID(), participantId, participantName: "Guest" }),
    );
    return this.receive(`the ack of ${type}`, (message) => message.type === "ack");
  }

  /** Skips messages until one matches. @param {string} what @param {(message: Message) => boolean} matches */
  async receive(what, matches) {
    const timer = setTimeout(() => this.#add({ type: "timeout" }), TIMEOUT_MS);
    try {
      while (true) {
        const message = this.#inbox.shift();
        if (!message) await new Promise((resolve) => this.#notify = () => resolve(null));
        else if (matches(message)) return message;
        else if (["error", "close", "timeout"].includes(message.type)) {
          throw new Error(`waiting for ${what}: ${JSON.stringify(message)}`);
        }
      }
    } finally {
      clearTimeout(timer);
    }
  }
}

/** @param {string} method @param {string} path @param {object} body */
async function request(method, path, body, token = __ENV.ADMIN_TOKEN) {
  const headers = { "Content-Type": "application/json", ...(token && { Authorization: `Bearer ${token}` }) };
  const url = (__ENV.URL ?? "http://127.0.0.1:1999") + path;
  const response = await asyncRequest(method, url, JSON.stringify(body), { headers, timeout: TIMEOUT_MS });
  if (response.status >= 200 && response.status < 300) return response.json();
  throw new Error(`${method} ${path}: ${response.status} ${response.body ?? response.error}`);
}

/**
 * @template T
 * @param {string} step
 * @param {() => Promise<T>} work
 */
async function timed(step, work) {
  const start = Date.now();
  const result = await work();
  durations.get(step)?.add(Date.now() - start);
  return result;
}
