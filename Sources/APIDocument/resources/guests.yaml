description: People without an account, and invitations.

operations:
  POST /v1/guests:
    id: enterAsGuest
    summary: Join or start an order without an account
    description: >-
      Customers may send the code of their link as bearer token. Then the order is among their own, and they may start
      one whatever the rule for guests is.
    body: GuestRequest
    retry:
      unsafe: >-
        With `tenantId` it reserves a second order. Repeat it anyway, and use the new one. With `code` or `sessionId`
        the guest gets the same place.
    responses: {200: GuestEntry}
    errors: [NoGuests, InvitationNotFound, InvitationEnded, RoomUnavailable]

  GET /v1/rooms/{room}/orders:
    id: getOrdersOfRoom
    summary: Read what has become of a room's order
    description: For participants of the room. See docs/integrate/orders.md#what-guests-see.
    parameters: [participantQuery]
    responses:
      200: {description: 'The placed orders, and the cart after all changes.', body: Outcome}
    errors: [NoGuests, InvitationNotFound]

  POST /v1/rooms/{room}/invitations:
    id: inviteGuests
    summary: Create an invitation to a room's order
    description: Needs the room token of the order's owner.
    body?: InvitationRequest
    retry:
      unsafe: >-
        It creates a second invitation, and the first stays valid. Repeat it anyway: nobody has the first link.
    responses: {201: Invitation}
    errors: [NoGuests, InvitationNotFound, TooMany]

  GET /v1/rooms/{room}/invitations:
    id: listInvitations
    summary: List the invitations to a room's order
    description: Needs the room token of the order's owner.
    responses: {200: Invitations}
    errors: [NoGuests, InvitationNotFound]

  DELETE /v1/rooms/{room}/invitations/{invitation}:
    id: withdrawInvitation
    summary: Withdraw an invitation
    description: Guests who have used it stay. Needs the room token of the order's owner.
    retry: safe
    responses: {200: Invitation}
    errors: [NoGuests, InvitationNotFound]

  POST /v1/restaurants/{tenant}/visits:
    id: findVisits
    summary: Find the ended orders in which this browser has taken part
    body:
      properties:
        sessionIds: {type: array, maxItems: 60, items: {type: string, pattern: '^[A-Za-z0-9_.:~-]{1,128}$'}}
    retry: safe
    responses:
      200:
        description: Newest first. Other rooms are left out.
        body:
          properties:
            visits: {type: array, items: Visit}

  PUT /v1/restaurants/{tenant}/visits/{room}/circle:
    id: saveGuestCircle
    summary: Save the people of an order as a circle, or rename it
    description: All of them are members at once, and the order's host is the owner.
    body:
      properties:
        name: Name
    retry: safe
    responses:
      200: {description: The visit with its circle., body: Visit}
    errors: [NotMember, CircleRefused]

  DELETE /v1/restaurants/{tenant}/visits/{room}/circle:
    id: leaveGuestCircle
    summary: Leave a circle of guests
    description: The guest stays in a running order. The circle ends with its last member.
    retry: safe
    responses: {204: Done}
    errors: [RoomUnavailable]

  POST /v1/restaurants/{tenant}/visits/{room}/next-order:
    id: enterNextOrder
    summary: Join the running order of an earlier order's people, or start it
    description: The others are notified of a new order.
    retry: safe
    responses:
      200:
        description: The caller has joined. `POST /v1/guests` gives their place for the `code`.
        body:
          properties:
            sessionId: string
            code: string
            isNew: boolean
    errors: [NextOrderForbidden, NextOrderRefused, RoomUnavailable]

  GET /v1/restaurants/{tenant}/visits/{room}/notices:
    id: getVisitNotices
    summary: List the subscriptions of an ended order, and read the key for subscribing
    description: A visit's subscriptions also work after its room is deleted.
    responses:
      200: {description: The subscriptions., body: PushSubscriptions}

  PUT /v1/restaurants/{tenant}/visits/{room}/notices:
    id: putVisitNotices
    summary: Subscribe a browser to the next orders of an earlier order's people
    description: It is the same subscription as that of the room. With the kind `choose` it gets `invited`.
    body: PushSubscriptionRequest
    retry: safe
    responses:
      200: {description: The subscription., body: PushSubscription}
    errors: [LimitExceeded]

  DELETE /v1/restaurants/{tenant}/visits/{room}/notices/{browser}:
    id: deleteVisitNotices
    summary: End a subscription of an ended order
    retry: safe
    responses: {204: Done}

  POST /v1/tenants/{tenant}/collaborative-orders/{order}/invitations:
    id: inviteGuestsOfTenant
    summary: Create an invitation to a circle's order
    body?: InvitationRequest
    retry:
      unsafe: >-
        It creates a second invitation, and the first stays valid. Repeat it anyway: nobody has the first link.
    responses: {201: Invitation}
    errors: [OrderNotFound, TooMany]

  DELETE /v1/tenants/{tenant}/invitations/{invitation}:
    id: withdrawInvitationOfTenant
    summary: Withdraw an invitation or a table's code
    retry: safe
    responses: {200: Invitation}
    errors: [InvitationNotFound]

  GET /v1/tenants/{tenant}/tables:
    id: listTables
    summary: List the tables with a code
    responses: {200: Invitations}

  PUT /v1/tenants/{tenant}/tables/{table}:
    id: putTable
    summary: Get a table's code
    description: Guests who scan it join the table's order, or start one. The code stays the same until it is withdrawn.
    retry: safe
    responses: {200: Invitation, 201: Invitation}
    errors: [Invalid]

  POST /v1/tenants/{tenant}/tables/{table}/replace:
    id: replaceTableCode
    summary: Withdraw a table's code and create another one
    description: The new code starts a new order. Guests who are ordering can go on. The table is cleared.
    retry:
      unsafe: >-
        It withdraws the new code, too, and clears the table again. Get the current code with `PUT /tables/{table}`
        instead.
    responses: {201: Invitation}
    errors: [InvitationNotFound]

  POST /v1/tenants/{tenant}/tables/{table}/clear:
    id: clearTable
    summary: End a table's sitting, so that the next guests start a new order
    retry: safe
    responses: {204: Done}
    errors: [InvitationNotFound]

