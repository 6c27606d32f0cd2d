operations:
  GET /v1/tenants/{tenant}/orders/{order}/cancellation:
    id: previewCancellation
    summary: Read what cancelling an order would refund
    description: Nothing changes. It is refused if cancelling would be.
    responses: {200: ChangePreview}
    errors: [OrderNotFound, InvalidTransition]

  PUT /v1/tenants/{tenant}/orders/{order}/estimate:
    id: setEstimate
    summary: Set when the guests can expect an order
    description: Causes `order.updated`.
    parameters: [ifMatch, ifNoneMatch]
    body: EstimateRequest
    retry: safe
    responses: {200: Order}
    errors: [OrderNotFound, InvalidTransition]

  PUT /v1/tenants/{tenant}/orders/{order}/lines/{index}/done:
    id: tickLine
    summary: Tick a line off, or take that back
    description: It needs no `If-Match`, so cooks can tick at the same time. Causes `order.updated`.
    parameters: [ifMatch, ifNoneMatch]
    body: TickRequest
    retry: safe
    responses: {200: Order}
    errors: [OrderNotFound]

  POST /v1/tenants/{tenant}/orders/{order}/lines/{index}/change:
    id: changeLine
    summary: Remove, reduce or replace a line
    description: >-
      Shares, tax, bill and invoices follow, and what was paid too much is refunded. Removing the last line cancels the
      order. Send `If-Match`: a removal moves the later lines, so a retry without it would hit another one. Staff with
      the role `kitchen` may not change an order that has a bill. Causes `order.updated`.
    parameters: [ifMatch, ifNoneMatch]
    body: LineChangeRequest
    retry:
      key: >-
        The key is `If-Match` with the order's `ETag`, so that a repeat gets 412. Without it, a repeated removal removes
        the next line.
    responses: {200: Order}
    errors: [OrderNotFound, LineNotChanged]

  POST /v1/tenants/{tenant}/orders/{order}/lines/{index}/change/preview:
    id: previewChange
    summary: Read what changing a line would do to the bill
    description: Nothing changes. It is refused if the change would be.
    body: LineChangeRequest
    retry: safe
    responses: {200: ChangePreview}
    errors: [OrderNotFound, LineNotChanged]

  GET /v1/tenants/{tenant}/orders/{order}/discount:
    id: getDiscount
    summary: Read the discount that staff have given on an order, or on its table
    responses: {200: {description: The discount., body: Discount}}
    errors: [OrderNotFound]

  PUT /v1/tenants/{tenant}/orders/{order}/discount:
    id: setDiscount
    summary: Give a discount on an order, or on its table
    description: It replaces an earlier one, and 0 removes it. See docs/integrate/orders.md#discounts.
    body: DiscountRequest
    retry: safe
    responses: {200: Order}
    errors: [OrderNotFound, NotNow]

  GET /v1/tenants/{tenant}/orders/{order}/balance:
    id: getBalance
    summary: Read what is left to collect for an order
    responses:
      200:
        description: The amount.
        body:
          properties:
            currency: Currency
            owed?: {allOf: [Amount], description: Missing if the order has no bill.}
            claimed?: {allOf: [Amount], description: The part of `owed` whose UPI payment staff are checking.}
    errors: [OrderNotFound]

  POST /v1/tenants/{tenant}/counter-orders:
    id: createCounterOrder
    summary: Place an order for a caller or a walk-in
    description: >-
      The prices are the menu's. Opening hours, pauses, areas and limits do not stop it. The kitchen gets it at once,
      and its bill has no deadline.
    parameters: [idempotencyKey]
    body: CounterOrderRequest
    responses:
      201: {description: The order., headers: [ETag], body: Order}
    errors: [MenuNotFound, CounterOrderRefused, InvalidOrRepeated]

parameters:
  index:
    name: index
    in: path
    description: The position in the order's `items`, from 0.
    schema: {type: integer, minimum: 0}

responses:
  ChangePreview: {description: What would change., body: ChangePreview}

errors:
  LineNotChanged:
    status: 409
    codes: [invalid_transition, limit_exceeded, dish_unavailable]
    description: The order is cancelled or has 100 changes, or the replacement is not available.
  CounterOrderRefused:
    status: 409
    codes: [dish_unavailable, limit_exceeded]
    description: A dish is not available, or the table has too many rounds.

