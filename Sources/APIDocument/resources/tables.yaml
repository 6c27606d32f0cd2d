description: A party's rounds at a table, and their one bill.

operations:
  POST /v1/tenants/{tenant}/tables/{table}/open:
    id: openTable
    summary: Open a table for a party
    description: If it is open already, its sitting is returned.
    retry: safe
    responses: {200: Sitting}
    errors: [InvitationNotFound]

  GET /v1/tenants/{tenant}/sittings:
    id: listSittings
    summary: List the open sittings, newest first
    parameters: [pageSize, pageToken]
    responses:
      200:
        description: A page.
        body:
          properties:
            sittings: {type: array, items: Sitting, maxItems: 200}
            nextPageToken?: {type: string, description: Missing on the last page.}

  GET /v1/tenants/{tenant}/sittings/{sitting}:
    id: getSitting
    summary: Read a sitting, also after its end
    responses: {200: Sitting}
    errors: [SittingNotFound]

  PUT /v1/tenants/{tenant}/sittings/{sitting}/split:
    id: splitSitting
    summary: Divide all rounds of a sitting
    description: Refused once somebody has paid. The body is the data of `update_split` in docs/integrate/client-protocol.md.
    body: SittingSplitRequest
    retry: safe
    responses: {200: Sitting}
    errors: [SittingNotFound, SittingRefused, InvalidOperation]

  PUT /v1/tenants/{tenant}/sittings/{sitting}/pay-for:
    id: setPayerInSitting
    summary: Let one guest pay for another
    description: Refused once somebody has paid.
    body: SittingPayerRequest
    retry: safe
    responses: {200: Sitting}
    errors: [SittingNotFound, SittingRefused]

  POST /v1/tenants/{tenant}/sittings/{sitting}/move:
    id: moveSitting
    summary: Move a party to another table, or merge it with the party there
    description: The response is the sitting at that table. See docs/restaurant/tables.md#move-or-merge-tables.
    body: SittingMoveRequest
    retry: safe
    responses: {200: Sitting}
    errors: [SittingOrTableNotFound, NotMoved]

  GET /v1/rooms/{room}/sitting:
    id: getSittingOfRoom
    summary: Read the sitting at a room's table
    description: >-
      Any room of the sitting will do, also an empty one. After its end only those who took part in a round find it.
    parameters: [participantQuery]
    responses: {200: Sitting}
    errors: [NotParticipant, SittingNotFound]

  POST /v1/rooms/{room}/sitting/rounds:
    id: enterNextRound
    summary: Get a place in the running round, or in the next one
    parameters: [participantQuery]
    body?: PayerRequest
    retry: safe
    responses: {200: GuestEntry}
    errors: [NoGuests, SittingNotFound, SittingRefused]

  POST /v1/rooms/{room}/sitting/bill-request:
    id: requestBill
    summary: Ask staff for the bill
    description: Another round withdraws the request. The others who owe something get the notification `due`.
    parameters: [participantQuery]
    body?: PayerRequest
    retry: safe
    responses: {200: Sitting}
    errors: [NotParticipant, SittingNotFound, SittingRefused]

  PUT /v1/rooms/{room}/sitting/split:
    id: splitOwnSitting
    summary: Divide all rounds, as a guest
    description: Refused once somebody has paid. The body is the data of `update_split` in docs/integrate/client-protocol.md.
    parameters: [participantQuery]
    body: SittingSplitRequest
    retry: safe
    responses: {200: Sitting}
    errors: [NotParticipant, SittingNotFound, SittingRefused, InvalidOperation]

  PUT /v1/rooms/{room}/sitting/pay-for:
    id: payForGuestInSitting
    summary: Pay for another guest at the table
    description: Refused once somebody has paid.
    parameters: [participantQuery]
    body: SittingPayerRequest
    retry: safe
    responses: {200: Sitting}
    errors: [NotParticipant, SittingNotFound, SittingRefused]

parameters:
  sitting: {name: sitting, in: path, schema: Id}

responses:
  Sitting: {description: The sitting., body: Sitting}

