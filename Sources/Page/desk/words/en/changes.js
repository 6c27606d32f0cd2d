/** Changing, cancelling and taking orders. */
export default {
  reasonForGuests: "Reason (the guests see it)",
  commonReasons: "Common reasons",
  /** Other languages have these and the next in `commonReason` of the order page’s texts. */
  cancelReasons: [
    "The kitchen is too busy",
    "Items are sold out",
    "We are closing",
    "No rider is available",
    "The guest asked for it",
  ],
  changeReasons: ["Sold out", "The guest asked for it", "Our mistake"],
  tillChanges: "This order has a bill. Only the till or a manager can change or cancel it.",
  aGuest: "A guest",
  /** @param {string} name @param {string} amount */
  getsRefund: (name, amount) => `${name} gets ${amount} back.`,
  /** @param {string} name @param {string} amount */
  paysLess: (name, amount) => `${name} pays ${amount} less.`,
  /** @param {string} name @param {string} amount */
  paysMore: (name, amount) => `${name} pays ${amount} more.`,
  totalStays: "The total stays the same.",
  /** @param {string} amount */
  totalFalls: (amount) => `The total goes down by ${amount}.`,
  /** @param {string} amount */
  totalRises: (amount) => `The total goes up by ${amount}.`,
  /** @param {string} dish */
  changingDish: (dish) => `Change ${dish}`,
  whatChanges: "What changes",
  removeLine: "Remove",
  reduceLine: "Reduce",
  replaceLine: "Replace",
  oneMore: "One more",
  /** @param {string} dish */
  insteadOf: (dish) => `Instead of ${dish}`,
  /** @param {string} amount */
  chargeExtra: (amount) => `The guest agrees to pay ${amount} more`,
  lastLine: "This is the last item, so the order will be cancelled.",
  saveChange: "Update order",
  lineChanged: "Changed",
  /** @param {string} dishes @param {number} count */
  soldOutIn: (dishes, count) => `Sold out, but in ${count === 1 ? "1 open order" : `${count} open orders`}: ${dishes}`,
  showOrders: "Show orders",
  kitchenHasEnough: "We have enough",
  soldOutOrders: "Orders with sold-out items",
  changeIt: "Change",
  counterOrder: "New order",
  callerHint: "Type the number to find a customer. A walk-in needs none.",
  newCaller: "New customer. Add a name: they are saved with the order.",
  /** @param {string} name */
  knownCaller: (name) => `${name} is a customer already.`,
  repeatLast: "Repeat last order",
  addDishes: "Add items",
  dishesDone: "Done",
  addNote: "Add a note",
  /** @param {string} amount */
  dishesComeTo: (amount) => `Item total ${amount}, before taxes and charges`,
  sayCallersOrder: "Say or type the order",
  dictationWaits: "Something that was said or typed is not in the order yet. Add it, or remove it.",
  noDishYet: "Add at least one item.",
  counterType: "Order type",
  counterNote: "Note for the rider",
  /** @param {string} fee @param {string} [minimum] */
  areaTerms: (fee, minimum) => `Delivery fee ${fee}${minimum ? `, minimum order ${minimum}` : ""}`,
  areaUnknown: "The delivery fee depends on the postal code.",
  outsideAreas: "This is outside your delivery areas, so no area’s fee is charged.",
  orderClosed: "You closed the new order",
  reopenOrder: "Reopen",
  keepAddress: "Save as this customer’s address",
  counterTable: "Table",
  noTable: "No table",
  counterTime: "Time",
  rightNow: "As soon as possible",
  sendOrder: "Place order",
  /** @param {string} number */
  isInKitchen: (number) => `Order ${number} is placed`,
  /** @param {string} time */
  tellReady: (time) => `Ready at about ${time}`,
  /** @param {string} time */
  tellArrival: (time) => `Arrives at about ${time}`,
  onTablesBill: "It is on the table’s bill.",
};
