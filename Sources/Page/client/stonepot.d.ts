/** Types of stonepot.js, for TypeScript. */

export interface Participant {
  id: string;
  name: string;
  /** The last two digits. */
  phone?: string;
  role: "owner" | "member";
  isOnline: boolean;
  ready: boolean;
  joinedAt: number;
}

export interface Item {
  id: string;
  dishName: string;
  dishType: "veg" | "non-veg";
  quantity: number;
  /** Per piece, in major units. */
  price: number;
  itemTotal: number;
  /** Missing for the standard rates. */
  taxClass?: string;
  size?: string;
  options?: { group?: string; name: string }[];
  customization?: string;
  /** The menu's options that `customization` asks for, and that the price includes. */
  notedOptions?: string[];
  addedBy: string;
  addedByName: string;
  addedAt: number;
  /** Whether the server has not confirmed it yet. */
  isPending?: boolean;
}

export interface Charge {
  amount: number;
  allocation?: "proportional" | "equal";
}

export interface TaxRate {
  name: string;
  /** In percent. */
  rate: number;
}

export interface Tax extends Charge {
  /** In place of `rates` if the restaurant has tax classes, or taxes its delivery fee. */
  rules?: {
    rates: TaxRate[];
    classes: { name: string; rates: TaxRate[] }[];
    deliveryFee: "untaxed" | "standard" | "proportional";
    included: boolean;
  };
  /** The amount follows from them; missing if it was set. */
  rates?: TaxRate[];
}

export interface Charges {
  tax?: Tax;
  delivery?: Charge;
  tip?: Charge;
  discount?: Charge;
}

export interface SplitPart {
  participantId: string;
  amount?: number;
  percentage?: number;
  shares?: number;
}

/** What everybody in an order may know of where and when it is wanted. */
export interface Fulfilment {
  orderType: "dine-in" | "takeaway" | "delivery";
  /** Missing: as soon as possible. */
  wantedAt?: number;
  /** What the dishes must cost at least. */
  minimum: number;
  /** Whether the contact has all that this type needs. */
  isComplete: boolean;
}

/** The host has no connection, and has made no request since `since`. */
export interface HostAway {
  since: number;
  /** From when another participant may take over. */
  takeOverAt: number;
}

export interface Order {
  tenantId: string;
  circleId: string;
  /** The room. */
  sessionId: string;
  initiatedBy: string;
  ownerId: string;
  currency: string;
  /** In joining order. */
  participants: Participant[];
  items: Item[];
  /** Items that were sold out or gone when the deadline placed the order. */
  leftOut?: Item[];
  charges?: Charges;
  total: number;
  /** Missing until the host has chosen. The fee is `charges.delivery`. */
  fulfilment?: Fulfilment;
  splitType: "equal" | "itemized" | "custom" | "percentage" | "shares";
  splitDetails?: SplitPart[];
  /** Whether those have no share who are not the host, have no item, are not ready, and for whom nobody pays. */
  excludesOnlookers?: boolean;
  /** Who pays for whom; missing if everybody pays for themselves. */
  payers?: { participantId: string; payerId: string }[];
  /** Allergies and diets, by participant. */
  dietaryNotes?: Record<string, string>;
  /** Only in a finalized order. */
  shares?: { participantId: string; participantName: string; amount: number }[];
  status: "active" | "locked" | "finalized" | "cancelled" | "expired";
  deadline?: number;
  limits: {
    maxItems: number;
    maxParticipants: number;
    maxTotal?: number;
    maxPerPerson?: number;
    atDeadline?: "finalize";
  };
  editing: "everyone" | "own";
  createdAt: number;
  updatedAt: number;
  finalizedAt?: number;
  /** `token_without_tenant`: the restaurant will not get this order. */
  warning?: { code: string; message: string };
}

/** A message from the server, in dialect `delta`. */
export interface ServerMessage {
  type: string;
  participantId?: string;
  // deno-lint-ignore no-explicit-any
  data?: any;
  seq?: number;
  history?: string;
  hostAway?: HostAway;
  opId?: string;
  timestamp?: number;
}

/** `connecting`: for the first time; `offline`: will reconnect; `refused`, `closed`: will not. */
export type Status = "connecting" | "online" | "offline" | "refused" | "closed";

/** Why the server refuses this address and token. */
export interface Refusal {
  code: string;
  message: string;
  /** The WebSocket's close code, if `code` is `closed`. */
  closeCode?: number;
}

/** An operation without an answer. */
export interface Operation {
  type: string;
  participantId: string;
  participantName?: string;
  opId: string;
  /** The room's position before it could be applied; missing until it is sent. */
  after?: number;
  // deno-lint-ignore no-explicit-any
  data: any;
}

export interface RoomOptions {
  /** This client's participant. With a token, `id` must be the token's `sub`. */
  participant: { id: string; name?: string; phone?: string };
  /** A room token, or a function that returns one for each connection. */
  token?: string | (() => string | undefined | Promise<string | undefined>);
  /** Stores data across reloads. By default the browser's `localStorage`; elsewhere nothing is stored. */
  storage?: Storage | null;
  /** For platforms without their own. */
  WebSocket?: typeof WebSocket;
}

export interface Change {
  /** The server's message; missing for a change of this client's that is not confirmed yet. */
  message?: ServerMessage;
  /** Whether this client made the change. */
  isOwn: boolean;
}