errors:
  SittingNotFound:
    status: 404
    codes: [sitting_not_found, participant_not_found, not_found]
    description: There is no such sitting or guest.
  SittingOrTableNotFound:
    status: 404
    codes: [sitting_not_found, invitation_not_found, not_found]
    description: There is no such sitting, or the table has no code.
  NotMoved:
    status: 409
    codes: [sitting_ended, table_occupied, invalid_transition, limit_exceeded, upgrade_pending]
    description: The sitting has ended, the table is occupied, or the two cannot be merged.
  SittingRefused:
    status: 409
    codes: [sitting_ended, nothing_owed, split_fixed, too_many_orders, limit_exceeded, invitation_ended]
    description: The sitting has ended or has no round yet, somebody has paid, or a limit is reached.

schemas:
  Sitting:
    description: A party's time at a table.
    properties:
      id: Id
      tenantId: string
      table: string
      status: {type: string, enum: [open, bill_requested, ended]}
      ending?: {type: string, enum: [paid, cleared, left], description: '`left`: nothing had happened for too long.'}
      openedAt: Time
      billRequestedAt?: Time
      endedAt?: Time
      mergedInto?: {allOf: [Id], description: The sitting that has got its rounds.}
      currency?: {allOf: [Currency], description: From the first round on.}
      total: Amount
      charges:
        properties:
          tax?: Tax
          delivery?: Charge
          tip?: Charge
          discount?: Charge
      billId?: {allOf: [Id], description: Missing if there is nothing to pay here.}
      owed?: Amount
      tips?: {allOf: [Amount], description: Given with the bill. They are in the shares and not in `total`.}
      rounds: {type: array, items: Round}
      nextRound?:
        description: 'For guests: the round that somebody has begun.'
        properties:
          round: integer
          sessionId: string
          hostName?: string
          dishes: integer
      people:
        type: array
        items:
          properties:
            participantId: {type: ParticipantId, description: The same in all rounds.}
            participantName: string
            share: {type: Amount, description: With that of those whom they pay for.}
            paidBy?: {allOf: [ParticipantId], description: Who pays for them.}
            paid?: Amount
            owed?: Amount
            claimed?: {allOf: [Amount], description: The part of `owed` whose UPI payment staff are checking.}
      splitType?:
        type: string
        enum: [equal, itemized, custom, percentage, shares]
        description: 'Missing until one is chosen: everybody pays their shares of the rounds.'
      splitDetails?:
        type: array
        items:
          properties:
            participantId: ParticipantId
            amount?: Amount
            percentage?: {type: number, minimum: 0, maximum: 100}
            shares?: {type: integer, minimum: 0, maximum: 1000000}
      canChangeSplit: boolean
      updatedAt: Time
      version: {allOf: [Version], description: "Does not count the kitchen's progress, nor changes of `nextRound`."}

  Round:
    description: A round that the kitchen has got.
    properties:
      round: {type: integer, minimum: 1, description: From 1.}
      sessionId: {type: string, description: Its room.}
      placedAt: Time
      isTakenByStaff?: boolean
      sharedBy?: {type: array, items: ParticipantId, description: Who shares the lines for the whole table.}
      orders:
        type: array
        items:
          properties:
            id: Id
            number?: integer
            status: OrderStatus
            discountReason?: string
            expectedAt?: Time
            reason?: string
            changes?:
              type: array
              items: LineChange
              maxItems: 100
              description: What staff have changed, oldest first. `items`, `charges` and `total` are the present ones.
      items: {type: array, items: CartItem}
      total: {allOf: [Amount], description: 0 if it is cancelled.}

  SittingSplitRequest:
    properties:
      splitType: {type: string, enum: [equal, itemized, custom, percentage, shares]}
      amounts?: {type: object | null, additionalProperties: number}
      percentages?: {type: object | null, additionalProperties: number}
      shares?: {type: object | null, additionalProperties: number}
      splitDetails?:
        type: array | null
        items:
          properties:
            participantId: ParticipantId
            amount?: Amount
            percentage?: {type: number, minimum: 0, maximum: 100}
            shares?: {type: integer, minimum: 0, maximum: 1000000}
      participantId?: {type: string | null, description: 'Who asks, if the server uses no tokens.'}
    examples: [{splitType: itemized}]

  SittingMoveRequest:
    properties:
      table: string
      merge?: {type: boolean | null, default: false, description: Whether it may join a party that sits there.}
    examples: [{table: '5'}]

  SittingPayerRequest:
    properties:
      guestId: ParticipantId
      isPaying?: {type: boolean | null, default: true}
      participantId?:
        type: string | null
        description: Who pays. Staff must say it, and guests if the server uses no tokens.
    examples: [{guestId: p_2, participantId: p_1}]
