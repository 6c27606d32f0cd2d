/** The board and its cards. */
export default {
  search: "Number, table, name or dish",
  status_pending: "New",
  status_confirmed: "Accepted",
  status_preparing: "Cooking",
  status_ready: "Ready",
  status_delivered: "Served",
  status_cancelled: "Cancelled",
  next_pending: "Accept",
  next_confirmed: "Cook",
  next_preparing: "Ready",
  next_ready: "Served",
  back: "Move back",
  /** @param {string} number @param {string} status */
  moved: (number, status) => `${number} · ${status}`,
  undo: "Undo",
  /** @param {string} number */
  changedElsewhere: (number) => `Somebody else has just changed ${number}. Please check it.`,
  empty: "Nothing here",
  firstOrder: {
    title: "Get your first order",
    howTo: "Be your own guest: add a dish, invite a friend if you like, and place the order. It appears here at once.",
    noWayIn: "Guests cannot start an order yet. Add a code under Tables, or let everybody order under Settings.",
    openPage: "Order as a guest",
    /** @param {string} table */
    openTable: (table) => `Sit down at ${table}`,
    ownDishes: "Under Menu you can import your own dishes from a file, or type them in.",
  },
  /** @param {string} table */
  atTable: (table) => `Table ${table}`,
  "type_dine-in": "Dine-in",
  type_takeaway: "Takeaway",
  type_delivery: "Delivery",
  /** @param {number} minutes */
  waiting: (minutes) =>
    minutes < 60 ? `${minutes} min` : `${Math.floor(minutes / 60)} h ${String(minutes % 60).padStart(2, "0")}`,
  more: "More",
  pile_open: "Open",
  pile_later: "Later",
  pile_ended: "History",
  stillToMake: "Still to make",
  /** @param {number} count */
  moreOrders: (count) => `${count} more`,
  /** @param {number} round */
  roundNumber: (round) => `Round ${round}`,
  /** @param {string} time */
  wantedFor: (time) => `For ${time}`,
  /** @param {string} time */
  startAt: (time) => `Start ${time}`,
  startNow: "Start now",
  /** @param {string} time */
  lateBy: (time) => `${time} late`,
  expected: "Expected",
  /** @param {number} minutes */
  moreMinutes: (minutes) => `${minutes < 0 ? "−" : "+"}${Math.abs(minutes)} min`,
  /** @param {string} number @param {string} time */
  guestsExpect: (number, time) => `${number} · Guests now see ${time}`,
  allergy: "Allergy/diet",
  orderChanged: "Changed",
  lineRemoved: "Removed",
  gotIt: "Got it",
  recall: "Recall",
  noteOfContact: "Note",
  pauseOrders: "Pause orders",
  resumeOrders: "Resume",
  /** @param {string} time */
  onlinePaused: (time) => `Paused until ${time}`,
  cancelOrder: "Cancel this order",
  tillCancels: "This order has a bill. Only the till or a manager can cancel it.",
  lostOrders: "The server has lost some orders, or their last steps",
  lostHint: "Check each with the kitchen and the guests, and check its payment. New orders may get the same numbers.",
  /** @param {string} time @param {string} status */
  lostWas: (time, status) => `Ordered at ${time}, last shown as “${status}”.`,
  lostIsGone: "It is gone: take it again if it is still wanted.",
  /** @param {string} number @param {string} status */
  lostIsBack: (number, status) => `It is back as ${number}, “${status}”: do not cook it twice.`,
  lostChecked: "I have checked them",
  phone: "Phone",
  address: "Address",
};
