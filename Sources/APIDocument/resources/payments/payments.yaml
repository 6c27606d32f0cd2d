description: What guests owe for an order, and how they pay.

operations:
  GET /v1/rooms/{room}/bill:
    id: getBill
    summary: Read the bill of a room's order
    description: Guests see their own payments and refunds.
    parameters: [participantQuery]
    responses: {200: Bill}
    errors: [BillNotFound]

  POST /v1/rooms/{room}/payments:
    id: beginPayment
    summary: Begin to pay all that the participant owes
    description: A repeated request gets the same payment.
    parameters: [participantQuery]
    body: PaymentRequest
    retry: safe
    responses:
      201: {description: The payment., body: Payment}
    errors: [PaymentNotFound, PaymentRefused, ProviderUnavailable]

  POST /v1/rooms/{room}/payments/{payment}/reference:
    id: enterReference
    summary: Enter the bank's reference of a UPI payment
    parameters: [participantQuery]
    body: ReferenceRequest
    retry: safe
    responses: {200: Bill}
    errors: [PaymentNotFound, BillUnchanged]

  POST /v1/rooms/{room}/payments/{payment}/check:
    id: checkPayment
    summary: Ask the provider whether a payment has arrived
    description: For guests who return from the provider's page before its message has come.
    parameters: [participantQuery]
    body?: PayerRequest
    retry: safe
    responses: {200: Bill}
    errors: [PaymentNotFound, PaymentRefused, ProviderUnavailable]

  POST /v1/rooms/{room}/bill/cover:
    id: coverShares
    summary: Take over unpaid shares, as the host or a guest at the table
    parameters: [participantQuery]
    body?: CoverRequest
    retry: safe
    responses: {200: Bill}
    errors: [NotParticipant, BillNotFound, BillNotChanged]

  POST /v1/rooms/{room}/bill/tip:
    id: setTip
    summary: Set one's own tip on a table's bill
    description: It replaces the earlier one, as far as that is not paid.
    parameters: [participantQuery]
    body: TipRequest
    retry: safe
    responses: {200: Bill}
    errors: [NotParticipant, BillNotFound, BillNotChanged]

  POST /v1/rooms/{room}/bill/vouch:
    id: vouchForShares
    summary: Vouch for unpaid shares, as the host
    description: A waiting kitchen begins.
    parameters: [participantQuery]
    body?: PayerRequest
    retry: safe
    responses: {200: Bill}
    errors: [NotParticipant, BillNotFound, BillUnchanged]

  POST /v1/rooms/{room}/bill/cancel:
    id: cancelBill
    summary: Cancel an order for which the kitchen has not begun, as the host
    description: Everybody gets their money back.
    parameters: [participantQuery]
    body?: PayerRequest
    retry: safe
    responses: {200: Bill}
    errors: [NotParticipant, BillNotFound, BillUnchanged]

  GET /v1/tenants/{tenant}/bills:
    id: listBills
    summary: List a tenant's bills, newest first
    parameters:
      - name: status
        in: query
        description: '`attention`: those in which staff must do something.'
        schema: {type: string, enum: [open, settled, cancelled, attention], default: open}
      - pageSize
      - pageToken
    responses:
      200:
        description: A page.
        body:
          properties:
            bills: {type: array, items: Bill, maxItems: 200}
            nextPageToken?: {type: string, description: Missing on the last page.}

  GET /v1/tenants/{tenant}/bills/{order}:
    id: getBillOfTenant
    summary: Read a bill with the entries of its ledger
    parameters: [ifMatch, ifNoneMatch]
    responses: {200: StaffBill}
    errors: [BillNotFound]

  POST /v1/tenants/{tenant}/bills/{order}/payments:
    id: takePayment
    summary: Take one share, everything or a part, in cash, by card or by UPI
    parameters: [idempotencyKey]
    body: TakenPaymentRequest
    responses: {200: StaffBill}
    errors: [BillNotFound, NothingOwed, InvalidOrRepeated]

  POST /v1/tenants/{tenant}/bills/{order}/cancel:
    id: cancelBillOfTenant
    summary: Cancel an order and refund everybody
    description: >-
      A sitting's id cancels all of its rounds, and a round's id only that round. It also cancels an order that waits
      for payment.
    body?: CancelRequest
    retry: safe
    responses: {200: StaffBill}
    errors: [BillNotFound, InvalidTransition]

  POST /v1/tenants/{tenant}/bills/{order}/write-off:
    id: writeOffBill
    summary: Give up what is still owed
    description: >-
      Orders and payments stay as they are. The bill is then settled, and the meal is invoiced in full. It cannot
      be undone. See docs/restaurant/tables.md#a-party-that-does-not-pay.
    body?: WriteOffRequest
    retry: safe
    responses: {200: StaffBill}
    errors: [BillNotFound, NotWrittenOff]

  POST /v1/tenants/{tenant}/payments/{payment}/confirm:
    id: confirmPayment
    summary: Say that the money of a UPI payment has arrived
    retry: safe
    responses: {200: StaffBill}
    errors: [PaymentNotFound, InvalidTransition]

  POST /v1/tenants/{tenant}/payments/{payment}/reject:
    id: rejectPayment
    summary: Say that the money of a UPI payment has not arrived
    description: Also for a payment that staff have confirmed by mistake.
    retry: safe
    responses: {200: StaffBill}
    errors: [PaymentNotFound, InvalidTransition]

  POST /v1/tenants/{tenant}/refunds/{refund}/done:
    id: endRefund
    summary: Say that staff have paid a refund back
    body?: PaidRefundRequest
    retry: safe
    responses: {200: StaffBill}
    errors: [RefundNotFound, RefundNotByHand]

  POST /v1/tenants/{tenant}/refunds/{refund}/retry:
    id: retryRefund
    summary: Send a refund to its provider again
    description: A refund that has failed is replaced by one with a new id. One that is stuck is tried at once.
    retry: safe
    responses: {200: StaffBill}
    errors: [RefundNotFound, InvalidTransition]

  POST /v1/tenants/{tenant}/bills/{order}/tasks/{task}:
    id: endTask
    summary: Say how staff have ended a task of a bill
    description: >-
      If the bill does not have the task any more, nothing changes. The outcome must be one of the task's `outcomes`.
    body: EndedTaskRequest
    retry: safe
    responses: {200: StaffBill}
    errors: [BillNotFound, RefundNotByHand]

