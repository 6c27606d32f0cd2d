description: >-
  Circles and devices of somebody on a restaurant's page, who needs no account. A customer adds the code of their link. See
  docs/restaurant/circles.md.

operations:
  POST /v1/restaurants/{tenant}/circles/search:
    id: findVisitorCircles
    summary: List the visitor's circles, with those to which they are invited
    description: From this request on, the browser acts for the members that its parts in these orders have become.
    parameters: [customerLinkHeader, includeInCircles]
    body:
      properties:
        sessionIds: {type: array, maxItems: 60, items: {type: string, pattern: '^[A-Za-z0-9_.:~-]{1,128}$'}}
    retry: safe
    responses:
      200:
        description: Newest first.
        body:
          properties:
            circles: {type: array, items: VisitorCircle}
            sendsMessages: {type: boolean, description: Whether the restaurant has a webhook for `guest.notified`.}

  POST /v1/restaurants/{tenant}/circles:
    id: createVisitorCircle
    summary: Create a circle
    description: For customers, and for guests where anybody may order.
    parameters: [customerLinkHeader, idempotencyKey]
    body:
      properties:
        name: Name
        type?: {type: CircleType | null, description: 'Default: `family`.'}
        memberName?: {type: string | null, description: "A guest's name. Default: the one in `sessionId`."}
        sessionId?: {type: string | null, description: An ended order of this browser. Its other guests are invited.}
    responses: {201: VisitorCircle}
    errors: [NoGuests, OrderNotFound, TooMany, InvalidOrRepeated]

  PATCH /v1/restaurants/{tenant}/circles/{circle}:
    id: changeVisitorCircle
    summary: Rename a circle, or hand it over
    description: Only for the owner.
    parameters: [customerLinkHeader]
    body:
      properties:
        name?: Name | null
        ownerId?: {type: string | null, description: A member who has accepted.}
    retry: safe
    responses: {200: VisitorCircle}
    errors: [NotMember, CircleMemberNotFound, CircleClosed]

  POST /v1/restaurants/{tenant}/circles/{circle}/accept:
    id: acceptAsVisitor
    summary: Accept an invitation by number or from an order
    parameters: [customerLinkHeader]
    retry: safe
    responses: {200: VisitorCircle}
    errors: [NotMember, CircleNotFound, CircleRefused]

  DELETE /v1/restaurants/{tenant}/circles/{circle}/members/{memberId}:
    id: removeAsVisitor
    summary: Leave a circle, decline, or remove somebody
    description: >-
      Only the owner removes others. They leave the running order, too. Removing a member who had accepted ends all links of the
      circle and of that order. If the owner leaves, the longest member becomes the owner.
    parameters: [customerLinkHeader]
    retry: safe
    responses: {204: Done}
    errors: [NotMember, CircleNotFound, CircleClosed, RoomUnavailable]

  POST /v1/restaurants/{tenant}/circles/{circle}/invitations:
    id: createCircleLink
    summary: Get a link into a circle
    description: >-
      Without a field it is for anybody, and stays the same while it has two days left. With one it gives that person's place,
      once, and replaces their earlier link. Only the owner gets one for a member who has accepted. A link lasts seven days.
    parameters: [customerLinkHeader]
    body?:
      properties:
        phone?: {type: Phone | null, description: Also invites this customer. That counts for nothing until they accept. An unknown number becomes an unverified customer.}
        name?: {type: string | null, description: What members see until then. It is also the name of a new customer.}
        memberId?: {type: string | null, description: 'Somebody who is invited, or has lost their phone. Not together with `phone`.'}
    retry:
      unsafe: >-
        With `phone` or `memberId` it replaces that person's link, so the first stops working. Repeat it, and pass the
        new link on.
    responses:
      201:
        description: The link.
        body:
          properties:
            url: {type: string, description: 'Its code follows `#`. It is a secret.'}
            qr: {type: string, description: 'The link as a QR code, in SVG.'}
            expiresAt: Time
            isSent: {type: boolean, description: Whether this request has given the restaurant's servers a message for `phone`.}
            internationalPhone?: {type: string, description: '`phone` in E.164, if its country is known.'}
    errors: [NotMember, CircleMemberNotFound, CircleRefused]

  DELETE /v1/restaurants/{tenant}/circles/{circle}/invitations:
    id: withdrawCircleLinks
    summary: End all links of a circle
    description: Only for the owner.
    parameters: [customerLinkHeader]
    retry: safe
    responses: {204: Done}
    errors: [NotMember, CircleNotFound, CircleClosed]

  POST /v1/restaurants/{tenant}/circle-invitations/preview:
    id: previewCircleLink
    summary: Read who invites to what
    description: It changes nothing.
    parameters: [customerLinkHeader]
    body:
      properties:
        code: LinkCode
        memberName?: {type: string | null, description: The name under which the visitor wants to join.}
    retry: safe
    responses:
      200:
        description: The invitation.
        body:
          properties:
            circleName: Name
            type: CircleType
            inviterName: string
            memberCount: integer
            circleId?: {type: Id, description: Only if the visitor is a member already.}
            ownName?: {type: string, description: Their name in the circle then.}
            replacesName?: {type: string, description: The member for whose new phone the link is.}
            isNameTaken?: {type: boolean, description: True if another member is called `memberName`.}
    errors: [InvitationNotFound, CircleRefused]

  POST /v1/restaurants/{tenant}/circle-invitations/accept:
    id: joinByCircleLink
    summary: Become a member by a link
    description: >-
      Whoever takes a customer's place without that customer's own link is a guest, and gets nothing of their record. A link for
      a new phone gives the member's dietary note and shares, but no contact that they have entered.
    parameters: [customerLinkHeader]
    body:
      properties:
        code: LinkCode
        memberName?: {type: string | null, description: Required of guests.}
        merge?: MergeConfirmation | null
    retry: safe
    responses: {200: VisitorCircle}
    errors: [NoGuests, InvitationNotFound, CircleRefused, RoomUnavailable]

  POST /v1/restaurants/{tenant}/circles/{circle}/order:
    id: enterCircleOrder
    summary: Join the circle's running order, or start it
    description: >-
      A new order gets the split and the type of the last one, and the last address that its host may see. The others are
      notified. Each member gets their dietary note.
    parameters:
      - customerLinkHeader
      - name: replace_idle
        in: query
        description: If the running order `isIdle`, and the member may start one, cancel it and start another.
        schema: {type: boolean, default: false}
    retry: safe
    responses: {200: CirclePlace}
    errors: [NoGuests, CircleNotFound, CircleOrderRefused, Invalid, RoomUnavailable]

  GET /v1/restaurants/{tenant}/circles/{circle}/orders:
    id: listCircleOrders
    summary: List the orders that a circle has placed, newest first
    parameters: [customerLinkHeader, pageSize, pageToken]
    responses:
      200:
        description: A page.
        body:
          properties:
            orders: {type: array, items: CircleOrder, maxItems: 200}
            nextPageToken?: {type: string, description: Missing on the last page.}
    errors: [NotMember, CircleNotFound, CircleClosed]

  GET /v1/restaurants/{tenant}/circles/{circle}/orders/{room}:
    id: getCirclePlace
    summary: Read the member's place in an order that they have joined
    description: An unpaid share also opens after they have left, with the browser that has ordered or the customer's link.
    parameters: [customerLinkHeader]
    responses: {200: CirclePlace}
    errors: [NotParticipant, CircleNotFound, RoomUnavailable]

  GET /v1/restaurants/{tenant}/circles/{circle}/address:
    id: getMemberAddress
    summary: Read the member's own address, and who sees it
    parameters: [customerLinkHeader]
    responses: {200: MemberAddress}
    errors: [NotMember, CircleNotFound, CircleClosed]

  PUT /v1/restaurants/{tenant}/circles/{circle}/address:
    id: shareMemberAddress
    summary: Choose who sees the member's address
    parameters: [customerLinkHeader]
    body:
      properties:
        sharedWith: {type: array, maxItems: 200, items: string, description: Members' ids. It replaces the list.}
    retry: safe
    responses: {200: MemberAddress}
    errors: [NotMember, CircleMemberNotFound, CircleClosed]

  DELETE /v1/restaurants/{tenant}/circles/{circle}/address:
    id: deleteMemberAddress
    summary: Stop offering the member's address
    description: Orders that were placed keep it.
    parameters: [customerLinkHeader]
    retry: safe
    responses: {204: Done}
    errors: [NotMember, CircleNotFound, CircleClosed]

  PATCH /v1/restaurants/{tenant}/device:
    id: renameVisitor
    summary: Change a guest's name in all their circles
    body:
      properties:
        name: Name
    retry: safe
    responses: {204: Done}

  DELETE /v1/restaurants/{tenant}/device:
    id: forgetDevice
    summary: Delete what is stored of this browser
    description: A guest leaves the circles in which they have no other.
    retry: safe
    responses: {204: Done}
    errors: [RoomUnavailable]

  GET /v1/restaurants/{tenant}/device/notices:
    id: getDeviceNotices
    summary: List this browser's subscriptions for its circles, and read the key for subscribing
    responses:
      200: {description: The subscriptions., body: PushSubscriptions}

  PUT /v1/restaurants/{tenant}/device/notices:
    id: putDeviceNotices
    summary: Subscribe this browser to the orders of its circles
    parameters: [customerLinkHeader]
    body: PushSubscriptionRequest
    retry: safe
    responses:
      200: {description: The subscription., body: PushSubscription}
    errors: [NotMember, LimitExceeded]

  DELETE /v1/restaurants/{tenant}/device/notices/{browser}:
    id: deleteDeviceNotices
    summary: End such a subscription
    retry: safe
    responses: {204: Done}

  POST /v1/restaurants/{tenant}/device-codes:
    id: createDeviceCode
    summary: Create a code for a second device
    description: It works once, for ten minutes, and replaces this browser's earlier one.
    parameters: [customerLinkHeader]
    body:
      properties:
        data: {type: string, maxLength: 32768, description: 'For the other device, at most 32 KiB. It is stored encrypted.'}
    retry:
      unsafe: It replaces the first code. Repeat it anyway, and show the new one.
    responses:
      201:
        description: The code.
        body:
          properties:
            code: string
            url: string
            qr: {type: string, description: '`url` as a QR code, in SVG.'}
            expiresAt: Time
    errors: [LimitExceeded]

  POST /v1/restaurants/{tenant}/device-codes/redeem:
    id: redeemDeviceCode
    summary: Let this browser act in the circles of the one that made the code
    parameters: [customerLinkHeader]
    body:
      properties:
        code: {type: LinkCode, description: 'Case, blanks and hyphens do not count.'}
        merge?: MergeConfirmation | null
    retry:
      safe: The code works once, so a repeat gets 404. If `data` was lost, create a new code on the first device.
    responses:
      200:
        description: What the first device has packed.
        body:
          properties:
            data: string
            circleCount: {type: integer, description: The open circles in which this browser now acts like the first.}
    errors: [CodeNotFound, CircleRefused, RoomUnavailable]

  POST /v1/restaurants/{tenant}/customer-links:
    id: requestCustomerLink
    summary: Have a customer's link sent to their number
    description: It is a `guest.notified` of the kind `link`. The response is the same if there is no such customer.
    body:
      properties:
        phone: Phone
    retry:
      unsafe: The customer gets a second message. Repeat it only if none arrives.
    responses: {204: Done}
    errors: [LinkNotSent]

parameters:
  customerLinkHeader:
    name: Stonepot-Customer-Link
    in: header
    description: "The part of a customer's link after `#`. One that is not valid is ignored."
    schema: string
  includeInCircles: {name: include, in: query, description: "`dietaryNote` adds that field.", schema: string}
  memberId: {name: memberId, in: path, description: A member's `id`. Any other text removes nobody., schema: string}

responses:
  VisitorCircle: {description: The circle., body: VisitorCircle}
  CirclePlace: {description: The member's place., body: CirclePlace}
  MemberAddress: {description: The address., body: MemberAddress}

errors:
  CircleMemberNotFound:
    status: 404
    codes: [circle_not_found, member_not_found, not_found]
    description: There is no such circle or member.
  CodeNotFound: {status: 404, codes: [code_not_found, not_found], description: 'The code is wrong, used or expired.'}
  CircleRefused:
    status: 409
    codes: [circle_closed, already_member, merge_required, invitation_ended, limit_exceeded, too_many_circles, too_many_invitations]
    description: The circle is closed, the number or the browser is a member's, the link has expired, or a limit is reached.
  CircleOrderRefused:
    status: 409
    codes: [circle_closed, too_many_orders, order_locked, order_finalized, order_cancelled, order_expired, limit_exceeded]
    description: The order cannot be started or joined now.
  LinkNotSent:
    status: 409
    codes: [no_messages, too_many_invitations, limit_exceeded]
    description: The restaurant has no webhook for messages, or too many were requested.

schemas:
  LinkCode: {type: string, minLength: 1, maxLength: 200, pattern: '^[!-~][ -~]*$'}

  MergeConfirmation:
    type: boolean
    description: >-
      A browser that is another member of the circle is merged into the code's member. That needs `true`, unless it is the only
      browser of a guest with the same name who has joined later and is not the owner. Two customers are never merged.

  MemberAddress:
    description: The address of the last delivery that the member has entered in this circle, if any.
    properties:
      deliveryAddress?: Address
      note?: {type: string, description: For the rider.}
      isHidden?: {type: boolean, description: True if it was entered before a link for a new phone. It can only be deleted then.}
      sharedWith: {type: array, items: string, description: The ids of the members to whom it is offered.}

  VisitorCircle:
    description: A circle as one of its members sees it. Somebody who is only invited sees no orders.
    properties:
      id: Id
      name: Name
      type: CircleType
      dietaryNote?: {type: string, description: "The visitor's own, if `include` asks for it."}
      mayStartOrder: boolean
      originSessionId?: {type: string, description: The order from which the visitor came into it.}
      members:
        type: array
        items:
          properties:
            id: Id
            name?: {type: string, description: Of an invited number only the name that was typed on a page.}
            phone?: {type: string, description: The last two digits of somebody who is invited by number.}
            role: {type: string, enum: [owner, member]}
            status: {type: string, enum: [invited, accepted]}
            isYou?: boolean
      runningOrder?:
        properties:
          sessionId: string
          hasJoined: boolean
          isLocked: boolean
          names: {type: array, items: string}
          deadline?: Time
          absentMemberIds: {type: array, items: Id, description: The members who have not come.}
          itemCount?: {type: integer, description: Missing if the room cannot be reached.}
          isIdle?:
            type: boolean
            description: >-
              Whether it has not changed for three hours, and has no deadline or time ahead. Missing if the room cannot be reached.
      orders:
        type: array
        items: CircleOrder
        description: >-
          The last order, those of the last five that are less than a day old, and the last 20 that the visitor has not paid. Beyond
          2 MiB for all circles, orders are left out.

  CircleOrder:
    description: Without dietary notes.
    properties:
      sessionId: string
      participantId?: {type: ParticipantId, description: "The visitor's, if they have taken part."}
      order: CollaborativeOrder
      placed: {type: array, items: PlacedSummary}
      isWaiting?: {type: boolean, description: True while the kitchen waits for payments; otherwise missing.}
      owed?: {type: number, description: 'What the visitor still has to pay, if anything.'}
      claimed?: {type: number, description: The part of `owed` whose UPI payment staff are checking.}

  CirclePlace:
    properties:
      tenantId: string
      sessionId: string
      participantId: ParticipantId
      roomUrl: {type: string, description: 'The WebSocket URL for this member, as in `Seat`.'}
      circleName: Name
      memberId?: {type: Id, description: Missing after they have left.}
      isNew?: {type: boolean, description: Whether this request has started the order.}
