/**
 * The desk's texts in English; those that the order page has, too, are only there. Another language is a file with the
 * same names; missing ones stay English.
 */
export default {
  // Signing in
  signIn: "Sign in",
  signInHint: "Ask the manager for a link or a code. It works once, on this device.",
  code: "Code",
  goOn: "Continue",
  signOut: "Sign out",
  /** @param {string} name */
  signedInAs: (name) => `Signed in as ${name}`,
  role_kitchen: "Kitchen",
  role_till: "Till",
  role_manager: "Manager",

  // Views
  views: "Views",
  orders: "Orders",
  tables: "Tables",
  groups: "Groups",
  payments: "Payments",
  menu: "Menu",
  customers: "Customers",
  figures: "Figures",
  settings: "Settings",

  // Connection
  /** @param {string} time */
  away: (time) => `No connection since ${time}. Orders may be out of date.`,
  nothingChanged: "No connection. Nothing has changed.",
  tapLost: "That did not go through. Tap again.",
  soundOff: "Sound is off",
  soundOn: "Sound is on",

  // Orders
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
  allergy: "Allergy",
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
  phone: "Phone",
  address: "Address",

  // Changing, cancelling and taking orders
  reasonForGuests: "Reason (the guests see it)",
  commonReasons: "Common reasons",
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
  saveChange: "Change the order",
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
  noDishYet: "Add at least one item.",
  counterType: "Order type",
  counterNote: "Note for the rider",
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

  // Paper
  printTicket: "Kitchen ticket",
  printLabels: "Bag labels",
  printBill: "Bill",
  /** @param {number} index @param {number} count */
  bag: (index, count) => `Bag ${index} of ${count}`,
  forAll: "For everyone",
  tax: "Tax",
  taxNumber: "Tax number",
  thanks: "Thank you!",
  paper: {
    /** @param {number} round */
    round: (round) => `Round ${round}`,
    /** @param {string} time */
    wantedAt: (time) => `For ${time}`,
    /** @param {string} time */
    startAt: (time) => `Start at ${time}`,
    /** @param {string} note */
    forRider: (note) => `Instructions: ${note}`,
    changed: "Changed",
    removed: "removed",
    signature: "Authorised signatory",
  },
  // Payments
  /** @param {string} amount */
  missing: (amount) => `${amount} to pay`,
  /** @param {string} amount @param {string} total */
  missingOf: (amount, total) => `${amount} of ${total} to pay`,
  isPaid: "Paid",
  /** @param {string} amount */
  paidPart: (amount) => `${amount} paid`,
  toPay: "To pay",
  nothingToPay: "Nothing to pay",
  /** @param {string} amount */
  getsBack: (amount) => `Gets ${amount} back`,
  method_cash: "Cash",
  method_card: "Card",
  method_upi: "UPI",
  method_stripe: "Stripe",
  method_razorpay: "Razorpay",
  waitForPayment: "Waiting for payment",
  kitchenHasIt: "The kitchen has the order",
  kitchenWaits: "The kitchen starts once it is fully paid.",
  /** @param {string} host */
  kitchenWaitsForHost: (host) => `The kitchen starts once it is fully paid, or ${host} guarantees the rest.`,
  /** @param {string} time */
  until: (time) => `until ${time}`,
  /** @param {string} time */
  cancelledAt: (time) => `The order is cancelled at ${time} unless it is fully paid.`,
  /** @param {string} time @param {string} host */
  hostOwesAt: (time, host) => `After ${time}, ${host} owes any unpaid shares.`,
  /** @param {string} amount @param {string} name */
  moneyFrom: (amount, name) => `${amount} from ${name}`,
  /** @param {string} amount @param {string} name */
  moneyBackTo: (amount, name) => `${amount} back to ${name}`,
  /** @param {string} name @param {string} amount */
  hasPaid: (name, amount) => `${name} has paid ${amount}`,
  /** @param {string} name @param {string} amount */
  hasBack: (name, amount) => `${amount} refunded to ${name}`,
  reference: "Reference",
  arrived: "Received",
  notArrived: "Not received",
  /** @param {string} name */
  sureNotArrived: (name) => `${name} will see that the payment was not received, and can pay again.`,
  undone: "Undone. It is due again.",
  /** @param {string} name */
  mustPayAgain: (name) => `${name} must pay again`,
  paidBack: "Refunded",
  /** @param {string} method @param {string} [reason] */
  refundRefused: (method, reason) =>
    `${method} could not send it back${reason ? `: ${reason.replace(/\.$/, "")}` : ""}. ` +
    "Fix that and send it again, or refund it in cash.",
  /** @param {string} method @param {string} [reason] */
  refundStuck: (method, reason) =>
    `${method} cannot be asked for this refund${reason ? `: ${reason.replace(/\.$/, "")}` : ""}. ` +
    "Check the keys in the settings. The server keeps trying.",
  sendAgain: "Send again",
  paidInCash: "Refunded in cash",
  /** @param {string} method */
  onlyIfNotRefunded: (method) =>
    `Check your ${method} dashboard first. If it shows a refund for this payment, do not pay cash: this task will close by itself.`,
  /** @param {string} name @param {string} time */
  mayHavePaid: (name, time) =>
    `${name} started a UPI payment at ${time}, but gave no reference. Check your bank statement.`,
  /** @type {Record<import("../../pay/bill.js").Trouble, { title: (amount: string, name: string) => string, advice: (method: string) => string }>} */
  troubles: {
    dispute: {
      title: (amount, name) => `${amount} from ${name} is disputed`,
      advice: (method) => `Do not refund it. Answer the dispute in your ${method} dashboard.`,
    },
    dispute_lost: {
      title: (amount, name) => `The bank has given ${amount} back to ${name}`,
      advice: () => "The dispute is lost. Do not refund this money again.",
    },
    paid_twice: {
      title: (amount, name) => `${name} was refunded ${amount} twice`,
      advice: (method) => `${method} has sent money that was already refunded. Ask for it back, or let them keep it.`,
    },
    refund_failed: {
      title: (amount, name) => `${amount} has not reached ${name}`,
      advice: (method) => `A refund from your ${method} dashboard has failed. Issue it again there if it is still due.`,
    },
    other_currency: {
      title: (amount, name) => `${name} has paid ${amount}`,
      advice: (method) => `That is another currency, so it does not count. Refund it in your ${method} dashboard.`,
    },
  },
  /** @param {string} time */
  answerBy: (time) => `You have until ${time}.`,
  task_outcomes: {
    seen: "Noted",
    won: "We won",
    lost: "We lost",
    recovered: "It is back in the till",
    kept: "They keep it",
  },
  /** @type {Record<"won" | "lost" | "recovered" | "kept", (amount: string, name: string) => string>} */
  sureOutcome: {
    won: (amount) => `The dashboard shows that you keep ${amount}. A refund that has waited is sent now.`,
    lost: (amount, name) => `The dashboard shows that the bank has given ${amount} back to ${name}.`,
    recovered: (amount, name) => `${name} has returned ${amount} in cash, or the cash has never left the till.`,
    kept: (amount, name) => `${name} keeps ${amount}, and it is missing from your sales.`,
  },
  taskDone: "Done",
  dispute_open: "Disputed: do not refund",
  dispute_won: "Dispute won",
  dispute_lost: "Dispute lost",
  bankTook: "The bank has taken disputed money",
  bankReturned: "The bank has returned disputed money",
  /** @param {string} name */
  needNotPayAgain: (name) => `${name} need not pay it again`,
  /** @param {string} name */
  paysAfterAll: (name) => `${name} has paid after all, and takes the share back`,
  /** @param {string} name */
  refundReturned: (name) => `The refund has not reached ${name}`,
  /** @param {string} name */
  hasItAlready: (name) => `${name} was already refunded`,
  /** @param {string} name */
  wentBackTwice: (name) => `${name} was refunded twice`,
  testMode: "Test mode: no real money",
  replaceTestKeys: "Anybody can pay with a test card. Enter your live keys before guests order.",
  wholeBill: "Full bill",
  allBills: "All payments",
  print: "Print",
  toDo: "To do",
  bills_open: "Unpaid",
  bills_settled: "Paid",
  bills_cancelled: "Cancelled",
  noBills: "Nothing here",
  findBill: "Name, number or reference",
  refunds: "Refunds",
  payment_open: "Not paid yet",
  payment_claimed: "To verify",
  payment_paid: "Paid",
  payment_ended: "Not paid",
  refund_open: "On its way",
  refund_byHand: "To refund",
  refund_done: "Refunded",
  ledger: "Transactions",
  account_sales: "Sales",
  account_fees: "Fees",
  /** @param {string} _ @param {string} name */
  entry_due: (_, name) => `${name} has to pay`,
  /** @param {string} name @param {string} host */
  entry_cover: (name, host) => `${host} takes over what ${name} has to pay`,
  /** @param {string} name */
  entry_payment: (name) => `${name} has paid`,
  /** @param {string} provider */
  entry_fee: (provider) => `${provider} has kept its fee`,
  /** @param {string} _ @param {string} name */
  entry_refund: (_, name) => `Refund to ${name}`,
  /** @param {string} from @param {string} to @param {boolean} isWaived */
  entry_correction: (from, to, isWaived) => isWaived ? `${from} need not pay: cancelled` : `${to} has to pay again`,
  /** @param {string} amounts */
  received: (amounts) => `Received: ${amounts}`,
  waysToPay: "How guests pay",
  noWays: "Choose at least one way, and guests see what each of them has to pay. Until then they pay as before.",
  ways: {
    till: { title: "At the restaurant", hint: "In cash or by card. You take it with one tap." },
    upi: {
      title: "UPI",
      hint: "From their UPI app to yours, without a fee. You compare the reference with your bank.",
    },
    stripe: { title: "Stripe", hint: "Cards and wallets on Stripe’s page. Stripe confirms it." },
    razorpay: { title: "Razorpay", hint: "UPI, cards and more on Razorpay’s page. Razorpay confirms it." },
  },
  /** @param {string} way */
  showEarlier: (way) => `Move up: ${way}`,
  upiAddress: "Your UPI ID",
  upiHint:
    "Better: scan your shop’s UPI QR code with a camera app, and paste its text here. It begins with upi://, and tells the guests’ apps that you are a shop.",
  upiOfMerchant:
    "This is a merchant’s address, so guests open their UPI app with one tap. That works only if your bank has verified you: pay a small order yourself before guests do.",
  upiOfPerson:
    "Guests copy this address into their UPI app, or scan a QR code. Apps open with one tap only for a verified merchant’s address. Pay a small order yourself before guests do.",
  upiName: "Name in the guest’s app",
  providers: {
    stripe: {
      address: "In Stripe, open Webhooks in the Workbench, and create a destination with this address:",
      keys: "Paste its signing secret here, and the secret key from your API keys.",
      webhookSecret: "Signing secret (whsec_…)",
      secretKey: "Secret key (sk_… or rk_…)",
    },
    razorpay: {
      address: "In Razorpay, open Accounts & Settings, Webhooks, and add a webhook with this address:",
      keys: "Make up a long secret, and enter it there and here. The key is in your API keys.",
      webhookSecret: "Webhook secret",
      keyId: "Key ID (rzp_…)",
      keySecret: "Key secret",
    },
  },
  chooseEvents: "Choose these events:",
  /** @param {string} end */
  keysAreStored: (end) => `Your key ${end} is stored. Nobody can see it again.`,
  replaceKeys: "Replace the keys",
  kitchenBegins: "When the kitchen starts",
  kitchenRules: {
    finalized: { title: "Right away", hint: "Guests pay while you cook, or afterwards." },
    paid: { title: "When everybody has paid", hint: "Nothing is cooked until it is paid for." },
    vouched: {
      title: "When everybody has paid, or the host guarantees it",
      hint: "The host can start the kitchen, and then owes what others do not pay.",
    },
  },
  unpaidShares: "If somebody does not pay in time",
  unpaidRules: {
    host: { title: "The host pays for them", hint: "The host sees what is still due." },
    cancel: {
      title: "The order is cancelled",
      hint: "Everybody gets their money back. Only if the kitchen waits for the money.",
    },
  },
  timeToPay: "Time to pay",
  minutes: "minutes",
  // Groups
  runningGroups: "Ordering now",
  group: "Group",
  noGroups: "No group is ordering now. Groups show up here as soon as their order starts.",
  reading: "Loading …",
  /** @param {number} count */
  people: (count) => count === 1 ? "1 person" : `${count} people`,
  /** @param {number} count */
  dishes: (count) => count === 0 ? "No dishes yet" : count === 1 ? "1 dish" : `${count} dishes`,
  /** @param {number} minutes */
  left: (minutes) => `${minutes} min left`,
  /** @param {string} names */
  stillChoosing: (names) => `Still choosing: ${names}`,
  endsSoon: "Time is nearly up",
  notPlaced: "All done, but not ordered yet",
  /** @param {string} time */
  quietFor: (time) => `No activity for ${time}`,
  host: "host",
  hasLeft: "has left",
  addDish: "Add a dish",
  /** @param {string} name */
  addDishFor: (name) => `Add a dish for ${name}`,
  searchMenu: "Search the menu",
  noSuchDish: "No dishes found.",
  soldOut: "Sold out",
  /** @param {string} dish @param {string} name */
  addedFor: (dish, name) => `${dish} added for ${name}`,
  /** @param {string} dish */
  takenAway: (dish) => `${dish} removed`,
  cartIsClosed: "The host has closed the cart.",
  openCart: "Reopen cart",
  cartHasChanged: "The guests have just changed something. Please check it again.",
  placeOrder: "Place the order",
  /** @param {string} group */
  placeFor: (group) => `Place the order: ${group}`,
  /** @param {string} dishes @param {string} total */
  sureToPlace: (dishes, total) => `${dishes} for ${total} go to the kitchen. The group cannot add anything after that.`,
  /** @param {string} group */
  groupPlaced: (group) => `${group}: ordered`,
  /** @param {string} group */
  groupIsOver: (group) => `${group}: this order has ended`,
  tableCodes: "Table codes",
  codesHint: "Guests scan the code on their table and order together.",
  noCodes: "No table has a code yet.",
  tableName: "Table",
  makeCode: "Create code",
  replaceCode: "Replace code",
  sureToReplaceCode:
    "The printed code stops working at once, so print the new one. The table is cleared, and an unpaid bill stays open.",
  showCode: "Show code",
  /** @param {string} table */
  codeOf: (table) => `Code of table ${table}`,
  printCodes: "Print all codes",
  scan: "Scan to order together",
  sureToClear: "The next guests who scan the code see an empty table. A cart that is open now can still be ordered.",
  cleared: "The next guests start a new order",
  sitting: {
    all: "All tables",
    noTables: "No tables yet. A manager adds them under Table codes.",
    free: "Free",
    open: "Open",
    clear: "Clear table",
    nothingYet: "Nothing ordered yet",
    billPlease: "Bill, please",
    calls: "Tables that want the bill",
    /** @param {string} time */
    since: (time) => `Since ${time}`,
    /** @param {string} time */
    askedAt: (time) => `Asked for the bill at ${time}`,
    /** @param {number} round */
    round: (round) => `Round ${round}`,
    /** @param {number} count */
    rounds: (count) => count === 1 ? "1 round" : `${count} rounds`,
    endings: { paid: "Ended with payment", cleared: "Table cleared", left: "Ended after a long time without orders" },
    unpaid: "Left without paying",
    /** @param {string} amount */
    staysUnpaid: (amount) => `${amount} is not paid. The bill stays open under Left without paying.`,
    print: "Print bill",
    ownShare: "Pays own share",
    /** @param {string} name */
    whoPaysFor: (name) => `Who pays for ${name}`,
    /** @param {string} amount */
    missing: (amount) => `${amount} left to assign`,
    splitFixed: "Someone has already paid, so the split can’t be changed.",
    done: "Done",
  },
  everybody: "Everybody",
  /** @param {string} amount */
  fromEverybody: (amount) => `${amount} from everybody`,
  /** @param {string} amount */
  allPaid: (amount) => `${amount} received`,
  paysAtTill: "Will pay at the till",
  // Menu
  available: "Available",
  price: "Price",
  changeMenu: "Edit menu",
  noSection: "Other dishes",
  noMenu: "There is no menu yet. A manager can add it here.",
  nothingGone: "Nothing is sold out.",
  allAvailable: "Make all available again",
  /** @param {number} count */
  availableAgain: (count) => count === 1 ? "1 dish is available again" : `${count} dishes are available again`,
  /** @param {string} text @param {string} price */
  noPrice: (text, price) => text ? `“${text}” is not a price. It is still ${price}.` : `The price is still ${price}.`,
  dishIsGone: "Somebody else has just removed this dish from the menu.",
  menuKeepsChanging: "Others are changing the menu right now. Please try again.",
  section: "Section",
  sections: "Sections",
  kind: "Food type",
  description: "Description",
  size: "Size",
  sizeTwice: "Another size has this name",
  addSize: "Add a size",
  removeSize: "Remove this size",
  nameIsTaken: "Another dish has this name",
  /** @param {string} dish */
  dishAdded: (dish) => `${dish} is on the menu`,
  removeDish: "Remove from the menu",
  sureToRemoveDish: "Guests no longer see it. If it comes back soon, mark it as sold out instead.",
  /** @param {string} dish */
  dishRemoved: (dish) => `${dish} is no longer on the menu`,
  chooseFile: "Choose a file",
  fromFile: "Import a menu file",
  fromFileHint: "An Excel or CSV file. You can review the changes first. You can also drop it on the menu.",
  asFile: "Export as a file",
  asFileHint: "Edit it in Excel, and import it again.",
  excel: "Excel",
  csv: "CSV",
  firstFile: "Import your menu",
  firstFileHint: "Drop an Excel or CSV file here, or choose one. You can review it before guests see it.",
  firstDish: "Or start with one dish",
  dropHere: "Drop the menu here",
  oneFile: "Please drop one file at a time.",
  fileTooLarge: "This file is too large. Save only the sheet with the menu, without pictures.",
  cannotReadFile: "This file cannot be read. Is it a folder, or open in another program?",
  emptyFile: "This file is empty.",
  template: "Download a template",
  sheetsToRead: "Sheets to read",
  firstRows: "The first rows of the file",
  tooManyChoices: "That is as many corrections as one import takes. Use the menu now, and change the rest there.",
  chooseColumns: "Choose the columns with names and prices above, or fill in the template.",
  /** @param {string} letter */
  column: (letter) => `Column ${letter}`,
  columnRoles: {
    name: "Dish",
    price: "Price",
    size: "Size",
    section: "Section",
    description: "Description",
    type: "Veg or non-veg",
    veg: "Veg? Yes or no",
    available: "Available?",
    "sold-out": "Sold out?",
    spicy: "Spicy?",
    options: "Extras",
    id: "Dish id",
    ignore: "Not used",
  },
  headings: "Headings",
  noHeadings: "None",
  /** @param {number} row */
  rowNumber: (row) => `Row ${row}`,
  otherCurrency: "The prices in this file are in a different currency from your menu.",
  /** @param {string} currency */
  takeAsCurrency: (currency) => `Take the numbers as ${currency}, without converting them`,
  /** @param {number} count */
  nameSizes: (count) => `Some dishes have ${count} prices. What are these sizes called?`,
  warningTitles: {
    meat: "Is this vegetarian?",
    mark: "Check the mark",
    columns: "Check the columns",
    price: "Check the price",
    availability: "Is this available?",
    sizes: "Check the sizes",
    section: "Check the section",
    name: "Duplicate names",
    description: "Shortened descriptions",
    id: "Check the dish id",
  },
  allDishes: "All dishes",
  unmarked: "No mark",
  /** @param {number} count */
  unmarkedDishes: (count) =>
    `${
      count === 1 ? "1 dish has" : `${count} dishes have`
    } no mark. Guests see no sign, and “Veg only” hides such dishes.`,
  restIsVeg: "Dishes without a mark are vegetarian",
  allVeg: "All veg",
  allNonVeg: "All non-veg",
  /** @param {number} count */
  dishesInFile: (count) => count === 1 ? "1 dish in this file" : `${count} dishes in this file`,
  noDishInFile: "No dish in this file can be used.",
  sameMenu: "Your menu already matches this file.",
  goneDishes: "No longer on the menu",
  changedDishes: "Changed",
  newDishes: "New",
  leftOutRows: "Left out",
  losesDescription: "Loses its description",
  otherDetails: "Other details",
  replaceMenu: "Replace the menu",
  useMenu: "Use this menu",
  menuUnchanged: "Your menu has not changed.",
  noAnswer: "The connection was lost. Try again to see whether the menu has changed.",
  menuHasChanged: "Somebody else has just changed the menu. This is how the file compares now.",
  /** @param {number} count */
  menuTaken: (count) => count === 1 ? "The menu now has 1 dish" : `The menu now has ${count} dishes`,
  /** @param {string} file */
  menuIsFrom: (file) => `This menu is from ${file}.`,
  putBack: "Restore the previous menu",
  keepNewMenu: "Keep the new menu",
  /** @param {string} dishes */
  losesChanges: (dishes) => `Changes made since then will be lost: ${dishes}.`,
  isBack: "The previous menu is back",

  // Customers
  findCustomer: "Name or phone number",
  findHint: "Type part of a name or number.",
  noCustomer: "No customers found",
  mostShown: "These are the first 50. Type more to find others.",
  email: "Email",
  noAddress: "No address yet",
  circles: "Family and friends they order with",
  pastOrders: "Orders",
  noPastOrders: "No orders yet",
  olderOrders: "Show older orders",
  correct: "Edit",
  name: "Name",
  street: "Street",
  apartment: "Flat, floor",
  landmark: "Landmark",
  city: "City",
  state: "State",
  pincode: "Pincode",
  save: "Save",
  saved: "Saved",
  cannotRemove: "An email or an address can be replaced, but not removed. Nothing has changed.",
  personalLink: "Link to their orders",
  revokeLinks: "Revoke their links",
  sureToRevoke:
    "All links that were sent to this customer stop working, and so do their notifications. You can send a new link afterwards.",
  linksRevoked: "Their links no longer work",
  personalLinkHint:
    "It shows their orders and groups for 30 days, to everybody who has it. Send it only to the customer.",
  /** @param {string} restaurant */
  linkText: (restaurant) => `Your orders at ${restaurant}:`,
  newNumber: "New phone number",
  numberHint: "Their orders and groups move to the new number.",
  /** @param {string} other @param {string} number @param {string} name */
  sureToMerge: (other, number, name) =>
    `${other} has the number ${number} already. Both become one customer with all orders and groups, called ${name}.`,
  merge: "Merge",
  /** @param {string} number */
  numberChanged: (number) => `The number is now ${number}`,
  exportData: "Export their data",
  erase: "Erase this customer",
  eraseGoes: "Name, number, email, addresses, notes on dishes and their place in groups are erased.",
  eraseStays:
    "The orders stay for your accounts, without a name. The carts of group orders keep the name until they are deleted, normally after 30 days.",
  cannotBeUndone: "This cannot be undone.",
  leaveIt: "Go back",
  eraseNow: "Erase",
  erased: "Customer erased",
  // Figures
  day: "Day",
  week: "Week",
  hour: "Hour",
  earlier: "Earlier",
  later: "Later",
  today: "Today",
  yesterday: "Yesterday",
  thisWeek: "This week",
  lastWeek: "Last week",
  thatWeek: "That week",
  weekEarlier: "A week earlier",
  /** @param {string} day Such as `Monday`. */
  lastDay: (day) => `Last ${day}`,
  /** @param {string} past @param {string} time */
  byThen: (past, time) => `${past} by ${time}`,
  /** @param {number} percent */
  change: (percent) => percent > 0 ? `${percent}% more` : `${-percent}% less`,
  sold: "Sales",
  bestDishes: "Best sellers",
  moreDishes: "More dishes",
  nothingSold: "No orders yet",
  /** @param {string} time */
  figuresOf: (time) => `No connection. These figures are from ${time}.`,
  /** @param {string} time */
  dayUntil: (time) => `until ${time}`,
  takings: {
    title: "Breakdown",
    sales: "Net sales",
    tax: "Taxes",
    delivery: "Delivery fees",
    tips: "Tips",
    total: "Total",
    invoiced: "Invoices",
    credited: "Credit notes",
    notInvoiced: "Not invoiced yet",
    paidBack: "Refunds paid",
    paidBackHint: "Not part of the total",
    invoices: "Invoices",
    noInvoices: "An order gets its invoice when it is paid or served.",
    download: "Download for the accountant",
    downloadHint: "A CSV file with all invoices and credit notes issued on these dates.",
    from: "From",
    to: "To",
    save: "Download",
  },
  // Settings
  restaurant: "Restaurant",
  look: "Appearance",
  logo: "Logo",
  chooseLogo: "Choose a picture",
  removeLogo: "Remove the logo",
  noPicture: "This file is not a supported picture.",
  colour: "Colour",
  preview: "The order page with this colour, in light and dark mode",
  sampleDish: "Paneer Tikka",
  paleColour: "This colour is too pale for white text, so the page uses a darker shade of it.",
  openingHours: "Opening hours",
  opens: "Opens",
  closes: "Closes",
  nextDay: "Closes on the next day",
  chooseDay: "Choose at least one day",
  addHours: "Add hours",
  removeHours: "Remove these hours",
  timeZone: "Time zone",
  serviceSettings: {
    title: "Ordering",
    refusing: "Stop orders outside these hours",
    refusingHint: "Guests can still schedule an order for later. Tables and staff can always order.",
    types: "Order types",
    typeHints: {
      "dine-in": "Guests order from your page and eat here. Table codes work either way.",
      takeaway: "Guests give their name and number, and pick up their order.",
      delivery: "Guests also give their address.",
    },
    chooseType: "Choose at least one order type",
    /** @param {string} setting @param {string} rule */
    noVisitors: (setting, rule) =>
      `Guests at home cannot start an order yet. Under Restaurant, set “${setting}” to “${rule}”.`,
    areas: "Delivery areas",
    area: "Delivery area",
    /** @param {string} setting */
    everywhere: (setting) => `Without areas you deliver everywhere. The fee is “${setting}” under Restaurant.`,
    onlyAreas: "You deliver only to these PIN codes. Separate them with commas.",
    pincodes: "PIN codes",
    fee: "Delivery fee",
    minimum: "Minimum order",
    addArea: "Add an area",
    removeArea: "Remove this area",
    riding: "Delivery time",
    ridingHint: "From your door to the guest’s.",
    times: "Timing",
    preparation: "Preparation time",
    preparationHint: "A scheduled order comes up in the kitchen this long before it must be ready.",
    limit: "Orders per 15 minutes",
    limitHint: "When a slot is full, guests are offered the next. Leave it empty for no limit.",
    daysAhead: "Scheduled orders",
    /** @param {number} days */
    days: (days) => ["Today only", "Today and tomorrow"][days] ?? `Up to ${days} days ahead`,
    tables: "Table service",
    staffOpenTables: "Staff open each table",
    staffOpenHint: "A table’s code works only while the table is open, so a photo of it is useless from home.",
    tablesPay: "When tables pay",
    payRules: {
      "": { title: "Automatic", hint: "At the end, unless your kitchen waits for payment." },
      atEnd: { title: "At the end", hint: "All rounds go on one bill." },
      eachRound: { title: "With each round", hint: "Each round has its own bill." },
    },
  },
  /** @param {string} name */
  unknownZone: (name) => `${name} is not known: please choose a place`,
  /** @param {string} place */
  zoneOfDevice: (place) => `As on this device (${place})`,
  guests: "Who may start an order",
  guestRules: {
    anybody: { title: "Everybody", hint: "Whoever opens your page can order." },
    invited: {
      title: "Guests with a link",
      hint: "People at a table with a code, or with a link from you or from friends.",
    },
    nobody: { title: "Only known customers", hint: "Customers whom your own app or website lets in." },
  },
  charges: "Taxes and charges",
  chargesNeedMenu: "Taxes and charges can be set when there is a menu.",
  deliveryCharge: "Delivery charge",
  eachDiscount: "Discount on each order",
  taxName: "Tax",
  rate: "Rate",
  fixedTax: "Tax on each order",
  addTax: "Add a tax",
  removeTax: "Remove this tax",
  taxIncluded: "Menu prices include these taxes",
  invoiceSettings: {
    dayEndsAt: "Business day ends at",
    afterClosing: "Midnight, or after a later closing",
    dayHint: "Orders before this time count in the evening before.",
    yearBeginsIn: "Financial year begins in",
    prefix: "Prefix of invoice numbers",
    prefixHint: "Up to three letters or digits, as in HK/26-27/000123.",
    footer: "Text at the end of invoices",
    footerHint: "Such as: SAC 996331. No tax payable on reverse charge.",
  },
  noNumber: "Please enter a number",
  undoChanges: "Undo",
  /** @param {string} fields */
  notSaved: (fields) => `Not saved yet: ${fields}`,
  /** @param {string} fields */
  savedFields: (fields) => `Saved: ${fields}`,
  /** @param {string} fields */
  clash: (fields) =>
    `Somebody else has just changed this, too: ${fields}. Save again to replace it with yours, or undo to see theirs.`,
  settingsMayBeOld: "No connection. Somebody may have changed this meanwhile.",
  saveFirst: "Save the changes?",
  dropChanges: "Leave without saving",

  // Staff
  staff: "Staff",
  role: "Role",
  roleRules: {
    kitchen: { title: "Kitchen", hint: "See and prepare orders. No customer list, no payments." },
    till: { title: "Till", hint: "Also serve customers: their orders, tables and bills." },
    manager: { title: "Manager", hint: "Everything: also the menu, figures, settings and staff." },
  },
  you: "(you)",
  addStaff: "Add staff member",
  nobodyWorksHere: "Nobody has been added yet. Everybody gets their own name here, and a code to sign in.",
  createCode: "Create their code",
  /** @param {string} name */
  codeFor: (name) => `Code for ${name}`,
  codeHint:
    "Scan this with their phone or tablet, send them the link, or let them type the code. It works once, on one device, within 24 hours.",
  /** @param {string} restaurant */
  codeMessage: (restaurant) => `Sign in at ${restaurant}`,
  devices: "Signed in on",
  /** @param {string} time */
  lastSeen: (time) => `Last used ${time}`,
  neverSeen: "Not signed in",
  anotherDevice: "Code for another device",
  /** @param {string} name @param {string} device */
  sureToSignOut: (name, device) => `${name} needs a new code to use this device again: ${device}.`,
  removeStaff: "Remove from staff",
  /** @param {string} name */
  sureToRemove: (name) =>
    `${name} is signed out on all devices at once, and cannot come back without being added again.`,
  sureToRemoveSelf: "You are signed out at once. Only another manager can add you again.",
  giveUpRole: "Stop being a manager",
  sureToGiveUp: "Only another manager can make you one again.",
  whatWasDone: "Activity log",
  nothingDone: "Nothing yet. What signed-in staff do is listed here for a year.",
  showMore: "Show more",
  anOrder: "an order",
  /** Each continues a sentence that begins with a name. */
  deeds: {
    /** @param {string} status @param {string} order */
    "order.status": (status, order) => `moved ${order} to “${status}”`,
    /** @param {string} number */
    "invoice.issued": (number) => `issued invoice ${number}`,
    /** @param {string} _ @param {string} order */
    "order.created": (_, order) => `took ${order}`,
    /** @param {string} _ @param {string} order */
    "order.changed": (_, order) => `changed an item of ${order}`,
    "cart.changed": "changed a group’s cart",
    "customer.changed": "changed a customer’s details",
    "customer.linked": "created a link to a customer’s orders",
    "customer.links_revoked": "revoked a customer’s links",
    "customer.exported": "saved a copy of a customer’s data",
    "customer.erased": "erased a customer’s data",
    "customer.merged": "moved a customer to another number",
    "circle.changed": "changed a customer’s family or friends",
    "table.cleared": "cleared a table",
    "table.opened": "opened a table",
    "split.changed": "changed how a table’s bill is split",
    /** @param {string} table */
    "table.code_replaced": (table) => `replaced the code of table ${table}`,
    "invitation.withdrawn": "withdrew an invitation",
    "menu.changed": "changed the menu",
    /** @param {string} method @param {string} order */
    "payment.taken": (method, order) => `took a payment for ${order}: ${method}`,
    /** @param {string} _ @param {string} order */
    "payment.rejected": (_, order) => `marked as not received the payment for ${order}`,
    /** @param {string} _ @param {string} order */
    "refund.paid": (_, order) => `gave a refund for ${order}`,
    /** @param {string} _ @param {string} order */
    "refund.retried": (_, order) => `sent a refund again for ${order}`,
    /** @param {string} _ @param {string} order */
    "task.ended": (_, order) => `closed a payment task for ${order}`,
    /** @param {string} _ @param {string} order */
    "bill.cancelled": (_, order) => `cancelled ${order}`,
    "settings.changed": "changed the settings",
    "orders.paused": "paused online orders",
    "orders.resumed": "resumed online orders",
    /** @param {string} who */
    "staff.added": (who) => `added ${who}`,
    /** @param {string} who */
    "staff.changed": (who) => `changed a colleague: ${who}`,
    /** @param {string} who */
    "staff.removed": (who) => `removed ${who}`,
    /** @param {string} who */
    "staff.code_created": (who) => `created a code for ${who}`,
    /** @param {string} device */
    "staff.session_ended": (device) => `signed out ${device}`,
    /** @param {string} device */
    "staff.signed_in": (device) => `signed in on ${device}`,
  },
};
