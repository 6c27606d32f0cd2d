description: Families and friends.

operations:
  POST /v1/tenants/{tenant}/circles:
    id: createCircle
    summary: Create a circle of family or friends
    description: The owner must be a customer.
    parameters: [idempotencyKey]
    body: CircleRequest
    responses:
      201:
        description: The circle with its owner.
        headers: [ETag]
        body: Circle
        links:
          circle: {operationId: getCircle, parameters: {tenant: $request.path.tenant, circle: $response.body#/id}}
          invite: {operationId: inviteToCircle, parameters: {tenant: $request.path.tenant, circle: $response.body#/id}}
          start:
            operationId: startCollaborativeOrder
            parameters: {tenant: $request.path.tenant, circle: $response.body#/id}
    errors: [CustomerNotFound, InvalidOrRepeated]

  GET /v1/tenants/{tenant}/circles:
    id: listCircles
    summary: List all circles, newest first
    parameters: [pageSize, pageToken]
    responses:
      200:
        description: A page.
        body:
          properties:
            circles: {type: array, items: Circle, maxItems: 200}
            nextPageToken?: {type: string, description: Missing on the last page.}

  POST /v1/tenants/{tenant}/circles/{circle}/close:
    id: closeCircle
    summary: Close a circle
    description: Its members can no longer open it or start an order. One that is running goes on.
    parameters: [ifMatch, ifNoneMatch]
    retry: safe
    responses: {200: Circle}
    errors: [CircleNotFound]

  DELETE /v1/tenants/{tenant}/circles/{circle}/memberships/{memberId}:
    id: removeMembership
    summary: Remove any member, also a guest or the owner
    description: They leave the running order, too. The longest member takes an owner's place.
    parameters: [ifMatch, ifNoneMatch]
    retry: safe
    responses: {200: Circle}
    errors: [CircleNotFound, RoomUnavailable]

  GET /v1/tenants/{tenant}/circles/{circle}:
    id: getCircle
    summary: Read a circle
    parameters: [ifMatch, ifNoneMatch]
    responses: {200: Circle}
    errors: [CircleNotFound]

  GET /v1/tenants/{tenant}/circles/{circle}/members:
    id: getCircleMembers
    summary: List a circle's members
    parameters: [ifMatch, ifNoneMatch]
    responses:
      200:
        description: The members in joining order.
        headers: [ETag]
        body:
          properties:
            members: {type: array, items: Member}
            guests?: {type: array, items: GuestMember}
    errors: [CircleNotFound]

  POST /v1/tenants/{tenant}/circles/{circle}/members:
    id: inviteToCircle
    summary: Invite somebody to a circle
    description: >-
      Any member may invite others. An unknown number becomes an unverified customer. Existing members stay unchanged.
    x-aliases: [addCustomerToCircle]
    parameters: [ifMatch, ifNoneMatch]
    body: MemberRequest
    retry: safe
    responses: {200: Circle}
    errors: [NotMember, MemberNotFound, CircleRefused]

  POST /v1/tenants/{tenant}/circles/{circle}/members/{phone}/accept:
    id: acceptInvitation
    summary: Accept an invitation to a circle
    parameters: [ifMatch, ifNoneMatch]
    retry: safe
    responses: {200: Circle}
    errors: [NotMember, CircleNotFound, CircleRefused]

  DELETE /v1/tenants/{tenant}/circles/{circle}/members/{phone}:
    id: removeMemberFromCircle
    summary: Remove somebody from a circle
    description: >-
      The owner may remove others; members may remove themselves, except the owner. They are also removed from the
      running order.
    x-aliases: [removeCustomerFromCircle]
    parameters: [by, ifMatch, ifNoneMatch]
    retry: safe
    responses: {200: Circle}
    errors: [NotMember, CircleNotFound, OwnerStays, RoomUnavailable]

  POST /v1/tenants/{tenant}/circles/{circle}/transfer:
    id: transferCircle
    summary: Make another member the owner
    parameters: [ifMatch, ifNoneMatch]
    body: TransferRequest
    retry: safe
    responses: {200: Circle}
    errors: [NotMember, CircleNotFound]

parameters:
  by: {name: by, in: query, required: true, description: Who sends the request., schema: Phone, example: '9876543210'}

responses:
  Circle: {description: The circle., headers: [ETag], body: Circle}

errors:
  NotMember:
    status: 403
    codes: [forbidden, not_member, not_owner]
    description: Only a member of the circle, or its owner, may do this.
  MemberNotFound: {status: 404, codes: [circle_not_found, customer_not_found, not_found], description: Not found.}
  OwnerStays: {status: 409, codes: [owner_stays], description: The owner must hand over the circle before leaving it.}

schemas:
  Member:
    properties:
      id?: Id
      phone: Phone
      name?: string
      role: {type: string, enum: [owner, member]}
      status: {type: string, enum: [invited, accepted]}
      needsAcceptance?: {type: boolean, description: True if they were invited on a page. Nothing is done in their name until they accept.}
      joinedAt: Time

  GuestMember:
    description: A member who is no customer.
    properties:
      id: Id
      name: string
      role: {type: string, enum: [owner, member]}
      status: {type: string, enum: [invited, accepted]}
      joinedAt: Time

  CircleType: {type: string, enum: [family, friends]}

  Circle:
    properties:
      id: Id
      tenantId: string
      name: Name
      type: CircleType
      createdBy: {type: string, description: 'A phone number, `erased_…`, or empty for a guest.'}
      status: {type: string, enum: [active, closed]}
      members: {type: array, items: Member, maxItems: 100}
      guests?: {type: array, items: GuestMember}
      activeOrders: {type: array, items: Id, description: Running collaborative orders.}
      createdAt: Time
      updatedAt: Time
      version: Version

  CircleRequest:
    properties:
      name: Name
      type: CircleType
      owner: Phone
    examples: [{name: Home, type: family, owner: '9876543210'}]

  MemberRequest:
    properties:
      phone: Phone
      by: {type: Phone, description: The member who invites.}
      name?:
        type: string | null
        maxLength: 120
        pattern: ^([^<control><bidi>]*[^\s<control><blank>][^<control><bidi>]*)?$
    examples: [{phone: '9876543211', by: '9876543210', name: Ravi}]

  TransferRequest:
    properties:
      phone: {type: Phone, description: A member.}
      by: {type: Phone, description: The owner.}
      name?: {type: string | null, description: Not used.}
    examples: [{phone: '9876543211', by: '9876543210'}]

  Membership:
    properties:
      id: Id
      name: Name
      type: CircleType
      role: {type: string, enum: [owner, member]}
      status: {type: string, enum: [invited, accepted]}
      joinedAt: Time
      createdBy?: Phone
      guestName?: {type: string, description: If they are in it as a guest.}
      devices?: {type: integer, description: The number of browsers that act for them.}
      dietaryNote?: string
      address?: {allOf: [Contact], description: The address that they have entered for the circle.}
