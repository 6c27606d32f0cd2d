description: For customers with a link to their own page.

operations:
  GET /v1/me/notices:
    id: getMyNotices
    summary: List who gets notifications, and read the key for subscribing
    responses:
      200: {description: The subscriptions., body: PushSubscriptions}

  PUT /v1/me/notices:
    id: putMyNotices
    summary: Subscribe a browser, or change what it gets
    description: The body is the browser's `PushSubscription` as JSON, with what its user wants.
    body: PushSubscriptionRequest
    retry: safe
    responses:
      200: {description: The subscription., body: PushSubscription}
    errors: [LimitExceeded]

  DELETE /v1/me/notices/{browser}:
    id: deleteMyNotices
    summary: End a browser's subscription
    description: Doing it again changes nothing.
    retry: safe
    responses: {204: Done}

  GET /v1/me:
    id: getMe
    summary: Read the link's customer
    responses:
      200: {description: The customer., body: Customer}
    errors: [CustomerNotFound]

  PATCH /v1/me:
    id: changeMe
    summary: Change the customer's name, email or addresses
    body:
      properties:
        name?: Name | null
        email?: {type: string | null, maxLength: 254, description: An empty one removes it.}
        addresses?:
          type: array | null
          maxItems: 20
          description: All of them, with at most one for `home` and one for `work`. The first is the default unless another says so.
          items:
            properties:
              label: AddressLabel
              isDefault?: boolean | null
              address: Address
    retry: safe
    responses:
      200: {description: The customer., body: Customer}
    errors: [CustomerNotFound]

  GET /v1/me/orders:
    id: getMyOrders
    summary: The customer's orders, shared ones included, newest first
    description: Those that they have placed, or that contain their dishes.
    parameters: [pageSize, pageToken]
    responses: {200: OrderPage}
    errors: [CustomerNotFound]

  GET /v1/me/collaborative-orders/{order}:
    id: getMyPlace
    summary: Read the customer's place in an order
    description: For an order that they have joined. `roomUrl` has a new token.
    responses: {200: GuestEntry}
    errors: [NotParticipant, OrderNotFound]

  GET /v1/me/circles:
    id: getMyCircles
    summary: List the customer's circles
    parameters: [pageSize, pageToken]
    responses:
      200:
        description: A page.
        body:
          properties:
            circles: {type: array, items: OwnCircle, maxItems: 200}
            nextPageToken?: {type: string, description: Missing on the last page.}
    errors: [CustomerNotFound]

  POST /v1/me/circles:
    id: createMyCircle
    summary: Create a circle
    parameters: [idempotencyKey]
    body:
      properties:
        name: Name
        type: CircleType
    responses: {201: OwnCircle}
    errors: [CustomerNotFound, TooMany, InvalidOrRepeated]

  DELETE /v1/me/circles/{circle}:
    id: leaveCircle
    summary: Leave a circle, or decline an invitation
    description: If the owner leaves, the longest member becomes the owner. Without members the circle is closed.
    retry: safe
    responses: {204: Done}
    errors: [NotMember, CircleNotFound, RoomUnavailable]

  POST /v1/me/circles/{circle}/members:
    id: inviteToMyCircle
    summary: Invite somebody to a circle
    description: The invitation counts for nothing until they accept it.
    body:
      properties:
        phone: Phone
        name?: string | null
    retry: safe
    responses: {200: OwnCircle}
    errors: [NotMember, CircleNotFound, CircleRefused]

  POST /v1/me/circles/{circle}/accept:
    id: acceptMyInvitation
    summary: Accept an invitation to a circle
    retry: safe
    responses: {200: OwnCircle}
    errors: [NotMember, CircleNotFound, CircleRefused]

  POST /v1/me/circles/{circle}/order:
    id: enterOrderOfMyCircle
    summary: Join the circle's order, or start it
    description: It also accepts an invitation from a page.
    retry: safe
    responses: {200: GuestEntry}
    errors: [NotMember, CircleNotFound, CircleClosed]

responses:
  GuestEntry: {description: The guest's place., body: GuestEntry}
  OwnCircle: {description: The circle., body: OwnCircle}

schemas:
  OwnCircle:
    description: A circle as one of its members sees it.
    properties:
      id: Id
      name: Name
      type: CircleType
      status: {type: string, enum: [active, closed]}
      members:
        type: array
        maxItems: 100
        items:
          properties:
            name?: string
            phone?: {type: string, description: 'The last two digits, until they have accepted.'}
            role: {type: string, enum: [owner, member]}
            status: {type: string, enum: [invited, accepted]}
            isYou?: boolean
      activeOrders: {type: array, items: Id, description: Running collaborative orders.}