schemas:
  CancelRequest:
    properties:
      reason?: {anyOf: [Reason, {type: string | null, maxLength: 0}]}
    examples: [{reason: The kitchen is too busy}]

  Discount:
    properties:
      currency: Currency
      amount: {allOf: [Amount], description: Without the menu's discount; 0 if there is none.}
      reason?: string

  DiscountRequest:
    description: Either `amount` or `percent`.
    properties:
      amount?: {type: Amount | null, description: At most the price of the dishes.}
      percent?: {type: number | null, minimum: 0, maximum: 100, description: With at most 2 decimals.}
      reason: Reason
    examples: [{percent: 10, reason: Long wait}]

  EstimateRequest:
    properties:
      expectedAt: {allOf: [Time], description: 'After the order was placed, and within a day of when it is wanted.'}

  TickRequest:
    properties:
      isDone: boolean
      changes?:
        type: integer | null
        minimum: 0
        description: How many of the order's `changes` the caller has seen. With another number the answer is 412.
    examples: [{isDone: true}]

  LineChange:
    properties:
      at: Time
      reason: {type: string, description: Empty once the customer is erased.}
      before: Item
      after?: {allOf: [Item], description: Missing if the line was removed.}

  LineChangeRequest:
    description: >-
      Missing fields stay as they are, but a replacement has only the size and options that are given. An empty
      `customization` removes the note.
    properties:
      reason: {type: Reason, description: The guests see it.}
      quantity?: {type: integer | null, minimum: 0, maximum: 99, description: 0 removes the line.}
      dishName?: {anyOf: [Name, {type: string | null, maxLength: 0}], description: The dish that replaces it.}
      size?: SizeRequest
      options?: {type: array | null, items: ChoiceRequest, maxItems: 50}
      customization?: {anyOf: [Note, {type: string | null, maxLength: 0}], description: Empty removes the note.}
      chargesExtra?:
        type: boolean | null
        default: false
        description: Whether the line may cost more than before. Otherwise a dearer replacement gets the old price.
      isFree?: {type: boolean | null, default: false, description: Sets the price to 0. Among staff only for managers.}
    examples: [{reason: Sold out, quantity: 0}]

  ChangePreview:
    properties:
      currency: Currency
      difference: {type: number, description: 'Of the total, in major units; negative if it falls.'}
      isCancelled: {type: boolean, description: Whether the order would be cancelled.}
      shares:
        type: array
        description: Those that change. None without a bill.
        items:
          properties:
            participantId: ParticipantId
            participantName?: string
            difference: {type: number, description: Of their share.}
            refund: {allOf: [Amount], description: What they have paid and get back.}

  CounterOrderRequest:
    properties:
      orderType: OrderType
      items:
        type: array
        minItems: 1
        maxItems: 500
        items:
          properties:
            dishName: Name
            quantity?: {type: integer | null, minimum: 1, maximum: 99, default: 1}
            participantId?: {type: string | null, description: 'A guest at the table. Otherwise all guests share the line.'}
            size?: SizeRequest
            options?: {type: array | null, items: ChoiceRequest, maxItems: 50}
            customization?: {anyOf: [Note, {type: string | null, maxLength: 0}]}
      phone?:
        anyOf: [Phone, {type: string | null, maxLength: 0}]
        description: The customer's. A new number needs `name`, and a delivery needs a number.
      name?: {anyOf: [TypedName, {type: string | null, maxLength: 0}]}
      contact?:
        type: ContactRequest | null
        description: A delivery without an address goes to the customer's stored one.
      wantedAt?: {type: Time | null, description: 'Within 30 days. Missing: now.'}
      table?: {type: string | null, description: Only for `dine-in`. The order becomes a round of this table's sitting.}
    examples: [{orderType: takeaway, items: [{dishName: Dal Makhani, quantity: 2}]}]

  Outcome:
    description: Until the order is final, there is only an empty `orders`.
    properties:
      orders:
        type: array
        items: Order
        description: Without `customerId`, and with `contact` only for who has entered it.
      status?:
        type: string
        enum: [waiting, placed, cancelled]
        description: '`waiting`: the kitchen gets the order when it is paid.'
      reason?: {type: string, description: Why it was cancelled.}
      shares?: {type: array, items: Share, description: After all changes.}
      cart?:
        description: After all changes.
        properties:
          items: {type: array, items: CartItem}
          charges:
            properties:
              tax?: Tax
              delivery?: Charge
              tip?: Charge
              discount?: Charge
          total: Amount
