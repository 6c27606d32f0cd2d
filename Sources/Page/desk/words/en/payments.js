/** Bills, payments and refunds, and their settings. */
export default {
  /** @param {string} amount */
  missing: (amount) => `${amount} to pay`,
  /** @param {string} amount @param {string} total */
  missingOf: (amount, total) => `${amount} of ${total} to pay`,
  isPaid: "Paid",
  /** @param {string} amount */
  paidPart: (amount) => `${amount} paid`,
  toPay: "To pay",
  toRefund: "To be refunded",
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
  writeOff: "Write off",
  /** @param {string} amount */
  sureToWriteOff: (amount) =>
    `The balance of ${amount} will be written off. The invoice and its tax stay, and reports show it as written off.`,
  /** @param {string} amount */
  writtenOff: (amount) => `${amount} written off`,
  /** @param {string} name */
  writtenOffFor: (name) => `Written off: ${name}`,
  undoPayment: "Undo payment",
  sureToUndoPayment:
    "Only for a payment that was entered by mistake. The amount is due again, and nothing is refunded.",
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
  /** @type {Record<import("../../../pay/bill.js").Trouble, { title: (amount: string, name: string) => string, advice: (method: string) => string }>} */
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
  bankTook: "Chargeback",
  bankReturned: "Chargeback reversed",
  /** @param {string} name */
  needNotPayAgain: (name) => `${name} need not pay it again`,
  /** @param {string} name */
  paysAfterAll: (name) => `Share moved back to ${name}`,
  /** @param {string} name */
  refundReturned: (name) => `The refund has not reached ${name}`,
  /** @param {string} name */
  hasItAlready: (name) => `${name} was already refunded`,
  /** @param {string} name */
  wentBackTwice: (name) => `${name} was refunded twice`,
  testMode: "Test mode: no real money",
  replaceTestKeys: "Anybody can pay with a test card. Enter your live keys before guests order.",
  wholeBill: "Payment details",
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
  entry_fee: (provider) => `${provider} processing fee`,
  /** @param {string} _ @param {string} name */
  entry_refund: (_, name) => `Refund to ${name}`,
  /** @param {string} from @param {string} to @param {boolean} isWaived */
  entry_correction: (from, to, isWaived) => isWaived ? `${from} need not pay: cancelled` : `${to} has to pay again`,
  /** @param {string} amounts */
  received: (amounts) => `Received: ${amounts}`,
  waysToPay: "Payment methods",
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
  till: {
    open: "Split payment, tip or change",
    title: "Payment",
    payer: "Payment from",
    evenly: "Split evenly by",
    method: "Payment method",
    amount: "Amount",
    tendered: "Cash received",
    take: "Take payment",
    /** @param {string} amount */
    due: (amount) => `Charge ${amount}`,
    /** @param {string} amount */
    change: (amount) => `Change due ${amount}`,
    /** @param {string} amount */
    short: (amount) => `The cash is ${amount} short`,
    /** @param {string} amount */
    changed: (amount) => `The bill has changed: ${amount} is left to pay. Check it before you take more.`,
    rounding: "Cash rounding",
    roundingStep: "Round cash to the nearest",
    free: "On the house",
    percent: "Percent",
    reasons: ["Complaint", "Long wait", "Regular guest"],
    discountHint:
      "It applies to all items ordered so far, and replaces an earlier discount. Enter 0 to remove it. Orders that a guest has paid for keep theirs.",
    /** @param {string} amount @param {string} reason */
    replacesDiscount: (amount, reason) => `This replaces the discount of ${amount}${reason && ` (${reason})`}.`,
    addTip: "Add a tip",
    applyDiscount: "Apply discount",
    discountSaved: "Discount saved",
    buyer: "Business details",
    company: "Company name",
    alreadyInvoiced: "The invoice is already issued, and can’t be changed.",
  },
};