parameters:
  payment: {name: payment, in: path, schema: Id}
  refund: {name: refund, in: path, schema: Id}
  task: {name: task, in: path, description: The task's id., schema: string}

responses:
  Bill: {description: The bill., body: Bill}
  StaffBill: {description: 'The bill, with the entries of its ledger.', headers: [ETag], body: Bill}

errors:
  BillUnchanged:
    status: 409
    codes: [invalid_transition, limit_exceeded]
    description: The bill does not allow this now, or the participant has changed it too often.
  BillNotFound:
    status: 404
    codes: [bill_not_found, not_found]
    description: The order is not final, or the tenant takes no payments.
  PaymentNotFound:
    status: 404
    codes: [payment_not_found, bill_not_found, not_found]
    description: There is no such payment, or no bill.
  RefundNotFound: {status: 404, codes: [refund_not_found, not_found], description: There is no such refund.}
  RefundNotByHand:
    status: 409
    codes: [invalid_transition, amount_changed]
    description: The provider sends this refund, or it has another amount.
  NotWrittenOff:
    status: 409
    codes: [invalid_transition, amount_changed, nothing_owed]
    description: Nothing or another amount is owed, the kitchen has not got the order, or a payment waits to be checked.
  BillNotChanged:
    status: 409
    codes: [nothing_owed, invalid_transition, limit_exceeded, upgrade_pending]
    description: The guest owes nothing, the bill is no table's, a quota is used up, or an upgrade is not complete.
  NothingOwed:
    status: 409
    codes: [nothing_owed, amount_changed, limit_exceeded, upgrade_pending]
    description: The participant owes nothing or another amount, the bill has too many parts, or an upgrade is not complete.
  PaymentRefused:
    status: 409
    codes: [limit_exceeded, nothing_owed, provider_refused]
    description: The participant owes nothing, or the payment provider has refused.
  ProviderUnavailable:
    status: 503
    codes: [provider_unavailable, store_unavailable, overloaded, outcome_unknown, rate_limited, no_token_key]
    description: The provider, the order's room or the store cannot be reached now. The request may be repeated.

schemas:
  PaymentRequest:
    properties:
      way: PaymentWay
      participantId?: {type: string | null, description: 'Who asks, if the server uses no tokens.'}
    examples: [{way: upi}]

  ReferenceRequest:
    properties:
      reference:
        type: string
        pattern: ^[0-9]{12}$
        description: The UPI app calls it UTR or UPI reference. It may also stand in other text.
      participantId?: {type: string | null, description: 'Who asks, if the server uses no tokens.'}
    examples: [{reference: '534123456789'}]

  CoverRequest:
    properties:
      covers?: {type: string | null, description: "A participant's id. Default: everybody."}
      participantId?: {type: string | null, description: 'Who asks, if the server uses no tokens.'}
    examples: [{covers: p_2}]

  PayerRequest:
    properties:
      participantId?: {type: string | null, description: 'Who asks, if the server uses no tokens.'}

  TipRequest:
    properties:
      amount: {allOf: [Amount], description: At most the table's total.}
      participantId?: {type: string | null, description: 'Who asks, if the server uses no tokens.'}
    examples: [{amount: 50}]

  TakenPaymentRequest:
    properties:
      participantId?: ParticipantId
      method: {type: string, enum: [cash, card, upi]}
      amount?:
        type: number | null
        description: What staff have seen as owed. The request is refused if another amount is owed now.
      part?:
        type: Amount | null
        description: >-
          How much is paid, without the tip; what is owed if it is missing. More than a participant's share pays for the
          others. 0 adds a `tip` to an earlier payment.
      tip?: {type: Amount | null, description: Paid on top.}
      limitTip?:
        type: boolean | null
        default: false
        description: Refuses a tip that takes the payer's tips above the bill's total. Always so with a `part` of 0.
      all?:
        type: boolean | null
        description: >-
          For everybody, except those whose UPI payment waits to be checked. With `part` or `tip` the money is the table's
          (the participant `counter`); without, each has paid their own share, unless the table has a payment already.
    examples: [{participantId: p_1, method: cash}]
    description: Either `participantId` or `all`.

  PaidRefundRequest:
    properties:
      amount?:
        type: number | null
        description: The `amount` of the refund or of its task. The request is refused if it is neither now.
    examples: [{amount: 12.5}]

  WriteOffRequest:
    properties:
      amount?:
        type: number | null
        description: What staff have seen. The request is refused if another amount is owed now.
    examples: [{amount: 12.5}]
