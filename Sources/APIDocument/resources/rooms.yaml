description: The state of rooms without a WebSocket.

operations:
  GET /parties/{party}/{room}:
    id: getRoom
    summary: Read the order in a room
    description: >-
      As a WebSocket this path enters the room: docs/integrate/client-protocol.md. The response is the `sync` message, with
      `Cache-Control: no-store`; before the first join it is 404.
    security: [roomToken, roomTokenInQuery]
    responses:
      200: {description: The order., body: RoomState}
    errors: [WrongToken, RoomNotFound, RoomQuarantined, RoomUnavailable]

  GET /party/{room}:
    id: getRoomByName
    summary: Read the order in a room, by a shorter path
    description: '`/party/main/{room}` is the same. As a WebSocket this path enters the room: docs/integrate/client-protocol.md.'
    security: [roomToken, roomTokenInQuery]
    responses:
      200: {description: The order., body: RoomState}
    errors: [WrongToken, RoomNotFound, RoomQuarantined, RoomUnavailable]

  GET /.well-known/jwks.json:
    id: getTokenKeys
    summary: Read the public keys for room tokens
    description: 404 in open mode. The response may be cached for a minute.
    responses:
      200: {description: The keys. Clients may cache them for a minute., body: {application/jwk-set+json: KeySet}}
    errors: [NotFound]

parameters:
  party: {name: party, in: path, schema: {type: string, enum: [collaborative_order, main]}}

errors:
  RoomNotFound: {status: 404, codes: [room_not_found, not_found], description: Not found.}
  RoomQuarantined: {status: 423, codes: [room_quarantined, step_paused], description: Rooms have crashed nodes. An operator must release them.}

schemas:
  RoomState:
    description: The `sync` message of the client protocol.
    properties:
      type: {const: sync}
      data:
        allOf: [OrderState, {required: [ownerId, currency, participants, items, total, splitType, limits, editing]}]
      seq: {type: integer, minimum: 0}
      history: string
      timestamp: Time

  KeySet:
    description: A JSON Web Key Set (RFC 7517).
    properties:
      keys:
        type: array
        items:
          properties:
            kty: {const: OKP}
            crv: {const: Ed25519}
            x: string
            kid: string
            alg: string
            use?: string
