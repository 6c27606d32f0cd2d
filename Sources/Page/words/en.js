/** The page's texts in English. Another language is a file with the same names; missing ones stay English. */
export default {
  // The restaurant's page
  orderTogether: "Order together",
  backToOrder: "Back to your order",
  startHint: "One cart for all of you. Share the link, and everybody picks for themselves.",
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
  nothingFound: "Nothing on the menu matches.",
  soldOut: "Sold out",
  add: "Add",
  /** @param {string} dish */
  addDish: (dish) => `Add ${dish}`,
  /** @param {string} price */
  from: (price) => `from ${price}`,
  veg: "Vegetarian",
  nonVeg: "Not vegetarian",
  egg: "With egg",
  vegan: "Vegan",
  spicy: "Spicy",
  fewer: "One less",
  more: "One more",

  // A dish
  size: "Size",
  note: "Anything to say to the kitchen?",
  notePlaceholder: "Less spicy, no onions …",
  pickOne: "Pick one",
  /** @param {number} least @param {number} most */
  pick: (least, most) => least === 0 ? `Up to ${most}` : least === most ? `Pick ${most}` : `Pick ${least} to ${most}`,
  extras: "Extras",
  optional: "If you like",
  /** @param {string} price */
  addFor: (price) => `Add for ${price}`,
  close: "Close",

  // People
  yourName: "What shall we call you?",
  nameHint: "So that the others know whose dish it is.",
  go: "Go on",
  you: "You",
  choosing: "choosing",
  done: "done",
  away: "away",
  /** @param {number} count */
  people: (count) => count === 1 ? "1 person" : `${count} people`,

  // The cart
  cart: "Cart",
  /** @param {number} count */
  dishes: (count) => count === 1 ? "1 dish" : `${count} dishes`,
  emptyCart: "Nothing here yet. Whoever adds a dish first gets to brag.",
  yourShare: "Your share",
  imDone: "I'm done",
  stillChoosing: "Wait, one more",
  total: "Total",
  /** @param {string} dish */
  removed: (dish) => `${dish} is off the cart`,
  undo: "Undo",
  tax: "Taxes",
  delivery: "Delivery",
  tip: "Tip",
  discount: "Discount",
  rounding: "Rounding",
  ofOthers: "Share of others' dishes",
  byOthers: "Paid by others",
  items: "Your dishes",
  part: "Your part of the dishes",
  amount: "As agreed",
  /** @param {string} name */
  paysFor: (name) => `For ${name}`,
  /** @param {string} name */
  paidBy: (name) => `${name} pays`,

  // Who pays what
  split: "Who pays what",
  split_itemized: "Everybody their own",
  split_equal: "The same for all",
  split_custom: "Amounts",
  split_percentage: "Percent",
  split_shares: "Parts",
  payForAll: "I pay for everybody",
  /** @param {string} names */
  paysNothing: (names) => `${names} would pay nothing`,
  splitStays: "The numbers do not add up. Nothing has changed.",
  treat: "I'll pay",
  /** @param {string} name */
  treatOne: (name) => `I'll pay for ${name}`,
  youPay: "You pay",
  /** @param {string} amount */
  missing: (amount) => amount ? `${amount} is missing` : "Somebody has to pay",
  /** @param {string} amount */
  tooMuch: (amount) => `${amount} too much`,

  // Others' changes
  /** @param {string} name @param {string} dish */
  added: (name, dish) => `${name} added ${dish}`,
  /** @param {string} name */
  joined: (name) => `${name} is here`,
  /** @param {string} name */
  isDone: (name) => `${name} is done choosing`,
  /** @param {string} name @param {string} dish */
  tookAway: (name, dish) => `${name} has taken ${dish} out of the cart`,

  // Inviting
  invite: "Invite",
  inviteTitle: "Get everybody in",
  inviteHint: "Whoever has the link can add dishes. No account, no app.",
  copy: "Copy the link",
  copied: "Copied",
  share: "Share",
  whatsApp: "WhatsApp",
  newLink: "Stop this link, make another",
  hostInvites: "Ask the host to invite them",
  /** @param {string} restaurant */
  invitation: (restaurant) => `We are ordering from ${restaurant}. Pick what you like:`,
  remind: "Remind them",
  /** @param {string} restaurant */
  reminder: (restaurant) => `We are about to order from ${restaurant}. What would you like?`,
  /** @param {string} names */
  reminded: (names) => `We have asked ${names}`,
  qr: "QR code of the link",

  // Notifications
  tellMe: "Yes",
  tellLater: "Shall we tell you when it is ordered and ready?",
  tellWhenReady: "Tell me when it is ready",
  tellOfCircles: "Tell me when my group orders",
  youAreTold: "We will tell you",
  tellMeWhen: "Tell me when …",
  notice_invited: "my group orders",
  notice_choose: "the others are waiting for me",
  notice_deadline: "ten minutes are left",
  notice_placed: "the order is placed",
  notice_due: "my share is due",
  notice_ready: "it is ready",
  notAllowed: "Your browser blocks this. Allow notifications in its settings for this site.",
  noPushes: "Your browser cannot do this right now",

  // Connection
  comingBack: "Coming back …",
  offline: "You are offline",
  notReached: "You are offline, or the server cannot be reached.",
  noReply: "The server has not answered, so this may not have arrived. Check it, and try again.",
  tryAgain: "Try again",
  refused: "You cannot get in here",
  askForLink: "To come in, ask for the invitation link",

  // The host
  options: "For the host",
  deadline: "Until when?",
  noDeadline: "No end",
  /** @param {number} minutes */
  inMinutes: (minutes) => `${minutes} min`,
  /** @param {string} time */
  until: (time) => `until ${time}`,
  orderThen: "Place the order by itself then",
  perPerson: "Each may choose for up to",
  noLimit: "no limit",
  moreLimits: "More limits",
  maxTotal: "All together up to",
  maxParticipants: "People, at most",
  maxItems: "Lines in the cart, at most",
  noAmount: "That is no amount",
  closeCart: "Close the cart",
  isClosed: "Cart closed",
  openCart: "Open the cart again",
  onlyOwn: "Everybody changes only their own dishes",
  host: "Host",
  /** @param {string} name @param {string} time */
  hostAway: (name, time) => `Your host ${name} has been away since ${time}.`,
  /** @param {number} minutes */
  takeOverIn: (minutes) => `You can take over in ${minutes} min.`,
  takeOverNow: "Take over to place the order.",
  takeOver: "Take over as host",
  youAreHost: "You are the host now",
  /** @param {string} name */
  isHostNow: (name) => `${name} is the host now`,
  /** @param {string} name */
  tookOver: (name) => `${name} took over as host while you were away.`,
  stillIn: "You are still in the order.",
  gotIt: "Got it",
  handOver: "Make host",
  remove: "Remove",
  cancelOrder: "Cancel this order",
  /** @param {number} count */
  sureToCancel: (count) =>
    count === 1 ? "The dish in the cart will not be ordered." : `The ${count} dishes in the cart will not be ordered.`,
  place: "Place the order",
  placeTitle: "Ready to order?",
  /** @param {string} names */
  notChosen: (names) => `${names} has nothing yet`,
  /** @param {string} names */
  overLimit: (names) => `${names} chose for more than you allow`,
  /** @param {string} names */
  notDone: (names) => `${names} may still be choosing`,
  /** @param {number} minutes */
  hurry: (minutes) => `${minutes} min left, and you have not picked anything yet`,
  hasChanged: "The cart has changed. Look at it once more.",
  keepWaiting: "Wait for them",
  orderNow: "Order now",
  placed: "Ordered!",
  progress: "How far it is",
  status_pending: "The restaurant looks at it",
  status_confirmed: "The restaurant has said yes",
  status_preparing: "It is being cooked",
  status_ready: "It is ready",
  status_delivered: "It is there. Enjoy!",
  status_cancelled: "The restaurant could not take it",
  placedHint: "The kitchen has it.",
  cancelled: "This order was cancelled.",
  expired: "This order has run out of time.",
  newOrder: "Start another one",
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

  // Paying one's share. First what the host reads before placing the order.
  /** @param {string} time Such as `15 minutes`. */
  payWithin: (time) => `Everybody then has ${time} to pay their share here.`,
  /**
   * When the kitchen begins. The host's name is missing if the reader is the host.
   *
   * @type {Record<"finalized" | "paid" | "vouched", (host?: string) => string>}
   */
  kitchenRules: {
    finalized: () => "The kitchen begins at once.",
    paid: () => "The kitchen begins when everybody has paid.",
    vouched: (host) =>
      `The kitchen begins when everybody has paid, or when ${host ? `${host} vouches` : "you vouch"} for the rest.`,
  },
  elseYours: "You pay what is missing after that.",
  /** @param {string} time */
  elseYoursFor: (time) =>
    `You pay what is missing after that. If it is still missing ${time} later, the order is cancelled, and everybody ` +
    "gets their money back.",
  elseCancelled: "If anything is missing after that, the order is cancelled, and everybody gets their money back.",
  payHere: "You pay it here, as soon as the order is placed.",
  nearlyPlaced: "Almost ordered",
  nowPay: "That's the order. Now everybody pays their share.",
  /** @param {string} amount */
  pay: (amount) => `Pay ${amount}`,
  payOtherwise: "Pay another way",
  notPaidYet: "I have not paid yet",
  /** @param {string} amount */
  payHow: (amount) => `How do you want to pay ${amount}?`,
  way_till: "At the till",
  wayHint_till: "In cash or by card, at the restaurant",
  way_upi: "UPI",
  wayHint_upi: "In your UPI app",
  way_stripe: "Card",
  wayHint_stripe: "On Stripe's page",
  way_razorpay: "UPI, card or bank",
  wayHint_razorpay: "On Razorpay's page",
  payElsewhere: "Pay in a new tab",
  /** @param {string} amount */
  payByUPI: (amount) => `Pay ${amount} by UPI`,
  openUPI: "Open your UPI app",
  scanUPI: "Scan this code with your phone's UPI app.",
  upiCode: "QR code of the payment",
  otherPhone: "Pay with another phone",
  /** @param {string} amount @param {string} name */
  sendTo: (amount, name) => `Send ${amount} to ${name}:`,
  copyAddress: "Copy the UPI ID",
  pasteAddress: "In your UPI app, choose to pay a UPI ID. Paste it there, and enter the amount.",
  ifAppRefuses: "If your app refuses, pay to this UPI ID instead.",
  reference: "Paid? Then enter the bank's reference",
  referenceHint: "12 digits. Your app shows them with the payment, as UTR, UPI reference or UPI transaction ID.",
  havePaid: "I have paid",
  goOnWithUPI: "Go on with UPI",
  enterReference: "Enter the bank's reference",
  /** @param {string} names */
  withShareOf: (names) => `With the share of ${names}`,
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
    owes: (_, time) => time ? `Pay by ${time}, and you are done.` : "Pay it now, and you are done.",
    till: (name) => `Pay at the till, and say your name: ${name}.`,
    upi: () => "Have you paid by UPI? Then the restaurant still needs the bank's reference.",
    awaited: () => "Waiting for your payment to arrive …",
    unfinished: () => "Your payment has not arrived. If you stopped before the end, go on with it.",
    claimed: () => "The restaurant is checking your payment. There is nothing more to do.",
    notFound: () => "The restaurant has not found your payment. If you have paid, enter the reference again.",
    failed: () => "The payment failed, and you have paid nothing.",
    cancelled: () => "",
  },
  /** @param {string} amount */
  refund_open: (amount) => `${amount} is on its way back to you.`,
  /** @param {string} amount */
  refund_byHand: (amount) => `The restaurant will give you ${amount} back.`,
  /** @param {string} amount */
  refund_done: (amount) => `You got ${amount} back.`,
  /** @param {string} amount */
  refund_sent: (amount) => `${amount} was sent back to you. Your bank can take 5 to 10 working days to show it.`,
  /** @param {string} amount */
  paidLate: (amount) =>
    `Have you already paid ${amount} by UPI? Then enter the bank's reference, so that it is not lost.`,
  /** In the line of a participant. @param {string} amount */
  getsBack: (amount) => `${amount} goes back`,
  /** @param {string} amount */
  gotBack: (amount) => `${amount} went back`,
  allGetBack: "Everybody gets their money back.",
  nothingPaid: "Nobody had paid anything.",
  cancelledPart: "Cancelled",
  hasPaid: "paid",
  hasNotPaid: "not paid yet",
  stillToPay: "Still to pay",
  /** @param {string} restaurant */
  payReminder: (restaurant) => `Our order from ${restaurant} is waiting for your share. Pay it here:`,
  /** @param {string} time @param {string} host */
  hostsAt: (time, host) => `${host} pays what is missing after ${time}.`,
  /** @param {string} time */
  yoursAt: (time) => `You pay what is missing after ${time}.`,
  /** @param {string} time */
  cancelledAt: (time) =>
    `If anything is missing after ${time}, the order is cancelled, and everybody gets their money back.`,
  coverAll: "Cover what is missing",
  /** @param {string} names */
  coverTitle: (names) => `Pay for ${names}?`,
  /** @param {string} amount */
  coverMeans: (amount) => `${amount} is added to your share, and they have nothing to pay.`,
  cover: "Add it to my share",
  vouch: "Start the kitchen now",
  iVouch: "I vouch",
  vouchTitle: "Vouch for the rest?",
  /** @param {string} names @param {string} amount */
  vouchMeans: (names, amount) => `The kitchen begins now. ${names} can still pay the missing ${amount}.`,
  cancelMeans: "Nothing is cooked, and everybody gets their money back.",
  notNow: "Not now",

  // A customer's own circles and orders
  mine: "My orders",
  /** @param {string} name */
  hello: (name) => `Hello, ${name}`,
  toTheMenu: "To the menu",
  oldLink: "This link is no longer valid. Ask the restaurant for a new one.",
  welcomeBack: "Welcome back",
  /** @param {string} dishes */
  lastOrder: (dishes) => `Last time: ${dishes}`,
  /** @param {string} address */
  deliversTo: (address) => `Saved address: ${address}`,
  orderAgain: "Order again",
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
  circleName: "What is it called?",
  circleExample: "Home, Friday lunch …",
  searchOrders: "Search your orders",
  noOrders: "Nothing here yet.",
  older: "Show older orders",
  mineAgain: "Order my dishes again",
  allAgain: "Order everything again",
  /** @param {string} dishes */
  gone: (dishes) => `Not available right now: ${dishes}`,

  /** @param {string} part A size or an option. */
  partSoldOut: (part) => `Sold out: ${part}`,
  changeDish: "Change",
  /** @param {string} dishes */
  soldOutInCart: (dishes) => `Just sold out: ${dishes}. Please change your cart.`,
  /** @param {string} dishes */
  leftOut: (dishes) => `Sold out, so left out and not charged: ${dishes}`,
  noteHasExtra: "Your note asks for an extra. Choose extras above, and use the note for other wishes.",
  noteSoldOut: "Your note asks for an extra that is sold out.",

  // Refusals
  /** By the server's code, where its own message is for programmers. @type {Record<string, string>} */
  problems: {
    unauthorized: "Your access has ended. Open your link again.",
    forbidden: "You are not allowed to do this.",
    rate_limited: "That was too much at once. Wait a moment, and try again.",
    overloaded: "It is very busy right now. Try again in a moment.",
    store_unavailable: "The server cannot do this right now. Try again in a moment.",
    starting: "The server is starting. Try again in a moment.",
    internal_error: "The server has a fault. Try again later.",
    too_large: "This is too large for the server.",
    version_mismatch: "Somebody else has just changed this. Look at it once more.",
    invitation_not_found: "This link does not work any more. Ask for a new one.",
    removed: "The host has taken you out of this order. Ask for a new link.",
    order_ended: "This order has ended.",
    too_many_orders: "Too many orders were started from here. Try again later, or ask the staff.",
    too_many_circles: "That would be too many groups. Use one that is there, or try again tomorrow.",
    too_many_invitations: "That is too many invitations for now. Send your link to more people, or try again tomorrow.",
    menu_not_found: "This restaurant has no menu yet.",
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
    "upi.address": "This is no UPI address. It looks like name@bank; or paste the text of your QR code.",
    timeZone: "Choose a time zone from the list.",
    logo: "This picture cannot be used. Choose another one.",
    openingHours: "Opening hours need at least one day, and both times.",
  },
  /** @param {string} field @param {string} rule The server's, in English: `must have 10 digits`. */
  wrongField: (field, rule) => `${field} ${rule}`,
  refusedDish: "That did not work",
  refusals: {
    host_present: "The host was here a moment ago",
    invalid_price: "This dish has a new price. Add it again.",
    limit_exceeded: "That is more than the host allows",
    order_locked: "The host has closed the cart",
    order_finalized: "The order is on its way already",
    order_cancelled: "The order was cancelled",
    order_expired: "The order has run out of time",
    dish_unavailable: "That is sold out",
    not_your_item: "Only whoever has chosen it may change it",
  },
  takenOut: "The host has taken you out of this order",
  /** @param {string} dishes */
  tooLate: (dishes) => `Too late for the kitchen: ${dishes}`,
};
