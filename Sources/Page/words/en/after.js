/** English texts of a placed order, of paying, and of coming back. */
export default {
  // The invoice
  invoice: {
    proForma: "Bill (not an invoice)",
    invoiceCumBill: "Invoice-cum-bill of supply",
    billOfSupply: "Bill of supply",
    buyer: "Buyer",
    exempt: "Not taxed",
    plain: "Invoice",
    taxInvoice: "Tax invoice",
    creditNote: "Credit note",
    taxNumber: "Tax number",
    number: "No.",
    date: "Date",
    against: "Against",
    order: "Order",
    wantedAt: "Time",
    to: "To",
    /** @param {string} table */
    table: (table) => `Table ${table}`,
    "dine-in": "Dine-in",
    takeaway: "Takeaway",
    delivery: "Delivery",
    /** @param {string} price */
    each: (price) => `${price} each`,
    items: "Item total",
    adjustment: "Adjustment",
    refund: "Refund",
    lessIncluded: "Less taxes included",
    taxableValue: "Taxable value",
    deliveryFee: "Delivery fee",
    credited: "Total credited",
    balance: "Net total",
    none: "Your invoice will be here once the order is paid or served.",
    save: "Print or save as PDF",
  },

  // The receipt
  /** @param {number[]} numbers */
  orderNumber: (numbers) => `Order${numbers.length > 1 ? "s" : ""} #${numbers.join(", #")}`,
  servedAs: { "dine-in": "Dine-in", takeaway: "Takeaway", delivery: "Delivery" },
  /** @param {string} table */
  atTable: (table) => `Table ${table}`,
  /** @param {string} time */
  scheduledFor: (time) => `Scheduled for ${time}`,
  steps: { pending: "Placed", confirmed: "Accepted", preparing: "Preparing", cancelled: "Cancelled" },
  lastSteps: {
    "dine-in": { ready: "Ready", delivered: "Served" },
    takeaway: { ready: "Ready for pickup", delivered: "Picked up" },
    delivery: { ready: "Ready for delivery", delivered: "Delivered" },
  },
  /** @type {Record<string, string>} */
  readyAs: { takeaway: "Your order is ready for pickup", delivery: "Your order is ready and will be with you soon" },
  /** @type {Record<string, (time: string) => string>} */
  expected: {
    "dine-in": (time) => `Expected by ${time}`,
    takeaway: (time) => `Ready for pickup by ${time}`,
    delivery: (time) => `Arriving by ${time}`,
  },
  /** @param {string} time */
  runsLate: (time) => `Running late. It was expected by ${time}.`,
  /** @param {string} line */
  lineRemoved: (line) => `${line} was removed`,
  /** @param {string} before @param {string} after */
  lineReplaced: (before, after) => `${before} was replaced with ${after}`,
  /** @param {string} dish @param {number} before @param {number} after */
  quantityChanged: (dish, before, after) => `${dish}: ${after} instead of ${before}`,
  /** @param {number} [number] */
  orderCancelled: (number) => `${number ? `Order #${number}` : "An order"} was cancelled`,
  /** @param {string} reason */
  because: (reason) => `Reason: ${reason}`,
  /** The desk stores its common reasons in English. Other texts stay as they are. @param {string} reason */
  commonReason: (reason) => reason,
  restoreCart: "Restore cart",
  restoreAll: "Restore everyone's items",
  restoreTogether: "Each of you gets your own items back with one tap, in one shared cart.",
  viewInvoice: "View invoice",
  withTaxes: "incl. taxes",
  yourBill: "Your bill",
  /** @param {string} amount */
  due: (amount) => `${amount} due`,
  cookedOncePaid: "The kitchen starts once you have paid.",
  /** @param {string} time */
  payAloneWithin: (time) => `The kitchen starts once you pay, for which you have ${time}.`,
  way_door: "Pay on delivery",
  wayHint_door: "When your order arrives",
  payAtDoor: "Pay when your order arrives.",
  payAtCounter: "Pay at the counter.",

  // All rounds at a table
  /** @param {string} table */
  tableBill: (table) => `Bill for table ${table}`,
  /** @param {number} number */
  round: (number) => `Round ${number}`,
  /** @param {number} rounds @param {string} items */
  soFar: (rounds, items) => `${rounds} round${rounds === 1 ? "" : "s"} · ${items}`,
  /** @param {string} name @param {number} round */
  roundBegun: (name, round) => `${name} has started round ${round}`,
  joinRound: "Join",
  orderMore: "Order more",
  orderByVoice: "Order by voice",
  billPlease: "Bill, please",
  billRequested: "The staff know you'd like the bill.",
  shares: "Shares",
  byStaff: "Ordered with staff",
  payMyShare: "Pay my share",
  payNow: "Pay now",
  payWhenReady: "Pay whenever you're ready.",
  splitUntilPaid: "You can change the split until someone pays.",
  allPaid: "All paid. Thank you for coming!",
  sittingEnded: "This bill is closed.",
  scanAgain: "To order again, scan the table's QR code.",
  tableClosed: "This table isn't open yet. Please ask the staff to open it.",
  tellOfRounds: "Notify me about this table",
  notice_round: "someone starts a new round, or is waiting for me",

  // Paying one's share. First what the host reads before placing the order.
  /** @param {string} time Such as `15 minutes`. */
  payWithin: (time) => `Everyone has ${time} to pay their share; after that, you pay the rest.`,
  /**
   * When the kitchen begins. The host's name is missing if the reader is the host.
   *
   * @type {Record<"finalized" | "paid" | "vouched", (host?: string) => string>}
   */
  kitchenRules: {
    finalized: () => "The kitchen doesn't wait for payment.",
    paid: () => "The kitchen starts once everyone has paid.",
    vouched: (host) =>
      `The kitchen starts once everyone has paid, or ${host ? `${host} guarantees` : "you guarantee"} the rest.`,
  },
  /** One of these two, and one of the next two, make a sentence. */
  startsIfPaid: "The kitchen starts once everyone has paid",
  startsIfVouched: "The kitchen starts once everyone has paid, or you guarantee the rest",
  /** @param {string} time */
  payOrHostPays: (time) => `after ${time}, you pay the rest or the order is cancelled.`,
  /** @param {string} time */
  payOrCancel: (time) => `after ${time}, an unpaid order is cancelled and refunded.`,
  payDirectly: "You pay the restaurant directly.",
  payAtEnd: "You pay at the end, for all rounds.",
  payHere: "You pay after the order is placed.",
  nearlyPlaced: "Almost done",
  nowPayAlone: "Almost done. You can pay now.",
  nowPay: "Almost done. Now everyone pays their share.",
  /** @param {string} amount */
  pay: (amount) => `Pay ${amount}`,
  payOtherwise: "Pay another way",
  notPaidYet: "I have not paid yet",
  /** @param {string} amount */
  payHow: (amount) => `How do you want to pay ${amount}?`,
  way_till: "At the counter",
  wayHint_till: "Pay at the restaurant",
  way_upi: "UPI",
  wayHint_upi: "With any UPI app",
  way_stripe: "Card",
  wayHint_stripe: "Via Stripe",
  way_razorpay: "UPI, card or net banking",
  wayHint_razorpay: "Via Razorpay",
  payElsewhere: "Pay in a new tab",
  /** @param {string} amount */
  payByUPI: (amount) => `Pay ${amount} by UPI`,
  openUPI: "Open your UPI app",
  scanUPI: "Scan this code with your phone's UPI app.",
  upiCode: "QR code of the payment",
  otherPhone: "Pay with another phone",
  /** @param {string} amount @param {string} name */
  sendTo: (amount, name) => `Send ${amount} to ${name}:`,
  copyAddress: "Copy UPI ID",
  pasteAddress: "In your UPI app, choose to pay a UPI ID. Paste it there, and enter the amount.",
  ifAppRefuses: "If that doesn't work in your app, pay to this UPI ID instead.",
  reference: "Paid? Enter the UPI reference number",
  referenceHint: "12 digits. Your app shows them with the payment, as UTR, UPI reference or UPI transaction ID.",
  havePaid: "I have paid",
  goOnWithUPI: "Continue with UPI",
  enterReference: "Enter UPI reference number",
  /** @param {string} names */
  withShareOf: (names) => `Includes the share of ${names}`,
  /**
   * How it stands with a share. The name is that of whoever pays it.
   *
   * @type {Record<"free" | "covered" | "paid" | "owes" | "till" | "upi" | "awaited" | "unfinished" | "claimed" | "notFound"
   *   | "failed" | "cancelled", (name: string, time?: string) => string>}
   */
  shareIs: {
    free: () => "You have nothing to pay.",
    covered: (payer) => `${payer} pays for you.`,
    paid: () => "You have paid. Thank you!",
    owes: (_, time) => time ? `Please pay by ${time}.` : "Please pay now.",
    till: (name) => `Pay at the counter. Just give your name: ${name}.`,
    upi: () => "Paid by UPI? The restaurant still needs the UPI reference number.",
    awaited: () => "Waiting for your payment …",
    unfinished: () => "We haven't received your payment. If you didn't finish it, you can continue.",
    claimed: () => "The restaurant is checking your payment. You're all set.",
    notFound: () => "The restaurant couldn't find your payment. If you have paid, enter the reference again.",
    failed: () => "Payment failed. You have not been charged.",
    cancelled: () => "",
  },
  /** @param {string} amount */
  refund_open: (amount) => `Your refund of ${amount} is on its way.`,
  /** @param {string} amount */
  refund_byHand: (amount) => `The restaurant will refund you ${amount}.`,
  /** @param {string} amount */
  refund_done: (amount) => `You were refunded ${amount}.`,
  /** @param {string} amount */
  refund_sent: (amount) => `${amount} has been refunded. It can take 5 to 10 working days to reach your account.`,
  /** @param {string} amount */
  paidLate: (amount) => `Already paid ${amount} by UPI? Enter the UPI reference number so the restaurant can find it.`,
  /** In the line of a participant. @param {string} amount */
  getsBack: (amount) => `${amount} to be refunded`,
  /** @param {string} amount */
  gotBack: (amount) => `${amount} refunded`,
  allGetBack: "All payments will be refunded.",
  nothingPaid: "No payments were made.",
  cancelledPart: "Cancelled",
  hasPaid: "paid",
  /** @param {string} amount */
  beingChecked: (amount) => `${amount} is being checked`,
  hasNotPaid: "not paid yet",
  stillToPay: "Amount due",
  /** @param {string} restaurant */
  payReminder: (restaurant) => `Our order from ${restaurant} is waiting for your share. Pay it here:`,
  /** @param {string} time @param {string} host */
  hostsAt: (time, host) => `After ${time}, ${host} pays any unpaid amount.`,
  /** @param {string} time */
  yoursAt: (time) => `After ${time}, you pay any unpaid amount.`,
  /** @param {string} time */
  cancelledAt: (time) => `If anything is unpaid after ${time}, the order is cancelled and all payments are refunded.`,
  coverAll: "Pay the rest",
  /** @param {string} names */
  coverTitle: (names) => `Pay for ${names}?`,
  /** @param {string} amount */
  coverMeans: (amount) => `${amount} is added to your share, and they have nothing to pay.`,
  cover: "Add it to my share",
  vouch: "Start cooking now",
  iVouch: "I guarantee it",
  vouchTitle: "Guarantee the rest?",
  /** @param {string} names @param {string} amount */
  vouchMeans: (names, amount) => `The kitchen starts now. ${names} can still pay the remaining ${amount}.`,
  cancelMeans: "Nothing is cooked, and all payments are refunded.",
  notNow: "Not now",

  // Ordering again
  /** @param {string} dishes */
  lastOrder: (dishes) => `Last order: ${dishes}`,
  /** @param {string} name */
  orderingWith: (name) => `Ordering with ${name}`,
  sameAgain: "The same again",
  /** @param {string} part A size or an option. */
  partSoldOut: (part) => `Sold out: ${part}`,
  changeDish: "Change",
  /** @param {string} dishes */
  soldOutInCart: (dishes) => `Just sold out: ${dishes}. Please update your cart.`,
  /** @param {string} dishes */
  leftOut: (dishes) => `Sold out, so removed and not charged: ${dishes}`,
  isItAllergy: "Is this an allergy?",
  isItAllergyHint: "The kitchen then sees it as a warning on all your dishes.",
  yesAllergy: "Yes, an allergy",
  noAllergy: "No, only this dish",
  noteHasExtra: "Your note asks for an add-on. Select add-ons above, and use the note for other requests.",
  noteSoldOut: "Your note asks for an add-on that is sold out.",
  payNowOrAtDoor: "Pay here, or when your order arrives.",
  noTip: "No tip",
  discountGiven: "The restaurant has given a discount",
  wholeTable: "Whole table",
  /** @param {string} dish */
  onTheHouse: (dish) => `${dish} is on the house`,
};