parameters:
  invitation:
    name: invitation
    in: path
    description: An invitation's `id`.
    schema: {type: string, minLength: 1, maxLength: 200}

responses:
  Invitation: {description: The invitation., body: Invitation}
  Invitations: {description: 'All invitations, oldest first.', body: Invitations}

errors:
  InvitationNotFound:
    status: 404
    codes: [invitation_not_found, order_not_found, not_found]
    description: There is no such invitation.
  InvitationEnded:
    status: 409
    codes:
      [too_many_orders, invitation_ended, limit_exceeded, order_locked, order_finalized, order_cancelled, order_expired,
      table_closed]
    description: >-
      The invitation or the order has ended, the invitation has no places left, too many orders were started, or staff
      have not opened the table.
  TooMany:
    status: 409
    codes: [limit_exceeded, too_many_circles, too_many_invitations]
    description: Too many were created; `detail` names the limit.
  NextOrderForbidden:
    status: 403
    codes: [not_member, no_guests, removed]
    description: The browser may not take part.
  NextOrderRefused:
    status: 409
    codes: [too_many_orders, invitation_ended, order_locked, order_expired, limit_exceeded]
    description: The order cannot be started or joined now.

schemas:
  PlacedSummary:
    properties:
      id: string
      number?: integer
      status: OrderStatus

  Visit:
    properties:
      sessionId: string
      participantId: ParticipantId
      order: CollaborativeOrder
      isWaiting?: {type: boolean, description: True while the kitchen waits for payments; otherwise missing.}
      placed: {type: array, items: PlacedSummary}
      owed?: {type: number, description: 'What the guest still has to pay, if anything. At a table it is for all rounds.'}
      claimed?: {type: number, description: The part of `owed` whose UPI payment staff are checking.}
      circle?:
        properties:
          name: Name
          members:
            type: array
            items:
              properties:
                name: string
                isYou: boolean
          isOrdering: boolean
        description: If its people were saved, and the browser has not left them.

  GuestRule:
    type: string
    enum: [nobody, invited, anybody]
    description: >-
      Who may take part without an account: nobody; people with an invitation; or anybody, who may also start orders.
      Default: `invited`, and `anybody` in open mode.

  GuestRequest:
    properties:
      guest:
        type: string
        minLength: 16
        maxLength: 200
        description: A secret that the guest's browser has created and keeps. In an order it identifies one participant.
      code?: {type: string | null, description: "An invitation's code: the part of its URL after `#`."}
      tenantId?: {type: string | null, description: 'Starts an order at this restaurant, instead of `code`.'}
      name?: {type: string | null, description: Joins at once with this name. Required for a circle's order.}
      sessionId?:
        type: string | null
        description: Returns to an order in which this guest takes part, even if the invitation has ended.
    examples: [{guest: 5w9ifsq6pm8xo3jwx5ql95a3zpx, tenantId: spice-garden}]

  GuestEntry:
    description: A guest's place in an order.
    properties:
      tenantId: string
      sessionId: string
      participantId: ParticipantId
      roomUrl: {type: string, description: 'The WebSocket URL for this guest, as in `Seat`.'}
      memberId?: {type: Id, description: "From `POST /v1/guests`, for a member of the order's circle."}
      invitation?: Invitation
      isNew?: {type: boolean, description: Whether this request has started the order.}

  Invitation:
    properties:
      id: Id
      tenantId: string
      sessionId?: {type: string, description: The order's room.}
      table?: {type: string, description: The table whose order it opens.}
      url?: {type: string, description: The link for guests. It is a secret.}
      qr?: {type: string, description: 'The link as a QR code, in SVG.'}
      createdAt: Time
      expiresAt?: Time
      maxGuests?: {type: integer, minimum: 1}
      guests?: {type: integer, minimum: 0, description: 'The number of guests so far, if they are counted.'}
      withdrawnAt?: Time

  InvitationRequest:
    properties:
      expiresAt?: Time | null
      maxGuests?: {type: integer | null, minimum: 1}
    examples: [{maxGuests: 8}]

  Invitations:
    properties:
      invitations: {type: array, items: Invitation}
