/**
 * A client for Stonepot's rooms, in which several people fill one order together.
 *
 *     const room = new Room("wss://orders.example.com/parties/collaborative_order/dinner", {
 *       participant: { id: "asha", name: "Asha" },
 *     });
 *     room.on("change", () => draw(room.order));
 *     await room.join({ tenantId: "spice-garden", circleId: "family" });
 *     await room.addItem({ dishName: "Dal Makhani", dishType: "veg", quantity: 1, price: 249.5 });
 *
 * `room.order` shows each operation at once, and corrects it if the server refuses. After a disconnect the client
 * reconnects and gets the missed changes. Operations that could not be sent are kept, even over a reload, and applied
 * once.
 *
 * @module
 */

import { Connection } from "./connection.js";
import { browserStorage, connectionTarget, roomURL } from "./options.js";
import { awayAfter, changed, hasEnded } from "./order.js";
import { Outbox } from "./outbox.js";
import { predicted } from "./prediction.js";
import { randomName, Sender } from "./sender.js";
import { Speakers } from "./speakers.js";

export { bill, missing, shares, taxParts } from "./bill.js";
export { minorDigits, toMajor, toMinor } from "./money.js";
export { hasEnded } from "./order.js";
export { randomName } from "./sender.js";

/**
 * @import { Change, HostAway, Order, ServerMessage, Status } from "./stonepot.d.ts"
 * @import { Progress, RoomEvents, RoomOptions } from "./stonepot.d.ts"
 */

/** The error for a refused operation. */
export class RoomError extends Error {
  isOutcomeUnknown = false;

  /**
   * @param {string} code See the client protocol.
   * @param {string} message
   */
  constructor(code, message) {
    super(message);
    this.name = "RoomError";
    this.code = code;
  }
}

/** Messages that change nothing in the order. */
const uncounted = new Set(
  ["ack", "error", "presence", "speaking", "resumed", "sync", "pong", "menu_changed", "progress"],
);

/** How long `progress` is awaited, in milliseconds. Most connections that are lost are back by then. */
const progressPatience = 5000;

