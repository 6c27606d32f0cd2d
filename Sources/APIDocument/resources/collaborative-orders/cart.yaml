schemas:
  Participant:
    properties:
      id: ParticipantId
      name: string
      phone?: {type: string, pattern: '^\*{8}[0-9]{2}$', description: The last two digits.}
      role: {type: string, enum: [owner, member]}
      isOnline?: boolean
      ready: boolean
      joinedAt: Time

  CartItem:
    properties:
      id: string
      dishName: Name
      dishType: DishType
      quantity: {type: integer, minimum: 1, maximum: 99}
      price: Price
      itemTotal: Amount
      customization?: Note
      size?: string
      options?: {type: array, items: Choice}
      notedOptions?:
        type: array
        items: string
        description: The menu's options that `customization` asks for, and that the price includes.
      taxClass?: string
      addedBy: ParticipantId
      addedByName: string
      addedAt: Time

  Charge:
    properties:
      amount: Amount
      allocation: {type: string, enum: [proportional, equal]}

  Tax:
    properties:
      amount: Amount
      allocation: {type: string, enum: [proportional, equal]}
      rates?:
        type: array
        items: TaxRate
        minItems: 1
        maxItems: 10
        description: What the amount is calculated from. Missing if the tax was set as an amount.
      included?:
        type: boolean
        description: "Only in a menu's charges: the prices include the rates, and orders get no tax."
      takeawayRates?: {type: array, items: TaxRate, description: Only in a menu's charges.}
      classes?: {type: array, items: TaxClass, description: Only in a menu's charges.}
      deliveryFee?: {allOf: [DeliveryFeeTax], description: Only in a menu's charges.}
      rules?:
        description: In place of `rates` in an order with tax classes or a taxed fee. The rates are for the order's type.
        properties:
          rates: {type: array, items: TaxRate}
          classes: {type: array, items: TaxClass}
          deliveryFee: DeliveryFeeTax
          included: boolean

  TaxClass:
    description: See docs/restaurant/invoices.md.
    properties:
      name: Name
      rates: {type: array, items: TaxRate, maxItems: 10, description: Empty if it is exempt.}
      takeawayRates?: {type: array | null, items: TaxRate, maxItems: 10, description: Also for deliveries.}
      sections?: {type: array | null, items: string, maxItems: 2000}
      dishes?: {type: array | null, items: string, maxItems: 2000, description: Their ids.}

  DeliveryFeeTax: {type: string, enum: [untaxed, standard, proportional]}

  TaxRate:
    description: A tax in percent of the dishes minus the discount, rounded half up to a minor unit.
    properties:
      name: Name
      rate: {type: number, minimum: 0, maximum: 100, description: 'In percent, with at most 3 decimals.'}

  ChargeRequest:
    anyOf:
      - 'null'
      - Price
      - properties:
          amount: Price
          allocation?: {type: string | null, enum: [proportional, equal, null]}

  Share:
    properties:
      participantId: ParticipantId
      participantName: string
      amount: Amount

  OrderState:
    description: An order as its participants see it.
    properties:
      circleId: string
      tenantId: string
      sessionId: {type: string, description: The room's name.}
      initiatedBy: ParticipantId
      ownerId?: ParticipantId
      currency?: Currency
      participants?: {type: array, items: Participant, maxItems: 200}
      items?: {type: array, items: CartItem, maxItems: 500}
      leftOut?:
        type: array
        items: CartItem
        description: Items that were sold out or gone when the deadline placed the order.
      charges?:
        properties:
          tax?: Tax
          delivery?: Charge
          tip?: Charge
          discount?: Charge
      total?: Amount
      splitType?: {type: string, enum: [equal, itemized, custom, percentage, shares]}
      splitDetails?:
        type: array
        items:
          properties:
            participantId: ParticipantId
            amount?: Amount
            percentage?: {type: number, minimum: 0, maximum: 100}
            shares?: {type: integer, minimum: 0, maximum: 1000000}
      table?: {type: string, description: Only in the list of a tenant's running orders.}
      dietaryNotes?: {type: object, additionalProperties: string, description: 'Allergies and diets, by participant.'}
      excludesOnlookers?: {type: boolean, description: "True while the split is that of the circle's last order. Who has only looked in pays nothing."}
      payers?:
        type: array
        description: Who pays for whom.
        items:
          properties:
            participantId: ParticipantId
            payerId: ParticipantId
      shares?: {type: array, items: Share, description: Each participant's share; only in a finalized order.}
      fulfilment?:
        description: >-
          Where and when the order is wanted; missing until the host has chosen. The fee is `charges.delivery`.
        properties:
          orderType: OrderType
          wantedAt?: Time
          minimum: Amount
          isComplete: {type: boolean, description: Whether the contact has all that this type needs.}
      status: SharedStatus
      deadline?: Time
      limits?:
        properties:
          maxItems: integer
          maxParticipants: integer
          maxTotal?: Amount
          maxPerPerson?: Amount
          atDeadline?: {type: string, enum: [finalize]}
      editing?: {type: string, enum: [everyone, own]}
      createdAt: Time
      updatedAt: Time
      finalizedAt?: Time
      warning?:
        description: 'With the code `token_without_tenant`: the restaurant will not get this order.'
        properties:
          code: string
          message: string
