description: Order types, times, contacts and pauses.

operations:
  PUT /v1/tenants/{tenant}/pause:
    id: pauseOrders
    summary: Pause orders
    description: Tables and staff go on ordering, and guests can order for a time after the pause.
    body: PauseRequest
    retry:
      unsafe: The minutes count from the repeat, so the pause ends later. If that matters, read `GET /settings` first.
    responses: {200: Settings}

  DELETE /v1/tenants/{tenant}/pause:
    id: resumeOrders
    summary: End a pause
    retry: safe
    responses: {200: Settings}

  GET /v1/restaurants/{tenant}/times:
    id: getTimes
    summary: When a restaurant takes orders
    parameters:
      - {name: orderType, in: query, description: 'Default: the first that the restaurant offers.', schema: OrderType}
    responses:
      200: {description: The times., body: Times}
    errors: [Invalid]

  GET /v1/rooms/{room}/fulfilment:
    id: getFulfilment
    summary: Read where and when a room's order is wanted
    parameters: [participantQuery]
    responses: {200: Fulfilment}
    errors: [NotParticipant, OrderNotFound, Invalid]

  PUT /v1/rooms/{room}/fulfilment:
    id: setFulfilment
    summary: Say where and when, as the host
    description: >-
      The contact may be incomplete. An order for now and an unchanged time are accepted also while they cannot be
      placed.
    parameters: [participantQuery]
    body: FulfilmentRequest
    retry: safe
    responses: {200: Fulfilment}
    errors: [NotParticipant, OrderNotFound, NotFulfilled]

  POST /v1/rooms/{room}/fulfilment/hold:
    id: holdTime
    summary: Keep the order's quarter of an hour, as the host
    description: For three minutes. An order that is finalized without it gets the next free quarter.
    parameters: [participantQuery]
    retry:
      unsafe: The three minutes begin again. Repeat it anyway.
    responses:
      200:
        description: When the guests can expect their food.
        body:
          properties:
            expectedAt: Time
    errors: [NotParticipant, OrderNotFound, NotFulfilled, Invalid]

responses:
  Fulfilment: {description: Where and when the order is wanted., body: Fulfilment}

errors:
  NotFulfilled:
    status: 409
    codes:
      [type_not_offered, outside_area, time_unavailable, time_full, restaurant_closed, orders_paused, contact_missing,
      limit_exceeded, order_ended, order_finalized, order_cancelled, order_expired]
    description: The restaurant does not take the order like this, or it has ended.

schemas:
  ServiceSettings:
    description: >-
      Which orders a restaurant takes. It is replaced as a whole, and missing while it has only defaults. With
      `openingHours`, takeaway, delivery and `refusesWhileClosed` need a `timeZone`.
    properties:
      orderTypes?: {type: array, items: OrderType, minItems: 1, default: [dine-in]}
      deliveryAreas?:
        type: array
        items:
          properties:
            pincodes:
              type: array
              items: {type: string, minLength: 1}
              minItems: 1
              maxItems: 1000
              description: >-
                Postal codes, prefixes (`560*`, `NG1`), ranges (`560001-560010`) or names of districts. Each has at most
                60 characters, and is in one area only. The most specific entry decides.
            fee?:
              type: number
              minimum: 0
              maximum: 10000000
              description: In major units of the menu's currency.
              default: 0
            minimum?:
              type: number
              minimum: 0
              maximum: 10000000
              description: In major units of the menu's currency.
              default: 0
        maxItems: 100
        description: "None: everywhere, at the menu's delivery charge."
      ordersPerQuarter?:
        type: integer
        minimum: 1
        maximum: 1000
        description: 'How many orders get their food in a quarter of an hour. Missing: any number.'
      preparationMinutes?:
        type: integer
        minimum: 1
        maximum: 240
        description: From the kitchen's start until the food is ready.
        default: 20
      deliveryMinutes?: {type: integer, minimum: 0, maximum: 240, description: The rider's way., default: 20}
      daysAhead?:
        type: integer
        minimum: 0
        maximum: 7
        description: For how many days after today guests may order.
        default: 2
      refusesWhileClosed?:
        type: boolean
        description: Whether orders for now are refused outside of the opening hours.
      staffOpenTables?:
        type: boolean
        description: Whether a table's code only works after staff have opened the table.
      tablesPay?:
        type: string
        enum: [atEnd, eachRound]
        description: 'Missing: at the end, unless the kitchen waits for payments or the store is from before 0.3.0.'

  PauseRequest:
    properties:
      minutes: {type: integer, minimum: 1, maximum: 1440, description: From now.}
    examples: [{minutes: 20}]

  Times:
    properties:
      now: {type: boolean, description: Whether an order for now is taken.}
      expectedAt?: {allOf: [Time], description: 'When it would arrive, if it is taken.'}
      closure?:
        description: Why it is not taken, and until when.
        properties:
          reason: {type: string, enum: [closed, paused, full]}
          until: Time
      times:
        type: array
        items:
          properties:
            at: Time
            isFull: boolean
        description: The quarters of an hour at which guests can get their food.

  Contact:
    description: Who gets an order, and where.
    properties:
      name?: Name
      phone?: Phone
      deliveryAddress?: Address
      note?: {allOf: [Note], description: For the rider.}

  ContactRequest:
    description: Empty fields count as missing.
    properties:
      name?: {anyOf: [TypedName, {type: string | null, maxLength: 0}]}
      phone?: {anyOf: [Phone, {type: string | null, maxLength: 0}]}
      deliveryAddress?:
        anyOf: [Address, {type: object | null, additionalProperties: {type: string | null, maxLength: 0}}]
      note?: {anyOf: [{allOf: [Note], description: For the rider.}, {type: string | null, maxLength: 0}]}

  Fulfilment:
    properties:
      orderType: OrderType
      wantedAt?: {allOf: [Time], description: 'Missing: as soon as possible.'}
      fee: Amount
      minimum: {allOf: [Amount], description: What the dishes must cost at least.}
      isComplete: {type: boolean, description: Whether the contact has all that this type needs.}
      contact?: {allOf: [Contact], description: Only for the participant who has entered it.}
      addressSharing?:
        description: Who else is offered the address in later orders, by name. Only for a member who hosts a running order of their circle.
        properties:
          members: {type: array, items: string, description: Who would see a new address.}
          sharedWith?: {type: array, items: string, description: "Who sees the present one, if it is the host's own."}
          authorName?: {type: string, description: "Whose it is, if it is another member's."}
          choices:
            type: array
            description: The circle's addresses that the host may see, last used first.
            items:
              properties:
                authorName?: {type: string, description: Missing for their own.}
                deliveryAddress: Address
                note?: string

  FulfilmentRequest:
    properties:
      orderType: OrderType
      wantedAt?:
        anyOf: [Time, {type: string | null, maxLength: 0}]
        description: "One of the restaurant's times. Missing: as soon as possible."
      contact?: {type: ContactRequest | null, description: 'Replaces the present one; missing: none.'}
      keepsContact?: {type: boolean | null, description: 'Instead of `contact`: it stays as it is.'}
    examples: [{orderType: takeaway, contact: {name: Asha, phone: '9876543210'}}]
