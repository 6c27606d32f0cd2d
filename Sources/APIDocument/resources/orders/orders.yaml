description: Orders placed with the kitchen.

operations:
  POST /v1/tenants/{tenant}/orders:
    id: createOrder
    summary: Place an order
    description: If the tenant has a menu, staff with the role `till` must send its dishes at its prices.
    parameters: [idempotencyKey]
    body: OrderRequest
    responses:
      201:
        description: The order.
        headers: [ETag]
        body: Order
        links:
          order: {operationId: getOrder, parameters: {tenant: $request.path.tenant, order: $response.body#/id}}
          status:
            operationId: updateOrderStatus
            parameters: {tenant: $request.path.tenant, order: $response.body#/id}
          again: {operationId: reorder, parameters: {tenant: $request.path.tenant, order: $response.body#/id}}
    errors: [CustomerNotFound, OrderNotTaken, InvalidOrRepeated]

  GET /v1/tenants/{tenant}/orders:
    id: listOrders
    summary: List orders with a status, newest first
    parameters: [{name: status, in: query, required: true, schema: OrderStatus, example: pending}, pageSize, pageToken]
    responses: {200: OrderPage}

  GET /v1/tenants/{tenant}/orders/{order}:
    id: getOrder
    summary: Read a placed order
    parameters: [ifMatch, ifNoneMatch]
    responses: {200: Order}
    errors: [OrderNotFound]

  POST /v1/tenants/{tenant}/orders/{order}/reorder:
    id: reorder
    summary: Place an order again, at present prices
    parameters: [idempotencyKey]
    responses: {201: Order}
    errors: [OrdererNotFound, OrderNotTaken, InvalidOrRepeated]

  PUT /v1/tenants/{tenant}/orders/{order}/status:
    id: updateOrderStatus
    summary: Set an order's status
    description: >-
      `pending → confirmed → preparing → ready → delivered`, and `cancelled` from the first three. Staff with the role
      `kitchen` may not cancel an order that has a bill, or take that back. With `takeBack` the order returns to the
      status before its last step.
    parameters: [ifMatch, ifNoneMatch]
    body: StatusRequest
    retry: safe
    responses: {200: Order}
    errors: [OrderNotFound, InvalidTransition]

responses:
  Order: {description: The order., headers: [ETag], body: Order}

errors:
  OrdererNotFound:
    status: 404
    codes: [order_not_found, customer_not_found, menu_not_found, not_found]
    description: Not found.
  OrderNotTaken:
    status: 409
    codes: [dish_unavailable, type_not_offered, outside_area, below_minimum, restaurant_closed, orders_paused]
    description: A dish is not available, or the restaurant does not take this order now.

schemas:
  OrderStatus: {type: string, enum: [pending, confirmed, preparing, ready, delivered, cancelled]}

  Item:
    properties:
      dishName: Name
      dishType?: DishType
      quantity: {type: integer, minimum: 1, maximum: 99}
      price: Price
      customization?:
        type: string
        description: >-
          The note, and up to 1000 characters of its guest's allergies and diet, on lines that begin with `⚠ `.
      size?: string
      options?: {type: array, items: Choice}
      addedBy?: {type: string, description: The name of who has chosen it.}
      taxClass?: string
      isDone?: {type: boolean, description: Only if the kitchen has ticked it off.}

  ItemRequest:
    properties:
      dishName: Name
      dishType?: {type: string | null, enum: [veg, non-veg, '', null]}
      quantity: {type: integer, minimum: 1, maximum: 99}
      price: Price
      customization?: {anyOf: [Note, {type: string | null, maxLength: 0}]}
      size?: SizeRequest
      options?: {type: array | null, items: ChoiceRequest, maxItems: 50}
      addedBy?:
        type: string | null
        maxLength: 120
        pattern: ^([^<control><bidi>]*[^\s<control><blank>][^<control><bidi>]*)?$

  Order:
    description: '`items`, `charges` and `total` are the present ones, after all changes.'
    properties:
      id: Id
      tenantId: string
      number?:
        type: integer
        minimum: 1
        maximum: 9999
        description: A short number for people. Missing only in orders of an earlier version.
      customerId?: {type: string, description: '`{tenant}_{phone}`, or a pseudonym once they are erased.'}
      customerName?: {type: string, description: The name to call out.}
      sessionId?: string
      table?: {type: string, description: The table at which it was ordered.}
      sittingId?: {allOf: [Id], description: The sitting that it is a round of.}
      round?: {type: integer, minimum: 1}
      collaborativeOrderId?: Id
      reorderOf?: Id
      orderType: OrderType
      contact?: {type: Contact, description: 'For staff, and for the guest who has entered it.'}
      wantedAt?:
        allOf: [Time]
        description: 'Only if it is for later: the time that was chosen, or the next free one.'
      startAt?: {allOf: [Time], description: 'Only if it is for later: when the kitchen should begin.'}
      expectedAt?: {allOf: [Time], description: When the guests are told to expect their food.}
      currency: Currency
      items: {type: array, items: Item, maxItems: 500}
      includedTaxes?: {type: array, items: TaxRate, description: The taxes that the prices include.}
      changes?:
        type: array
        items: LineChange
        maxItems: 100
        description: What staff have changed, oldest first. `items`, `charges` and `total` are the present ones.
      charges?:
        description: >-
          The order's charges; for one participant's order, their part. Missing only in orders of an earlier version.
        properties:
          tax: Tax
          delivery: Charge
          tip: Charge
          discount: Charge
      total: Amount
      status: OrderStatus
      reason?: {type: string, description: Why it was cancelled.}
      billId?: {allOf: [Id], description: 'Only in the answer to `createCounterOrder`, if the order has a bill.'}
      statusUpdatedAt: Time
      discountReason?: {type: string, description: Why a manager has given a discount.}
      timeline:
        type: array
        items:
          properties:
            status: OrderStatus
            at: Time
        minItems: 1
      createdAt: Time
      updatedAt: Time
      version: Version

  OrderRequest:
    properties:
      phone: Phone
      orderType: OrderType
      items: {type: array, items: ItemRequest, minItems: 1, maxItems: 500}
      sessionId?:
        type: string | null
        maxLength: 120
        pattern: ^([^<control><bidi>]*[^\s<control><blank>][^<control><bidi>]*)?$
        description: The voice session or room in which it was ordered.
    examples:
      - phone: '9876543210'
        orderType: delivery
        items: [{dishName: Dal Makhani, dishType: veg, quantity: 2, price: 249.5}]

  StatusRequest:
    properties:
      status: OrderStatus
      takeBack?:
        type: boolean | null
        default: false
        description: Whether the last step was a mistake, and the order returns to this status.
      reason?:
        anyOf: [Reason, {type: string | null, maxLength: 0}]
        description: Why it is cancelled. Ignored with any other status.
    examples: [{status: confirmed}]

  Reason:
    type: string
    minLength: 1
    maxLength: 200
    pattern: ^[^<control><bidi>]*[^\s<control><blank>][^<control><bidi>]*$
    description: Free text for the guests.
