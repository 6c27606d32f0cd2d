schemas:
  PaymentWay:
    type: string
    enum: [till, upi, stripe, razorpay]
    description: '`till`: in cash or by card, at the restaurant.'

  PaymentMethod: {type: string, enum: [cash, card, upi, stripe, razorpay]}

  KitchenStart:
    type: string
    enum: [finalized, paid, vouched]
    description: >-
      When the kitchen gets the order: at once, when everybody has paid, or also when the host has vouched for the rest.

  UnpaidRule:
    type: string
    enum: [host, cancel]
    description: 'What happens to shares that are not paid in time: the host owes them, or the order is cancelled.'

  Payment:
    properties:
      id: Id
      participantId: string
      way: PaymentMethod
      amount: Amount
      status:
        type: string
        enum: [open, claimed, paid, ended]
        description: '`claimed`: a reference was entered. `ended`: nothing was paid.'
      rounding?: {type: number, description: What the till has got beyond `amount`; negative if cash was rounded down.}
      url?: {type: string, description: Where the guest pays; only while it is open.}
      qr?: {type: string, description: 'The same for UPI, as a QR code in SVG; only for guests.'}
      reference?: {type: string, description: The bank's or the provider's.}
      isTest?: {type: boolean, description: Whether it was made with test keys and is no real money; missing if not.}
      createdAt: Time
      updatedAt: Time

  Refund:
    properties:
      id: Id
      participantId: string
      way: PaymentMethod
      amount: Amount
      rounding?:
        type: number
        description: What the till pays back beyond `amount`, because the cash was rounded when it came. It may be negative.
      status: {type: string, enum: [open, done, failed]}
      byHand: {type: boolean, description: Whether staff must pay it back.}
      isPaidByHand?: {type: boolean, description: Whether staff have paid it back; missing if not.}
      reason?: {type: string, description: 'Why the provider has refused, or cannot be asked; only for staff.'}
      updatedAt: Time

  TaskOutcome: {type: string, enum: [seen, won, lost, recovered, kept]}

  BillTask:
    properties:
      id:
        type: string
        description: The payment's for `check_payment`, the refund's for `pay_back` and `refund_stuck`.
      kind:
        type: string
        description: >-
          `check_payment`, `pay_back`, `refund_stuck`, `refund_failed`, `paid_twice`, `dispute`, `dispute_lost` or
          `other_currency`. More may follow.
      participantId: string
      paymentId: Id
      amount: {allOf: [Amount], description: 'For a refund, what is handed back, with its `rounding`.'}
      currency: Currency
      reason?: {type: string, description: What the provider has said.}
      dueAt?: {allOf: [Time], description: Until when a dispute can be answered.}
      outcomes:
        type: array
        items: TaskOutcome
        description: How it can be ended; empty if a request about its payment or refund does that.

  Dispute:
    properties:
      id: Id
      paymentId: Id
      amount: Amount
      status: {type: string, enum: [open, won, lost]}
      reference?: {type: string, description: The provider's id; missing if it is only known from a refused refund.}
      reason?: string

  EndedTaskRequest:
    properties:
      outcome: TaskOutcome
      amount?:
        type: number | null
        description: What staff have seen. The request is refused if the task has another amount now.
    examples: [{outcome: seen}]

  BillShare:
    properties:
      participantId: string
      participantName?: string
      share: {allOf: [Amount], description: 'What the participant has to pay, with what they cover for others.'}
      paid: {allOf: [Amount], description: What the participant has paid and not got back.}
      refunded: {allOf: [Amount], description: What the participant has got back.}
      owed: {type: Amount, description: What is missing.}
      claimed?: {allOf: [Amount], description: The part of `owed` whose UPI payment staff are checking.}
      tip?: {allOf: [Amount], description: The part of the share that they have given with the bill.}
      unpaidTip?: {allOf: [Amount], description: The part of `owed` that is dropped if the share is taken over or written off.}
      coveredBy?: {type: string, description: 'The participant who has taken the share over, or a part of it.'}

  LedgerEntry:
    properties:
      at: Time
      kind: {type: string, enum: [due, cover, payment, fee, refund, correction]}
      cause: {type: string, description: What has moved the amount. The entries with the same cause add up to zero.}
      account:
        type: string
        pattern: ^(sales|fees|person/.*|money/(cash|card|upi|stripe|razorpay))$
        description: '`sales`, `fees`, `person/{participant}` or `money/{method}`.'
      participantName?: string
      amount: {type: number, description: In major units; positive if the account gets it.}

  Bill:
    properties:
      orderId: {type: Id, description: "The group's order, which can have several orders in the kitchen."}
      tenantId: string
      sessionId: string
      sittingId?: {allOf: [Id], description: If it is the bill of a sitting. Then it is also the `orderId`.}
      status: {type: string, enum: [open, settled, cancelled], description: '`settled`: nobody owes anything.'}
      currency: Currency
      table?: string
      hostId: string
      total: Amount
      owed: {type: Amount, description: What is missing.}
      isPlaced: {type: boolean, description: Whether the kitchen has the order.}
      kitchenBegins: KitchenStart
      unpaid: UnpaidRule
      isVouched: boolean
      isFree?: {type: boolean, description: 'The status is `cancelled` because all is on the house, and the order stands.'}
      cashRounding?: {allOf: [Amount], description: The step to which the till rounds cash.}
      writtenOff?:
        allOf: [Amount]
        description: What the restaurant has given up; missing if nothing. It is not in `total`.
      dueAt?:
        allOf: [Time]
        description: >-
          When something happens to unpaid shares, or when an unpaid sitting ends by itself; missing if nothing does.
      hasDeadline?:
        type: boolean
        description: >-
          Whether shares must be paid by `dueAt`. False for a sitting, for a guest who has chosen the till, and if all
          who owe have.
      ways: {type: array, items: PaymentWay}
      shares: {type: array, items: BillShare}
      payments: {type: array, items: Payment}
      refunds: {type: array, items: Refund}
      tasks?: {type: array, items: BillTask, description: Only for staff.}
      disputes?: {type: array, items: Dispute, description: Only for staff.}
      entries?: {type: array, items: LedgerEntry, description: Only in the answers of a single bill to staff.}
      createdAt: Time
      updatedAt: Time
      version: {type: Version, description: Higher after each change.}
