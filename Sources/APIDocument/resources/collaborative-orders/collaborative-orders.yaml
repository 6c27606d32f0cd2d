description: What a circle orders together.

operations:
  POST /v1/tenants/{tenant}/circles/{circle}/collaborative-orders:
    id: startCollaborativeOrder
    summary: Start the circle's order, or join the running one
    description: The member who starts it is its owner.
    body: StartRequest
    retry: safe
    responses:
      200: Seat
      201:
        description: A new order.
        body: Seat
        links:
          order:
            operationId: getCollaborativeOrder
            parameters: {tenant: $request.path.tenant, order: $response.body#/id}
          join:
            operationId: joinCollaborativeOrder
            parameters: {tenant: $request.path.tenant, order: $response.body#/id}
          add:
            operationId: addItemToCollaborativeOrder
            parameters: {tenant: $request.path.tenant, order: $response.body#/id}
          split: {operationId: previewSplit, parameters: {tenant: $request.path.tenant, order: $response.body#/id}}
          finalize:
            operationId: finalizeCollaborativeOrder
            parameters: {tenant: $request.path.tenant, order: $response.body#/id}
    errors: [NotParticipant, CircleNotFound, CircleClosed, RoomUnavailable]

  GET /v1/tenants/{tenant}/circles/{circle}/collaborative-orders:
    id: listCollaborativeOrders
    summary: A circle's orders with a status, newest first
    parameters:
      - name: status
        in: query
        schema: {type: string, enum: [active, locked, finalized, cancelled, expired], default: active}
      - pageSize
      - pageToken
    responses:
      200:
        description: A page.
        body:
          properties:
            collaborativeOrders: {type: array, items: CollaborativeOrder, maxItems: 200}
            nextPageToken?: {type: string, description: Missing on the last page.}
    errors: [CircleNotFound]

  GET /v1/tenants/{tenant}/collaborative-orders/{order}:
    id: getCollaborativeOrder
    summary: Read an order
    description: Its room's state, or its result after the end.
    responses: {200: CollaborativeOrderNow}
    errors: [OrderNotFound, RoomUnavailable]

  POST /v1/tenants/{tenant}/collaborative-orders/{order}/participants:
    id: joinCollaborativeOrder
    summary: Add a member of the circle to an order
    body: JoinRequest
    retry: safe
    responses: {200: Seat}
    errors: [NotParticipant, OrderNotFound, CircleClosed, RoomUnavailable]

  POST /v1/tenants/{tenant}/collaborative-orders/{order}/items:
    id: addItemToCollaborativeOrder
    summary: Add a dish
    description: Missing fields of the dish are taken from the menu.
    parameters: [idempotencyKey]
    body: AddItemRequest
    responses: {200: CollaborativeOrderNow}
    errors: [NotParticipant, PartNotFound, OrderRefused, InvalidOperation, RoomUnavailable]

  POST /v1/tenants/{tenant}/collaborative-orders/{order}/charges:
    id: setChargesOfCollaborativeOrder
    summary: Set this order's charges
    description: Missing charges stay unchanged; 0 removes a charge.
    parameters: [idempotencyKey]
    body: ChargesRequest
    retry: safe
    responses: {200: CollaborativeOrderNow}
    errors: [NotParticipant, PartNotFound, OrderRefused, InvalidOperation, RoomUnavailable]

  POST /v1/tenants/{tenant}/collaborative-orders/{order}/finalize:
    id: finalizeCollaborativeOrder
    summary: Finalize an order and place it with the kitchen
    description: Only the owner may do this. The placed orders can be read as soon as the response has arrived.
    parameters: [idempotencyKey]
    body: FinalizeRequest
    retry:
      safe: A repeat places nothing more, also without a key.
    responses: {200: CollaborativeOrderNow}
    errors: [NotParticipant, PartNotFound, OrderRefused, InvalidOperation, RoomUnavailable]

  GET /v1/tenants/{tenant}/collaborative-orders/{order}/split:
    id: previewSplit
    summary: Preview each participant's share
    responses:
      200: {description: The shares., body: SplitPreview}
    errors: [OrderNotFound, InvalidOperation, RoomUnavailable]

  GET /v1/tenants/{tenant}/collaborative-orders/{order}/orders:
    id: getPlacedOrders
    summary: List the placed orders
    responses:
      200:
        description: The orders; none before the order is finalized.
        body:
          properties:
            orders: {type: array, items: Order}
    errors: [OrderNotFound]

  GET /v1/tenants/{tenant}/collaborative-orders:
    id: listRunningOrders
    summary: All running orders of a tenant, newest first
    description: With their carts.
    parameters: [pageSize, pageToken]
    responses:
      200:
        description: A page.
        body:
          properties:
            collaborativeOrders: {type: array, items: CollaborativeOrder, maxItems: 200}
            nextPageToken?: {type: string, description: Missing on the last page.}

responses:
  Seat: {description: A place in the order., body: Seat}
  CollaborativeOrderNow: {description: The order., body: CollaborativeOrderNow}

errors:
  PartNotFound:
    status: 404
    codes: [order_not_found, item_not_found, participant_not_found, not_found]
    description: Not found.
  CircleClosed:
    status: 409
    codes:
      [too_many_orders, circle_closed, limit_exceeded, order_locked, order_finalized, order_cancelled, order_ended,
      order_expired, type_not_offered, outside_area]
    description: >-
      The circle is closed, the order accepts nobody any more, a customer has started too many, or the restaurant does
      not serve them this way.
  OrderRefused:
    status: 409
    codes:
      [order_locked, order_finalized, order_cancelled, order_expired, empty_order, nothing_to_undo, host_present,
      contact_missing, below_minimum, restaurant_closed, orders_paused, dish_unavailable, limit_exceeded,
      operation_conflict, operation_expired, too_much, unstorable, command_quarantined, room_quarantined, step_paused]
    description: The order does not allow this now.
  InvalidOperation:
    status: 422
    codes:
      [invalid_field, idempotency_conflict, wrong_tenant, invalid_join, invalid_item, invalid_quantity, invalid_price,
      invalid_split, invalid_charge, invalid_limit, invalid_deadline]
    description: '`detail` names the field and the rule.'

schemas:
  SharedStatus: {type: string, enum: [active, locked, finalized, cancelled, expired]}

  ChargesRequest:
    additionalProperties: false
    properties:
      tax?: ChargeRequest
      delivery?: ChargeRequest
      tip?: ChargeRequest
      discount?: ChargeRequest
    examples: [{discount: 50}]

  CollaborativeOrder:
    description: Without the cart until the room has reported it.
    allOf:
      - OrderState
      - properties:
          id: Id
          orderType: OrderType
          seq?: {type: integer, minimum: 0, description: The room's position.}

  CollaborativeOrderNow:
    description: With the cart.
    allOf: [CollaborativeOrder, {required: [ownerId, currency, participants, items, total, splitType, limits, editing]}]

  Seat:
    description: A participant's place in an order.
    properties:
      id: Id
      sessionId: string
      participantId: ParticipantId
      participantName: string
      roomUrl:
        type: string
        description: The WebSocket URL for this participant, with a token if the server requires one.
      order: CollaborativeOrderNow

  StartRequest:
    properties:
      phone: Phone
      orderType?: {type: string | null, enum: [dine-in, takeaway, delivery, '', null], default: dine-in}
    examples: [{phone: '9876543210', orderType: delivery}]

  JoinRequest:
    properties:
      phone: Phone
      orderType?: {type: string | null, enum: [dine-in, takeaway, delivery, '', null], description: Not used.}
    examples: [{phone: '9876543211'}]

  AddItemRequest:
    properties:
      phone: Phone
      id?:
        type: string | null
        maxLength: 120
        pattern: ^([^<control><bidi>]*[^\s<control><blank>][^<control><bidi>]*)?$
        description: An item with an existing id is not added again.
      dishName: Name
      dishType?: {type: string | null, enum: [veg, non-veg, '', null]}
      quantity?: {type: integer | null, minimum: 1, maximum: 99, default: 1}
      price?:
        type: number | null
        minimum: 0
        maximum: 10000000
        examples: [299.5]
        description: "Default: the menu's price."
      customization?: {anyOf: [Note, {type: string | null, maxLength: 0}]}
      size?: SizeRequest
      options?: {type: array | null, items: ChoiceRequest, maxItems: 50}
    examples: [{phone: '9876543211', dishName: Dal Makhani, dishType: veg, quantity: 2, price: 249.5}]

  FinalizeRequest:
    properties:
      phone: Phone
      orders?:
        type: string | null
        enum: [group, individual, '', null]
        default: group
        description: One order for all, or one for each participant who pays.
      seen?:
        type: integer | null
        description: The `seq` of the order that the host has confirmed. If it has changed since, the error is `order_changed`.
    examples: [{phone: '9876543210', orders: individual}]

  SplitPreview:
    description: Each participant's present share.
    properties:
      total: Amount
      splitType: {type: string, enum: [equal, itemized, custom, percentage, shares]}
      splitDetails?:
        type: array
        items:
          properties:
            participantId: ParticipantId
            amount?: Amount
            percentage?: {type: number, minimum: 0, maximum: 100}
            shares?: {type: integer, minimum: 0, maximum: 1000000}
      payers?:
        type: array
        description: Who pays for whom.
        items:
          properties:
            participantId: ParticipantId
            payerId: ParticipantId
      shares: {type: array, items: Share}
