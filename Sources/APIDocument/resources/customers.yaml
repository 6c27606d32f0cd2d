description: Who orders.

operations:
  POST /v1/tenants/{tenant}/customers:
    id: upsertCustomer
    summary: Create a customer, or change the given fields
    description: Missing fields stay unchanged.
    parameters: [ifMatch, ifNoneMatch]
    body: CustomerRequest
    retry: safe
    responses:
      200: {description: 'The customer, changed.', headers: [ETag], body: CustomerAnswer}
      201:
        description: A new customer.
        headers: [ETag]
        body: CustomerAnswer
        links:
          customer:
            operationId: getCustomer
            parameters: {tenant: $request.path.tenant, phone: $response.body#/customer/phone}
    errors: [LimitExceeded]

  GET /v1/tenants/{tenant}/customers/{phone}:
    id: getCustomer
    summary: Read a customer
    parameters: [ifMatch, ifNoneMatch]
    responses:
      200: {description: The customer., headers: [ETag], body: Customer}
    errors: [CustomerNotFound]

  DELETE /v1/tenants/{tenant}/customers/{phone}:
    id: eraseCustomer
    summary: Erase a customer
    description: >-
      Their orders stay under a pseudonym. Another member becomes the owner of their circles, or the circle is closed.
      See docs/operate/personal-data.md#erasing-a-customer.
    parameters: [ifMatch, ifNoneMatch]
    retry: safe
    responses: {204: Done}
    errors: [CustomerNotFound, RoomUnavailable]

  GET /v1/tenants/{tenant}/customers/{phone}/export:
    id: exportCustomer
    summary: Export a customer with their circles and orders
    description: For what is left out, see docs/operate/personal-data.md#exporting-a-customer.
    responses:
      200:
        description: The data, consistent at one moment.
        body:
          properties:
            exportedAt: Time
            customer: Customer
            circles: {type: array, items: Membership}
            orders: {type: array, items: Order}
            contacts?: {type: array, items: Contact, description: Those that were entered with their number.}
    errors: [CustomerNotFound]

  GET /v1/tenants/{tenant}/customers/{phone}/orders:
    id: getCustomerOrders
    summary: A customer's orders, newest first
    parameters: [pageSize, pageToken]
    responses: {200: OrderPage}
    errors: [CustomerNotFound]

  GET /v1/tenants/{tenant}/customers/{phone}/circles:
    id: getCustomerCircles
    summary: A customer's circles, last joined first
    description: Without invitations from a page that they have not accepted.
    parameters: [pageSize, pageToken]
    responses:
      200:
        description: A page.
        body:
          properties:
            circles: {type: array, items: Circle, maxItems: 200}
            nextPageToken?: {type: string, description: Missing on the last page.}
    errors: [CustomerNotFound]

  POST /v1/tenants/{tenant}/customers/{phone}/links:
    id: createCustomerLink
    summary: Create a link to a customer's own page
    description: It gives access to the customer's circles and orders for 30 days.
    retry: safe
    responses:
      201:
        description: The link.
        body:
          properties:
            url: string
            expiresAt: Time
            internationalPhone?:
              type: string
              description: Where to send it, in E.164. Missing if the number is none of the restaurant's country.
    errors: [CustomerNotFound]

  DELETE /v1/tenants/{tenant}/customers/{phone}/links:
    id: revokeCustomerLinks
    summary: Revoke all links to a customer's own page
    description: Browsers that have opened one no longer get the customer's notifications. Later links work.
    retry: safe
    responses: {204: Done}
    errors: [CustomerNotFound]

  POST /v1/tenants/{tenant}/customers/search:
    id: findCustomers
    summary: Find customers by a part of their name or number
    body: CustomerSearch
    retry: safe
    responses:
      200:
        description: At most 50, last changed first.
        body:
          properties:
            customers: {type: array, maxItems: 50, items: Customer}

  PUT /v1/tenants/{tenant}/customers/{phone}/phone:
    id: changeCustomerNumber
    summary: Give a customer another number
    description: If there is a customer with that number already, both become one.
    parameters: [ifMatch, ifNoneMatch]
    body: NumberRequest
    retry: safe
    responses:
      200: {description: The customer., headers: [ETag], body: Customer}
    errors: [CustomerNotFound]

responses:
  OrderPage:
    description: A page of orders.
    body:
      properties:
        orders: {type: array, items: Order, maxItems: 200}
        nextPageToken?: {type: string, description: Missing on the last page.}

schemas:
  AddressPart:
    type: string | null
    maxLength: 120
    pattern: ^([^<control><bidi>]*[^\s<control><blank>][^<control><bidi>]*)?$

  Address:
    description: At least one field is required. Empty fields count as missing.
    properties:
      street?: AddressPart
      apartment?: AddressPart
      city?: AddressPart
      state?: AddressPart
      pincode?: AddressPart
      landmark?: AddressPart
    anyOf:
      - properties:
          street: string
      - properties:
          apartment: string
      - properties:
          city: string
      - properties:
          state: string
      - properties:
          pincode: string
      - properties:
          landmark: string
    examples: [{street: 12 MG Road, city: Pune, pincode: '411001'}]

  AddressLabel: {type: string, enum: [home, work, other]}

  Customer:
    properties:
      id: {type: string, description: '`{tenant}_{phone}`'}
      tenantId: string
      phone: Phone
      name: Name
      email?: string
      language?: NoticeLanguage
      deliveryAddress?: Address
      addresses:
        type: array
        items:
          properties:
            label: AddressLabel
            isDefault: boolean
            address: Address
        maxItems: 20
      isVerified:
        type: boolean
        description: False for customers who were invited and have not given their name themselves.
      createdAt: Time
      updatedAt: Time
      version: Version

  CustomerRequest:
    properties:
      phone: Phone
      name?:
        type: string | null
        maxLength: 120
        pattern: ^([^<control><bidi>]*[^\s<control><blank>][^<control><bidi>]*)?$
        description: Required for a new customer.
      email?: {type: string | null, maxLength: 254, pattern: '^([^@\s<control><bidi>]+@[^@\s<control><bidi>]+)?$'}
      language?: {type: string | null, enum: [en, hi, '', null], description: In which notifications are written.}
      deliveryAddress?: Address | null
      addressLabel?: {type: string | null, enum: [home, work, other, '', null], default: home}
    examples: [{phone: '9876543210', name: Asha, email: asha@example.com, deliveryAddress: {city: Pune}}]

  CustomerAnswer:
    properties:
      customerId: string
      isNew: boolean
      customer: Customer

  CustomerSearch:
    properties:
      text: {type: string, maxLength: 200, description: A part of the name or the number.}
    examples: [{text: asha}]

  NumberRequest:
    properties:
      phone: Phone
    examples: [{phone: '9876543219'}]
