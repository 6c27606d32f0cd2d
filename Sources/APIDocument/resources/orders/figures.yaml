operations:
  GET /v1/tenants/{tenant}/figures:
    id: getFigures
    summary: What was sold in a time
    description: At most 400 steps, and the 20 dishes that sold most.
    parameters:
      - from
      - to
      - day
      - name: step
        in: query
        schema: {type: integer, minimum: 0}
        description: >-
          The length of a step in milliseconds, at least a minute. There may be 400. Required, except with `day`, for
          which the default is an hour.
        example: 3600000
    responses:
      200: {description: 'Orders and amounts by step, and the dishes that sold most.', body: Figures}
    errors: [Invalid]

schemas:
  Figures:
    properties:
      currency: Currency
      received:
        type: array
        description: >-
          The money that came in the period, less what was paid back in it, before fees. Bills that began more than 31
          days before the period are left out.
        items:
          properties:
            method: {type: string, enum: [cash, card, upi, stripe, razorpay]}
            amount: number
      taxes:
        type: array
        description: The steps' `tax` by rate, the lowest first. Taxes that are fixed amounts have only `amount`.
        items:
          properties:
            name?: string
            rate?: {type: number, description: In percent.}
            taxableValue?: {allOf: [Amount], description: The dishes and fees that have this rate.}
            amount: Amount
      reconciliation:
        description: >-
          These and the steps' `total` add up to `received`. See docs/restaurant/invoices.md#sales-and-money-received.
        properties:
          notBilled: number
          unpaid: number
          writtenOff: number
          heldForGuests: number
          chargebacks: number
          cashRounding: number
          otherPeriods: number
      steps:
        type: array
        maxItems: 400
        items:
          properties:
            from: Time
            orders: {type: integer, minimum: 0, description: Without cancelled ones.}
            total:
              type: Amount
              description: '`sales` + `tax` + `delivery` + `tips`. Once all is served, also `invoiced` − `credited`.'
            sales:
              allOf: [Amount]
              description: What the dishes cost without tax. With `tax`, `delivery` and `tips` it adds up to `total`.
            tax: Amount
            delivery: Amount
            tips: Amount
            discounts: {allOf: [Amount], description: The menu's and those of staff. They are already taken off `sales`.}
            paidBack:
              allOf: [Amount]
              description: All refunds that are done, with the rounding of cash, also for cancelled orders and changed lines.
            invoiced: {allOf: [Amount], description: 'The invoices for these orders, whenever they were issued.'}
            credited: {allOf: [Amount], description: Their credit notes.}
            refunded:
              allOf: [Amount]
              description: What guests have got back for these orders, and what 0.3.0 wrote off. It is not in `total`.
            cancelled: {type: integer, minimum: 0}
      dishes:
        type: array
        maxItems: 20
        description: Most sold first.
        items:
          properties:
            dishName: string
            quantity: {type: integer, minimum: 1}
            total: Amount
