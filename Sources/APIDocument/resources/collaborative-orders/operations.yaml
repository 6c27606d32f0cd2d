operations:
  POST /v1/tenants/{tenant}/collaborative-orders/{order}/operations:
    id: changeCollaborativeOrder
    summary: Send any other operation of a member
    parameters: [idempotencyKey]
    body: OperationRequest
    responses: {200: CollaborativeOrderNow}
    errors: [NotParticipant, PartNotFound, OrderRefused, InvalidOperation, RoomUnavailable]

schemas:
  OperationRequest:
    description: >-
      Any message of the client protocol that changes the order, except `join`. `phone` or `participantId` says whose
      operation it is.
    oneOf:
      [AddItemOperation, RemoveItemOperation, UpdateQuantityOperation, UpdateItemOperation, UpdateSplitOperation,
      DietaryNoteOperation, PayForOperation, LeaveOperation, ReadyOperation, PlainOperation, RemoveParticipantOperation,
      TransferOwnershipOperation, SetDeadlineOperation, SetLimitsOperation, SetChargesOperation]
    examples:
      - {phone: '9876543210', type: update_split, data: {splitType: itemized}}
      - {phone: '9876543211', type: ready}
    anyOf: [{required: [phone]}, {required: [participantId]}]

  AddItemOperation:
    properties:
      phone?: Phone
      participantId?: ParticipantId
      type: {const: add_item}
      data:
        description: If the tenant has a menu, a dish's type and price default to the menu's.
        properties:
          id?:
            type: string | null
            maxLength: 120
            pattern: ^([^<control><bidi>]*[^\s<control><blank>][^<control><bidi>]*)?$
          dishName: Name
          dishType?: DishType
          quantity: {type: integer, minimum: 1, maximum: 99}
          price?: Price
          customization?: {anyOf: [Note, {type: string | null, maxLength: 0}]}
          size?: SizeRequest
          options?: {type: array | null, items: ChoiceRequest, maxItems: 50}

  RemoveItemOperation:
    properties:
      phone?: Phone
      participantId?: ParticipantId
      type: {const: remove_item}
      data:
        properties:
          itemId: string

  UpdateQuantityOperation:
    properties:
      phone?: Phone
      participantId?: ParticipantId
      type: {const: update_quantity}
      data:
        properties:
          itemId: string
          quantity: {type: integer, minimum: 0, maximum: 99}

  UpdateItemOperation:
    properties:
      phone?: Phone
      participantId?: ParticipantId
      type: {const: update_item}
      data:
        properties:
          itemId: string
          dishName?:
            type: string | null
            minLength: 1
            maxLength: 120
            pattern: ^[^<control><bidi>]*[^\s<control><blank>][^<control><bidi>]*$
          dishType?: {type: string | null, enum: [veg, non-veg, '', null]}
          quantity?: {type: integer | null, minimum: 1, maximum: 99}
          price?: Price | null
          customization?: {anyOf: [Note, {type: string | null, maxLength: 0}]}
          size?: SizeRequest
          options?: {type: array | null, items: ChoiceRequest, maxItems: 50}

  UpdateSplitOperation:
    properties:
      phone?: Phone
      participantId?: ParticipantId
      type: {const: update_split}
      data:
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

  LeaveOperation:
    properties:
      phone?: Phone
      participantId?: ParticipantId
      type: {const: leave}
      data?:
        type: object | null
        properties:
          removeItems?: boolean | null

  ReadyOperation:
    properties:
      phone?: Phone
      participantId?: ParticipantId
      type: {const: ready}
      data?:
        type: object | null
        properties:
          ready?: boolean | null

  PlainOperation:
    properties:
      phone?: Phone
      participantId?: ParticipantId
      type: {type: string, enum: [finalize, lock, unlock, cancel, undo, take_over]}
      data?: {}

  RemoveParticipantOperation:
    properties:
      phone?: Phone
      participantId?: ParticipantId
      type: {const: remove_participant}
      data:
        properties:
          participantId: ParticipantId
          removeItems?: boolean | null

  TransferOwnershipOperation:
    properties:
      phone?: Phone
      participantId?: ParticipantId
      type: {const: transfer_ownership}
      data:
        properties:
          participantId: ParticipantId

  SetDeadlineOperation:
    properties:
      phone?: Phone
      participantId?: ParticipantId
      type: {const: set_deadline}
      data:
        properties:
          deadline: Time | null

  SetLimitsOperation:
    properties:
      phone?: Phone
      participantId?: ParticipantId
      type: {const: set_limits}
      data:
        properties:
          maxItems?: {type: integer | null, minimum: 0}
          maxParticipants?: {type: integer | null, minimum: 0}
          maxTotal?: Amount | null
          maxPerPerson?: Amount | null
          atDeadline?: {type: string | null, enum: [expire, finalize, '', null]}
          editing?: {type: string | null, enum: [everyone, own, '', null]}

  SetChargesOperation:
    properties:
      phone?: Phone
      participantId?: ParticipantId
      type: {const: set_charges}
      data:
        properties:
          tax?:
            anyOf:
              - 'null'
              - Amount
              - properties:
                  amount: Amount
                  allocation?: {type: string | null, enum: [proportional, equal, '', null]}
          delivery?:
            anyOf:
              - 'null'
              - Amount
              - properties:
                  amount: Amount
                  allocation?: {type: string | null, enum: [proportional, equal, '', null]}
          tip?:
            anyOf:
              - 'null'
              - Amount
              - properties:
                  amount: Amount
                  allocation?: {type: string | null, enum: [proportional, equal, '', null]}
          discount?:
            anyOf:
              - 'null'
              - Amount
              - properties:
                  amount: Amount
                  allocation?: {type: string | null, enum: [proportional, equal, '', null]}

  DietaryNoteOperation:
    properties:
      phone?: Phone
      participantId?: ParticipantId
      type: {const: set_dietary_note}
      data:
        properties:
          dietaryNote: {anyOf: [Note, {type: string, maxLength: 0}]}

  PayForOperation:
    properties:
      phone?: Phone
      participantId?: ParticipantId
      type: {const: pay_for}
      data:
        properties:
          participantId: ParticipantId
          paying?: boolean | null