export class Room {
  /** @type {Order | null} The order as confirmed by the server. */
  #known = null;
  /** Undefined until it is read, because a prediction goes through all pending operations. @type {Order | null | undefined} */
  #order;
  /** @type {{ seq: number, history: string } | undefined} */
  #position;
  /** @type {Map<keyof RoomEvents, Set<(event: any) => void>>} */
  #listeners = new Map();
  /** Operations whose changes are in `#known` already. @type {Set<string>} */
  #applied = new Set();
  #leave = () => this.#save();
  /** Whether the server has sent its position on this connection. */
  #isIn = false;
  #connectAttempts = 0;
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  #saving;
  /** By the server's clock. @type {HostAway | undefined} */
  #hostAway;
  /** How far this device's clock is ahead of the server's. */
  #skew = 0;
  #isFollowing = false;
  /** @type {Progress | null | undefined} */
  #progress;
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  #awaiting;
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  #followRetry;
  #speakers = new Speakers(
    (speaking) => {
      const participantId = this.#options.participant.id;
      this.#connection.send({ type: "speaking", participantId, data: { speaking } }, false);
    },
    (participantId, speaking) => this.#emit("speaking", { participantId, speaking }),
  );
  #options;
  #storage;
  #outbox;
  #sender;
  #connection;
  #url;

  /**
   * @param {string | URL} url For example `wss://…/parties/collaborative_order/{room}`.
   * @param {RoomOptions} options
   */
  constructor(url, options) {
    this.#url = roomURL(url);
    this.#options = options;
    this.#storage = options.storage === undefined ? browserStorage() : options.storage;
    this.#outbox = new Outbox(this.name, options.participant.id, this.#storage);
    this.#recall();
    globalThis.addEventListener?.("pagehide", this.#leave);
    this.#connection = new Connection({
      door: () => {
        this.#connectAttempts += 1;
        const position = this.#known && !hasEnded(this.#known) ? this.#position : undefined;
        return connectionTarget(this.#url, options.token, position);
      },
      message: (message) => this.#hear(message),
      status: (status, refusal) => {
        if (status !== "online") this.#isIn = false;
        if (status !== "online") this.#speakers.lose(status === "closed" || status === "refused");
        this.#sender.disconnected(refusal);
        if (this.#isFollowing) this.#followAgain();
        this.#emit("status", { status, refusal });
      },
    }, options.WebSocket);
    this.#sender = new Sender(this.#outbox, this.#connection, {
      makeError: (code, message) => new RoomError(code, message),
      isOrder: () => true,
      dropped: (operation, error) => {
        this.#applied.delete(operation.opId);
        this.#predict({ isOwn: true });
        if (error) this.#emit("refused", { operation, error });
      },
    });
  }

  /** The room's id. */
  get name() {
    return decodeURIComponent(this.#url.pathname.split("/").at(-1) ?? "");
  }

  /** The order, including operations that are not confirmed yet; null if nobody has joined. */
  get order() {
    return this.#order ??= this.pending.filter(({ opId }) => !this.#applied.has(opId)).reduce(predicted, this.#known);
  }

  /** Whether `order` is known. Before that it is null in any case. */
  get isKnown() {
    return this.#position !== undefined;
  }

  /** @returns {Status} */
  get status() {
    return this.#connection.status;
  }

  /** Operations without an answer. */
  get pending() {
    return [...this.#outbox];
  }

  /** This client's participant; undefined before they have joined. */
  get me() {
    return this.order?.participants.find(({ id }) => id === this.#options.participant.id);
  }

  /** The ids of the participants who are speaking, this client's too. */
  get speakers() {
    return this.#speakers.all;
  }

  /** Since when the host has been away, by this device's clock; undefined if they are here, or that is not known. */
  get hostAway() {
    const away = this.#hostAway;
    if (!away || this.status !== "online" || !this.#known || hasEnded(this.#known)) return undefined;
    return { since: away.since + this.#skew, takeOverAt: away.takeOverAt + this.#skew };
  }

  /**
   * After `follow`: the order in the kitchen, its bill and its table's sitting. Undefined while that is awaited; null
   * while the connection cannot tell, so that the routes must be asked.
   */
  get progress() {
    return this.#progress;
  }

  /** Keeps `progress` up to date from now on, also after a reconnect. */
  follow() {
    if (this.#isFollowing) return;
    this.#isFollowing = true;
    this.#followAgain();
  }

  /**
   * @template {keyof RoomEvents} Type
   * @param {Type} type
   * @param {(event: RoomEvents[Type]) => void} listener
   * @returns {() => void} A function that removes the listener.
   */
  on(type, listener) {
    const listeners = this.#listeners.get(type) ?? new Set();
    this.#listeners.set(type, listeners.add(listener));
    return () => listeners.delete(listener);
  }

  /** Closes the room. Operations without an answer are rejected with `closed`, and kept for the next page that opens it. */
  close() {
    globalThis.removeEventListener?.("pagehide", this.#leave);
    this.#sender.close();
    clearTimeout(this.#followRetry);
    this.#save();
    this.#connection.close();
  }

  // Operations. Each is applied once, whatever happens to the connection. Its promise returns the position of the
  // change.

  /**
   * @param {{ tenantId?: string, circleId?: string, name?: string, phone?: string }} [data] The first participant must
   *   give tenant and circle.
   */
  join({ name, ...data } = {}) {
    if (name !== undefined) this.#options.participant.name = name;
    return this.do("join", { phone: this.#options.participant.phone, ...data });
  }

  /** @param {{ removeItems?: boolean }} [data] */
  leave(data = {}) {
    return this.do("leave", data);
  }

  /**
   * @param {{ dishName: string, dishType?: "veg" | "non-veg", quantity?: number, price?: number, size?: string,
   *   options?: (string | { group?: string, name: string })[], customization?: string, id?: string }} item
   */
  addItem(item) {
    return this.do("add_item", { quantity: 1, id: randomName(), ...item });
  }

  /** @param {string} itemId */
  removeItem(itemId) {
    return this.do("remove_item", { itemId });
  }

  /**
   * @param {string} itemId
   * @param {number} quantity 0 removes the item.
   */
  setQuantity(itemId, quantity) {
    return this.do("update_quantity", { itemId, quantity });
  }

  /**
   * Places the order. Refused with `order_changed` if the order has changes that this client has not seen.
   *
   * @param {{ orders?: "group" | "individual" }} [data]
   */
  finalize(data = {}) {
    return this.do("finalize", { ...data, seen: this.#position?.seq });
  }

  /** Allergies and diet, for the kitchen. An empty text removes them. @param {string} dietaryNote */
  setDietaryNote(dietaryNote) {
    return this.do("set_dietary_note", { dietaryNote });
  }

  /** Makes this participant the host. Refused with `host_present` before `hostAway.takeOverAt`. */
  takeOver() {
    return this.do("take_over");
  }

  /**
   * Sends any operation of the client protocol.
   *
   * @param {string} type
   * @param {object} [data]
   * @returns {Promise<number>}
   */
  do(type, data = {}) {
    const { id, name } = this.#options.participant;
    const done = this.#sender.add({ type, participantId: id, participantName: name, data });
    this.#predict({ isOwn: true });
    // If nobody waits for the promise, the event reports a refusal.
    done.catch(() => {});
    return done;
  }

  /**
   * Tells other clients whether the participant is speaking. It is repeated until `speak(false)`.
   *
   * @param {boolean} speaking
   */
  speak(speaking) {
    this.#speakers.speak(speaking);
  }

  // The connection

  /**
   * Sends operations without an answer, and joins again if the client has resumed or the room takes it for absent.
   */
  #arrive(isResumed = false) {
    this.#isIn = true;
    if (this.me && (isResumed || !this.me.isOnline && this.#known && !hasEnded(this.#known))) this.#joinAgain();
    this.#sender.start();
    // The server does not replay `menu_changed`.
    if (this.#connectAttempts > 1) this.#emit("menu", { isReconnect: true });
  }

  /** The server answers with its state. */
  #joinAgain() {
    this.#connection.send({ type: "join", participantId: this.#options.participant.id, data: {} });
  }

  /** Each connection must ask for itself. */
  #followAgain() {
    if (this.status === "closed" || this.status === "refused") return this.#takeProgress(null);
    if (this.#progress) this.#takeProgress(undefined);
    if (this.#progress === undefined) this.#awaiting ??= setTimeout(() => this.#takeProgress(null), progressPatience);
    this.#sendFollow();
  }

  /** With an `opId`, by which an older server's refusal is known. */
  #sendFollow() {
    this.#connection.send({ type: "follow", participantId: this.#options.participant.id, opId: "follow" }, false);
  }

  /** @param {Progress | null | undefined} progress */
  #takeProgress(progress) {
    clearTimeout(this.#awaiting);
    this.#awaiting = undefined;
    if (progress === this.#progress) return;
    this.#progress = progress;
    this.#emit("progress", { progress });
  }

  /** @param {ServerMessage} message */
  #hear(message) {
    const { type, data, seq, opId } = message;
    this.#sender.receive(message);
    if (!uncounted.has(type)) {
      if (this.#position && seq !== undefined && seq <= this.#position.seq) return;
      if (opId && this.#outbox.get(opId)) this.#applied.add(opId);
      this.#known = changed(this.#known, message, this.name);
      if (this.#position && seq !== undefined) this.#position.seq = seq;
      return this.#tell(message);
    }
    switch (type) {
      case "sync":
        this.#known = data;
        this.#position = { seq: seq ?? 0, history: message.history ?? "" };
        this.#skew = Date.now() - (message.timestamp ?? Date.now());
        this.#tell(message);
        if (!this.#isIn) this.#arrive();
        return;
      case "resumed":
        if (this.#position) this.#position.history = data.history;
        this.#hostAway = message.hostAway;
        return this.#arrive(true);
      case "presence":
        this.#known = changed(this.#known, message, this.name);
        return this.#tell(message);
      case "speaking":
        return this.#speakers.hear(message.participantId ?? "", data.speaking);
      case "menu_changed":
        return this.#emit("menu", {});
      case "progress":
        return this.#takeProgress(data);
      case "ack":
        return void this.#applied.delete(opId ?? "");
      case "error":
        return this.#hearError(data);
    }
  }

  /** @param {{ code: string, message: string, opId?: string, retryable: boolean }} data */
  #hearError(data) {
    if (data.opId === "follow" && !data.retryable) return this.#takeProgress(null);
    // The host may have read the order, of which nobody is told.
    if (data.code === "host_present") this.#joinAgain();
    if (!data.retryable) return;
    clearTimeout(this.#followRetry);
    this.#followRetry = setTimeout(() => this.#isFollowing && !this.#progress && this.#sendFollow(), 1000);
  }

  // What is shown

  /** @param {ServerMessage} message */
  #tell(message) {
    this.#hostAway = awayAfter(this.#hostAway, message, this.#known);
    this.#saving ??= setTimeout(() => this.#save(), 1000);
    this.#predict({ message, isOwn: message.participantId === this.#options.participant.id });
  }

  /** @param {Change} change */
  #predict(change) {
    this.#order = undefined;
    this.#emit("change", change);
  }

  /**
   * @template {keyof RoomEvents} Type
   * @param {Type} type
   * @param {RoomEvents[Type]} event
   */
  #emit(type, event) {
    for (const listener of [...this.#listeners.get(type) ?? []]) listener(event);
  }

  // Stored data for the next page

  get #key() {
    return `stonepot:order:${this.name}`;
  }

  /** Also read by `lastOrder` in app.js. */
  #save() {
    clearTimeout(this.#saving);
    this.#saving = undefined;
    if (!this.#known) return;
    try {
      this.#storage?.setItem(
        this.#key,
        JSON.stringify({ order: this.#known, position: this.#position, me: this.#options.participant.id }),
      );
    } catch {
      // The storage is full, so the next page waits for the server.
    }
  }

  #recall() {
    const text = this.#storage?.getItem(this.#key);
    if (!text) return;
    const { order, position } = JSON.parse(text);
    this.#known = {
      ...order,
      participants: order.participants.map((/** @type {object} */ one) => ({ ...one, isOnline: false })),
    };
    this.#position = position;
  }
}