/** What the routes below `/v1/rooms/{room}` answer to this participant. */
export interface Progress {
  /** As `GET /orders`. */
  // deno-lint-ignore no-explicit-any
  outcome: any;
  /** As `GET /bill`; missing if there is none. */
  // deno-lint-ignore no-explicit-any
  bill?: any;
  /** As `GET /sitting`; missing if there is none. */
  // deno-lint-ignore no-explicit-any
  sitting?: any;
}

export interface RoomEvents {
  /** `order` has changed. */
  change: Change;
  status: { status: Status; refusal?: Refusal };
  /** An operation was refused and its effect has been removed. */
  refused: { operation: Operation; error: RoomError };
  /** Somebody has begun to speak, is still speaking, or has stopped. */
  speaking: { participantId: string; speaking: boolean };
  /** The restaurant's menu has changed. With `isReconnect`, it may have changed while the client was offline. */
  menu: { isReconnect?: true };
  /** `progress` has changed. */
  progress: { progress: Progress | null | undefined };
}

/** The error for a refused operation. */
export class RoomError extends Error {
  constructor(code: string, message: string);
  /** See the client protocol. It is `closed` after `close()`. */
  code: string;
  /** Whether the operation may have been applied, or may still be. Otherwise it never is. */
  isOutcomeUnknown: boolean;
}

/** One order that several people fill together. Operations return the position of their change or throw a `RoomError`. */
export class Room {
  /** @param url For example `wss://…/parties/collaborative_order/{room}`. */
  constructor(url: string | URL, options: RoomOptions);
  readonly name: string;
  /** The order, including operations that are not confirmed yet; null if nobody has joined. */
  readonly order: Order | null;
  /** Whether `order` is known. Before that it is null in any case. */
  readonly isKnown: boolean;
  readonly status: Status;
  readonly pending: Operation[];
  readonly me: Participant | undefined;
  /** The ids of the participants who are speaking, this client's too. */
  readonly speakers: string[];
  /** By this device's clock; undefined if the host is here, or that is not known. */
  readonly hostAway: HostAway | undefined;
  /**
   * After `follow`: the order in the kitchen, its bill and its table's sitting. Undefined while that is awaited; null
   * while the connection cannot tell, so that the routes must be asked.
   */
  readonly progress: Progress | null | undefined;
  /** Keeps `progress` up to date from now on, also after a reconnect. */
  follow(): void;
  /** @returns A function that removes the listener. */
  on<Type extends keyof RoomEvents>(type: Type, listener: (event: RoomEvents[Type]) => void): () => void;
  close(): void;

  /** The first participant must give tenant and circle. */
  join(data?: { tenantId?: string; circleId?: string; name?: string; phone?: string }): Promise<number>;
  leave(data?: { removeItems?: boolean }): Promise<number>;
  addItem(item: {
    dishName: string;
    dishType?: "veg" | "non-veg";
    quantity?: number;
    price?: number;
    size?: string;
    options?: (string | { group?: string; name: string })[];
    customization?: string;
    id?: string;
  }): Promise<number>;
  removeItem(itemId: string): Promise<number>;
  /** 0 removes the item. */
  setQuantity(itemId: string, quantity: number): Promise<number>;
  /** Refused with `order_changed` if the order has changes that this client has not seen. */
  finalize(data?: { orders?: "group" | "individual" }): Promise<number>;
  /** Makes this participant the host. Refused with `host_present` before `hostAway.takeOverAt`. */
  takeOver(): Promise<number>;
  /** Allergies and diet, for the kitchen. An empty text removes them. */
  setDietaryNote(dietaryNote: string): Promise<number>;
  /** Sends any operation of the client protocol. */
  do(type: string, data?: object): Promise<number>;
  /** Tells other clients whether the participant is speaking. It is repeated until `speak(false)`. */
  speak(speaking: boolean): void;
}

/** A bill, in whole minor units. */
export interface Bill {
  items: number;
  tax: number;
  delivery: number;
  tip: number;
  /** The applied discount, at most the price of the items. */
  discount: number;
  total: number;
}

/** What one rate adds to the tax, in whole minor units. */
export interface TaxPart extends TaxRate {
  amount: number;
}

export interface ShareLine {
  /**
   * `items`: their own dishes; `part`: their part of all dishes; `amount`: an agreed amount; `paysFor`: another
   * participant's share; `paidBy`: paid by another participant.
   */
  kind: "items" | "part" | "amount" | "tax" | "delivery" | "tip" | "discount" | "paysFor" | "paidBy";
  /** Negative for a discount, and for what another participant pays. */
  amount: number;
  /** The other participant. */
  with?: string;
}

/** A share, in whole minor units. */
export interface Share {
  participantId: string;
  amount: number;
  /** They add up to the share. */
  lines: ShareLine[];
}

export function bill(order: Order): Bill;
/** Each participant's present share, in joining order. */
export function shares(order: Order | null): Share[];
/** Divides the tax, or a participant's part of it in whole minor units, by its rates; empty if it has none. */
export function taxParts(order: Order, amount?: number): TaxPart[];
/** What custom amounts lack to the total, in whole minor units. */
export function missing(order: Order): number;
export function hasEnded(order: Order): boolean;
/** The number of decimals of a currency. */
export function minorDigits(currency: string): number;
export function toMinor(amount: number, currency: string): number;
export function toMajor(units: number, currency: string): number;
/** A random unique id. */
export function randomName(): string;
