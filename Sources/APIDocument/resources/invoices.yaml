description: Tax invoices and credit notes.

operations:
  POST /v1/tenants/{tenant}/orders/{order}/invoices:
    id: issueInvoice
    summary: Issue an order's invoice before it is served or paid
    description: >-
      If it has one, nothing changes. An order at a table shares it with the other rounds. An order that was cancelled
      without an invoice gets 409.
    retry: safe
    responses: {200: Invoices}
    errors: [OrderNotFound, InvalidTransition]

  GET /v1/tenants/{tenant}/orders/{order}/invoices:
    id: getInvoicesOfOrder
    summary: Read an order's invoices and credit notes
    responses: {200: Invoices}
    errors: [OrderNotFound]

  GET /v1/tenants/{tenant}/orders/{order}/pro-forma:
    id: getProForma
    summary: Read an order's bill without issuing an invoice
    responses:
      200: {description: What one invoice for the order or its table would show now., body: ProForma}
    errors: [OrderNotFound, InvalidTransition]

  PUT /v1/tenants/{tenant}/orders/{order}/buyer:
    id: setBuyer
    summary: Name a business on an order's invoice
    description: Only before the invoice is issued.
    body: BuyerRequest
    retry: safe
    responses: {204: Done}
    errors: [OrderNotFound, NotNow]

  DELETE /v1/tenants/{tenant}/orders/{order}/buyer:
    id: removeBuyer
    summary: Remove the business before the invoice is issued
    retry: safe
    responses: {204: Done}
    errors: [OrderNotFound, NotNow]

  GET /v1/tenants/{tenant}/invoices:
    id: listInvoices
    summary: List invoices and credit notes, newest first
    parameters: [from, to, day, invoiceTime, pageSize, pageToken]
    responses:
      200:
        description: A page of them.
        body:
          properties:
            invoices: {type: array, items: Invoice, maxItems: 200}
            nextPageToken?: {type: string, description: Missing on the last page.}

  GET /v1/tenants/{tenant}/invoices/export:
    id: exportInvoices
    summary: Save invoices and credit notes as a CSV file
    description: At most 1 000 000, oldest first. The amounts of credit notes are negative. The file is streamed.
    parameters: [from, to, day, invoiceTime, invoiceDetails]
    responses:
      200: {description: The file., headers: [Content-Disposition], body: {text/csv: string}}
    errors: [LimitExceeded, Invalid, FilesWaiting]

  GET /v1/tenants/{tenant}/invoices/{invoice}:
    id: getInvoice
    summary: Read an invoice or a credit note
    responses:
      200: {description: The invoice., body: Invoice}
    errors: [InvoiceNotFound]

  GET /v1/rooms/{room}/invoices:
    id: getInvoicesOfRoom
    summary: Read the invoices and credit notes of a room's order or table
    parameters: [participantQuery]
    responses: {200: Invoices}

parameters:
  invoice: {name: invoice, in: path, schema: Id}
  invoiceDetails:
    name: details
    in: query
    schema: {type: string}
    description: '`true` adds columns for the taxable value at each rate, write-offs and the buyer.'
    example: 'true'
  invoiceTime:
    name: by
    in: query
    schema: {type: string, enum: [issued, ordered], default: issued}
    description: "Which time must be in the period: the invoice's, or that of its order, as in the figures."
    example: issued

responses:
  Invoices:
    description: Invoices and credit notes, oldest first.
    body:
      properties:
        invoices: {type: array, items: Invoice}

errors:
  InvoiceNotFound: {status: 404, codes: [invoice_not_found, not_found], description: There is no such invoice.}

schemas:
  BuyerRequest:
    properties:
      name: Name
      taxNumber: {type: string, minLength: 1, description: For INR a GSTIN with its check digit.}
      address?: {anyOf: [Note, {type: string | null, maxLength: 0}]}
    examples: [{name: Example Traders, taxNumber: 29AAAAA0000A1ZY}]

  ProForma:
    description: An invoice's contents, without a number.
    properties: &contents
      issuedAt: Time
      orderedAt: {allOf: [Time], description: When the first of its orders was placed.}
      seller:
        properties:
          name: string
          address?: string
          phone?: string
          taxNumber?: string
          timeZone?: string
          footer?: string
          fssaiNumber?: string
          isComposition?: {type: boolean, description: Without taxes it is a bill of supply.}
        description: The restaurant when it was issued.
      buyer?:
        properties:
          name: string
          taxNumber: string
          address?: string
      orders:
        type: array
        items:
          properties:
            id: string
            number?: integer
      orderType: OrderType
      table?: string
      corrects?:
        type: array
        items:
          properties:
            number: string
            issuedAt: Time
        description: The invoices that it takes from or adds to.
      currency: Currency
      items:
        type: array
        items:
          properties:
            dishName: string
            size?: string
            options?: {type: array, items: Choice}
            quantity: {type: integer, description: Negative for a dish that is set against the others.}
            price: Amount
            amount: number
      itemsTotal: number
      discount: number
      adjustment:
        type: number
        description: What no line explains, such as money given back in a provider's dashboard.
      taxableValue:
        type: number
        description: >-
          `itemsTotal` − `discount` + `adjustment` − the taxes that the dishes include. It counts untaxed dishes, and no
          delivery fee: `taxGroups` has what each rate is on.
      taxes:
        type: array
        items:
          properties:
            name?: {type: string, description: Missing for a tax that is a fixed amount.}
            rate?: {type: number, description: In percent.}
            included: {type: boolean, description: Whether the prices include it.}
            amount: number
      taxGroups?:
        type: array
        description: The dishes and fees by their rates. Missing if all taxes are on `taxableValue`.
        items:
          properties:
            rates: {type: array, items: TaxRate}
            taxableValue: number
            tax: number
      delivery: {type: number, description: Without tax.}
      deliveryTax?: {type: number, description: The part of the taxes that the delivery fee included.}
      tip: number
      total: {allOf: [Amount], description: '`taxableValue` + all taxes + `delivery` + `tip`.'}

  Invoice:
    description: >-
      An invoice or a credit note. It never changes. Amounts are in major units; a credit note's are what it takes back.
    properties:
      id: Id
      tenantId: string
      kind: {type: string, enum: [invoice, credit_note]}
      number:
        type: string
        pattern: ^[A-Za-z0-9/-]{1,16}$
        examples: [26-27/000123]
        description: Such as `26-27/000123`.
      <<: *contents
