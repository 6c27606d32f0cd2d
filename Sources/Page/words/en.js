/** The page's texts in English. Another language is a file with the same names; missing ones stay English. */
export default {
  // The restaurant's page
  orderTogether: "Order together",
  backToOrder: "Back to your order",
  sampleMenu: "This is a sample menu.",
  /** @param {string} time @param {string} [day] Such as `tomorrow`, if it is not today. */
  closedUntil: (time, day) => `Closed now, opens ${day ? `${day} ` : ""}at ${time}`,
  openNow: "Open now",
  /** @param {string} times */
  openToday: (times) => `Open today ${times}`,
  allDay: "all day",
  closedToday: "Closed today",

  // The menu
  search: "Search the menu",
  all: "All",
  onlyVeg: "Veg only",
  nothingFound: "No dishes found.",
  soldOut: "Sold out",
  add: "Add",
  /** @param {string} dish */
  addDish: (dish) => `Add ${dish}`,
  /** @param {string} price */
  from: (price) => `from ${price}`,
  veg: "Vegetarian",
  nonVeg: "Non-vegetarian",
  egg: "Contains egg",
  vegan: "Vegan",
  spicy: "Spicy",
  fewer: "One less",
  more: "One more",

  // A dish
  size: "Size",
  note: "Add a cooking request",
  notePlaceholder: "Less spicy, no onions …",
  pickOne: "Select 1",
  /** @param {number} least @param {number} most */
  pick: (least, most) => least === 0 ? `Select up to ${most}` : `Select ${least}${least < most ? ` to ${most}` : ""}`,
  extras: "Add-ons",
  optional: "Optional",
  /** @param {string} price */
  addFor: (price) => `Add for ${price}`,
  close: "Close",

  // People
  yourName: "Your name",
  nameHint: "So everyone can see who added what.",
  go: "Continue",
  you: "You",
  choosing: "choosing",
  done: "done",
  away: "away",
  /** @param {number} count */
  people: (count) => count === 1 ? "1 person" : `${count} people`,

  // The cart
  cart: "Cart",
  /** @param {number} count */
  dishes: (count) => count === 1 ? "1 item" : `${count} items`,
  emptyCart: "Your cart is empty. Add something from the menu.",
  yourShare: "Your share",
  imDone: "I'm done",
  stillChoosing: "Add more",
  total: "Total",
  /** @param {string} dish */
  removed: (dish) => `Removed ${dish}`,
  undo: "Undo",
  viewCart: "View cart",
  itemTotal: "Item total",
  totalWithTaxes: "Total (incl. taxes)",
  nameForOrder: "The restaurant will see it with your order.",
  sendRound: "Send to kitchen",
  sendNow: "Send now",
  addMore: "Add more items",
  tax: "Taxes",
  delivery: "Delivery fee",
  tip: "Tip",
  discount: "Discount",
  rounding: "Round off",
  ofOthers: "Share of others' items",
  byOthers: "Paid by others",
  items: "Your items",
  part: "Your part of the items",
  amount: "Agreed amount",
  /** @param {string} name */
  paysFor: (name) => `For ${name}`,
  /** @param {string} name */
  paidBy: (name) => `${name} pays`,

  // Where and when
  orderType: "Order type",
  type_delivery: "Delivery",
  type_takeaway: "Takeaway",
  "type_dine-in": "Dine-in",
  enterPincode: "Enter your postal code",
  addAddress: "Add delivery address",
  addContact: "Add name and phone",
  /** @param {string} address */
  deliverTo: (address) => `Deliver to ${address}`,
  /** @param {string} address */
  pickUpAt: (address) => `Pick up at ${address}`,
  forPickup: "Pick up at the restaurant",
  addressIsSet: "Address added by the previous host",
  contactIsSet: "Contact added by the previous host",
  replacesContact: "What you enter here replaces the previous host's details.",
  contactBeforeDeadline: "Add your details, or the order can't be placed at the deadline.",
  /** @param {string} amount */
  feeOf: (amount) => `${amount} delivery fee`,
  freeDelivery: "Free delivery",
  /** @param {string} amount */
  minimumOf: (amount) => `${amount} minimum order`,
  feeDepends: "The delivery fee depends on the postal code",
  /** @param {string} pincode */
  notServed: (pincode) => `Sorry, we don't deliver to ${pincode}`,
  /** @param {string} amount @param {string} minimum */
  belowMinimum: (amount, minimum) => `Add ${amount} more to reach the ${minimum} minimum`,
  deliveryDetails: "Delivery details",
  contactDetails: "Contact details",
  contact_pincode: "Postal code",
  contact_street: "Street address",
  contact_apartment: "Flat or floor (optional)",
  contact_landmark: "Landmark (optional)",
  contact_city: "City (optional)",
  contact_state: "State (optional)",
  contact_name: "Name",
  contact_phone: "Phone number",
  contact_note: "Delivery instructions (optional)",
  detailsHint: "Only you and the restaurant see this. It is saved on this device for next time.",
  forgetDetails: "Remove saved details",
  saveDetails: "Save",
  saveAndGo: "Save and continue",
  asap: "As soon as possible",
  orSchedule: "Or schedule for later",
  orderLater: "Schedule for later",
  scheduled: "Scheduled order",
  /** @param {string} time */
  arrivesAround: (time) => `Arrives around ${time}`,
  /** @param {string} time */
  readyAround: (time) => `Ready around ${time}`,
  when_delivery: "Delivery time",
  when_takeaway: "Pickup time",
  "when_dine-in": "Serving time",
  day: "Day",
  time: "Time",
  chooseTime: "Choose a time",
  confirmTime: "Confirm",
  /** @param {string} time */
  fullAt: (time) => `${time} (full)`,
  /** @param {string} time */
  timeFull: (time) => `${time} is fully booked.`,
  kitchenFull: "The kitchen is fully booked right now.",
  /** @param {string} time */
  pausedUntil: (time) => `Not taking orders until ${time}.`,
  /** @param {string} time */
  opensAt: (time) => `Closed until ${time}.`,
  /** @param {string} time */
  nextTime: (time) => `Next available: ${time}`,
  noTimes: "No times are available.",
  /** @param {string} time */
  orderFor: (time) => `Order for ${time}`,

  // Splitting the bill
  split: "Split the bill",
  split_itemized: "By item",
  split_equal: "Equally",
  split_custom: "By amount",
  split_percentage: "By percentage",
  split_shares: "By shares",
  payForAll: "I'll pay for everyone",
  /** @param {string} names */
  paysNothing: (names) => `${names} would pay nothing`,
  splitStays: "The amounts don't add up, so the split has not changed.",
  treat: "I'll pay",
  /** @param {string} name */
  treatOne: (name) => `I'll pay for ${name}`,
  youPay: "You pay",
  /** @param {string} amount */
  missing: (amount) => amount ? `${amount} left to assign` : "Someone has to pay",
  /** @param {string} amount */
  tooMuch: (amount) => `${amount} too much`,

  // Others' changes
  /** @param {string} name @param {string} dish */
  added: (name, dish) => `${name} added ${dish}`,
  /** @param {string} name */
  joined: (name) => `${name} joined`,
  /** @param {string} name */
  isDone: (name) => `${name} is done choosing`,
  /** @param {string} name @param {string} dish */
  tookAway: (name, dish) => `${name} removed ${dish} from the cart`,

  // Inviting
  invite: "Invite",
  inviteTitle: "Invite people",
  inviteHint: "Anyone with the link can add items. No account or app needed.",
  copy: "Copy link",
  copied: "Copied",
  share: "Share",
  whatsApp: "WhatsApp",
  newLink: "Reset link",
  hostInvites: "Ask the host to send an invite",
  /** @param {string} restaurant */
  invitation: (restaurant) => `We are ordering from ${restaurant}. Pick what you like:`,
  remind: "Send a reminder",
  /** @param {string} restaurant */
  reminder: (restaurant) => `We are about to order from ${restaurant}. What would you like?`,
  /** @param {string} names */
  reminded: (names) => `Reminder sent to ${names}`,
  qr: "QR code of the link",

  // Notifications
  tellMe: "Yes",
  tellLater: "Get notified when the order is placed and ready?",
  tellWhenReady: "Notify me when it's ready",
  tellOfCircles: "Notify me when my group orders",
  youAreTold: "Notifications are on",
  tellMeWhen: "Notify me when …",
  notice_invited: "my group orders",
  notice_choose: "the others are waiting for me",
  notice_deadline: "10 minutes are left",
  notice_placed: "the order is placed, changed or cancelled",
  notice_due: "my payment is due",
  notice_ready: "the order is ready",
  notAllowed: "Notifications are blocked. Allow them in your browser's settings for this site.",
  noPushes: "Notifications are not available right now",

  // Connection
  comingBack: "Reconnecting …",
  offline: "You are offline",
  notReached: "You are offline, or the server cannot be reached.",
  noReply: "No reply from the server, so this may not have gone through. Please check and try again.",
  tryAgain: "Try again",
  refused: "You can't join this order",
  askForLink: "Ask for the invite link to join this order",

  // The host
  options: "Host options",
  deadline: "Order deadline",
  noDeadline: "No deadline",
  /** @param {number} minutes */
  inMinutes: (minutes) => `${minutes} min`,
  /** @param {string} time */
  until: (time) => `until ${time}`,
  orderThen: "Place the order automatically at the deadline",
  perPerson: "Spending limit per person",
  noLimit: "no limit",
  moreLimits: "More limits",
  maxTotal: "Spending limit for the order",
  maxParticipants: "Maximum people",
  maxItems: "Maximum items",
  noAmount: "Enter a valid number",
  closeCart: "Lock cart",
  isClosed: "Cart locked",
  openCart: "Unlock cart",
  onlyOwn: "People can only edit their own items",
  host: "Host",
  /** @param {string} name @param {string} time */
  hostAway: (name, time) => `Your host ${name} has been away since ${time}.`,
  /** @param {number} minutes */
  takeOverIn: (minutes) => `You can take over in ${minutes} min.`,
  takeOverNow: "Take over to place the order.",
  takeOver: "Take over as host",
  takeOverShort: "Take over",
  youAreHost: "You are the host now",
  /** @param {string} name */
  isHostNow: (name) => `${name} is the host now`,
  /** @param {string} name */
  tookOver: (name) => `${name} took over as host while you were away.`,
  stillIn: "You are still in the order.",
  gotIt: "Got it",
  handOver: "Make host",
  remove: "Remove",
  cancelOrder: "Cancel order",
  /** @param {number} count */
  sureToCancel: (count) =>
    count === 1 ? "The item in the cart will not be ordered." : `The ${count} items in the cart will not be ordered.`,
  place: "Checkout",
  placeTitle: "Review your order",
  /** @param {string} names */
  notChosen: (names) => `No items yet from ${names}`,
  /** @param {string} names */
  overLimit: (names) => `Over the spending limit: ${names}`,
  /** @param {string} names */
  notDone: (names) => `${names} may still be choosing`,
  /** @param {number} minutes */
  hurry: (minutes) => `${minutes} min left, and you haven't added anything yet`,
  hasChanged: "The cart has changed. Please review it.",
  keepWaiting: "Go back",
  orderNow: "Place order",
  placed: "Order placed!",
  progress: "Order status",
  status_pending: "Waiting for the restaurant",
  status_confirmed: "Order accepted",
  status_preparing: "Preparing your food",
  status_ready: "Your order is ready",
  status_delivered: "Enjoy your meal!",
  status_cancelled: "The restaurant cancelled this order",
  placedHint: "Sent to the restaurant.",
  cancelled: "This order was cancelled.",
  expired: "This order has expired.",
  newOrder: "Start a new order",
  print: "Print",
  invoice: {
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
  payAloneWithin: (time) => `You have ${time} to pay.`,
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
  payWithin: (time) => `Everyone then has ${time} to pay their share.`,
  /**
   * When the kitchen begins. The host's name is missing if the reader is the host.
   *
   * @type {Record<"finalized" | "paid" | "vouched", (host?: string) => string>}
   */
  kitchenRules: {
    finalized: () => "The kitchen starts right away.",
    paid: () => "The kitchen starts once everyone has paid.",
    vouched: (host) =>
      `The kitchen starts once everyone has paid, or ${host ? `${host} guarantees` : "you guarantee"} the rest.`,
  },
  elseYours: "After that, you pay any unpaid amount.",
  /** @param {string} time */
  elseYoursFor: (time) =>
    `After that, you pay any unpaid amount. If it is still unpaid ${time} later, the order is cancelled and all ` +
    "payments are refunded.",
  elseCancelled: "If anything is unpaid after that, the order is cancelled and all payments are refunded.",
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

  // A customer's own circles and orders
  mine: "My orders",
  /** @param {string} name */
  hello: (name) => `Hello, ${name}`,
  toTheMenu: "View menu",
  oldLink: "This link is no longer valid. Ask the restaurant for a new one.",
  welcomeBack: "Welcome back",
  /** @param {string} dishes */
  lastOrder: (dishes) => `Last order: ${dishes}`,
  /** @param {string} address */
  deliversTo: (address) => `Saved address: ${address}`,
  orderAgain: "Order again",
  trackOrder: "Track order",
  pastOrders: "Past orders",
  completed: "Completed",
  savePeople: "Save these people as a group",
  saveCircle: "Save",
  /** @param {string} name */
  circleSaved: (name) => `Saved as ${name}. Next time, order with them in one tap.`,
  /** @param {string} name */
  orderWith: (name) => `Order with ${name}`,
  /** @param {string} name */
  joinCircle: (name) => `Join ${name}`,
  orderingNow: "Ordering now",
  rename: "Rename",
  onThisDevice: "On this device",
  onlyHere: "This browser remembers your name, address and orders. Typing your number elsewhere does not show them.",
  forgetDevice: "Forget me on this device",
  forgetTitle: "Forget you on this device?",
  forgetMeans: "Your name, address, groups and orders are removed from this browser, also any open or unpaid order. " +
    "The restaurant keeps its own records.",
  forget: "Forget me",
  myCircles: "My groups",
  /** @param {string} names */
  with: (names) => `With ${names}`,
  /** @param {string} names */
  unanswered: (names) => `No answer yet from ${names}`,
  /** @param {string} digits */
  numberEnding: (digits) => `number …${digits}`,
  onlyYou: "Only you so far",
  joinOrder: "Join their order",
  accept: "I'm in",
  decline: "No, thanks",
  leave: "Leave",
  /** @param {string} circle */
  inviteTo: (circle) => `Invite to ${circle}`,
  phone: "Phone number",
  theirName: "Their name",
  newCircle: "New group",
  create: "Create",
  circleName: "Group name",
  circleExample: "Home, Friday lunch …",
  searchOrders: "Search your orders",
  noOrders: "No orders yet.",
  older: "Show older orders",
  mineAgain: "Order my items again",
  allAgain: "Order all again",
  /** @param {string} dishes */
  gone: (dishes) => `Not available right now: ${dishes}`,

  /** @param {string} part A size or an option. */
  partSoldOut: (part) => `Sold out: ${part}`,
  changeDish: "Change",
  /** @param {string} dishes */
  soldOutInCart: (dishes) => `Just sold out: ${dishes}. Please update your cart.`,
  /** @param {string} dishes */
  leftOut: (dishes) => `Sold out, so removed and not charged: ${dishes}`,
  noteHasExtra: "Your note asks for an add-on. Select add-ons above, and use the note for other requests.",
  noteSoldOut: "Your note asks for an add-on that is sold out.",

  // Refusals
  /** By the server's code, where its own message is for programmers. @type {Record<string, string>} */
  problems: {
    type_not_offered: "The restaurant does not offer this right now. Choose another order type.",
    outside_area: "Sorry, we don't deliver to this postal code.",
    time_unavailable: "That time is no longer available.",
    time_full: "That time is fully booked.",
    restaurant_closed: "The restaurant is closed right now.",
    orders_paused: "The restaurant is not taking orders right now.",
    contact_missing: "Add your contact details to place the order.",
    below_minimum: "Your cart is below the minimum order.",
    unauthorized: "Your session has expired. Open your link again.",
    forbidden: "You are not allowed to do this.",
    rate_limited: "Too many requests. Wait a moment and try again.",
    overloaded: "We're very busy right now. Try again in a moment.",
    store_unavailable: "The service is unavailable right now. Try again in a moment.",
    starting: "The server is starting. Try again in a moment.",
    internal_error: "Something went wrong on our side. Try again later.",
    too_large: "This is too large for the server.",
    version_mismatch: "Someone else has just changed this. Please review it.",
    invitation_not_found: "This link no longer works. Ask for a new one.",
    removed: "The host removed you from this order. Ask for a new link.",
    order_ended: "This order has ended.",
    too_many_orders: "Too many orders were started from here. Try again later, or ask the staff.",
    too_many_circles: "You have too many groups. Use an existing one, or try again tomorrow.",
    too_many_invitations: "Too many invites for now. Send your link to more people, or try again tomorrow.",
    menu_not_found: "This restaurant has no menu yet.",
    split_fixed: "Someone has already paid, so the split can't be changed.",
    sitting_ended: "This bill is closed. To order again, scan the table's QR code.",
    nothing_owed: "There is nothing left to pay.",
  },
  /** What people call the fields of requests. @type {Record<string, string>} */
  fieldNames: {
    dishName: "This dish",
    name: "The name",
    phone: "The phone number",
    email: "The email",
    reference: "The reference",
  },
  /** What to do about a field that was refused. @type {Record<string, string>} */
  fieldRules: {
    "contact.phone": "Enter a valid phone number.",
    "upi.address": "Enter a UPI ID such as name@bank, or paste the text of your QR code.",
    timeZone: "Choose a time zone from the list.",
    logo: "This picture cannot be used. Choose another one.",
    openingHours: "Opening hours need at least one day, and both times.",
  },
  /** @param {string} field @param {string} rule The server's, in English: `must have 10 digits`. */
  wrongField: (field, rule) => `${field} ${rule}`,
  refusedDish: "Something went wrong",
  refusals: {
    host_present: "The host was here a moment ago",
    invalid_price: "The price of this item has changed. Please add it again.",
    limit_exceeded: "That is over the limit for this order",
    order_locked: "The host has locked the cart",
    order_finalized: "The order has already been placed",
    order_cancelled: "The order was cancelled",
    order_expired: "The order has expired",
    dish_unavailable: "This item is sold out",
    not_your_item: "Only the person who added this item can change it",
  },
  takenOut: "The host removed you from this order",
  /** @param {string} dishes */
  tooLate: (dishes) => `Added too late, so not ordered: ${dishes}`,
};
