parameters:
  browser:
    name: browser
    in: path
    description: A subscription's `id`. Any other text deletes nothing.
    schema: string
  participantQuery:
    name: participantId
    in: query
    description: Who asks, if the server uses no tokens. A `participantId` in the body counts first.
    schema: string
  tenant: {name: tenant, in: path, schema: {type: string, pattern: '^[A-Za-z0-9_.~-]{1,64}$'}, example: spice-garden}
  phone: {name: phone, in: path, schema: Phone, example: '9876543210'}
  circle: {name: circle, in: path, schema: Id}
  order: {name: order, in: path, schema: Id}
  table:
    name: table
    in: path
    schema: {type: string, minLength: 1, maxLength: 64, pattern: '^[A-Za-z0-9 _.:~-]+$'}
    example: '12'
  step: {name: step, in: path, schema: {type: string, pattern: '^[A-Za-z0-9_.:~-]{1,128}$'}, example: 'command:addItem'}
  room: {name: room, in: path, schema: {type: string, pattern: '^[A-Za-z0-9_.:~-]{1,128}$'}, example: test_session}
  pageSize:
    name: page_size
    in: query
    schema: {type: integer, minimum: 1, maximum: 200, default: 20}
  pageToken:
    name: page_token
    in: query
    description: The `nextPageToken` of the previous page.
    schema: {type: string, pattern: '^[0-9]{1,18}\.[A-Za-z0-9_.:~-]{1,200}$'}
  idempotencyKey:
    name: Idempotency-Key
    in: header
    description: A unique name. Requests with the same name are executed once. See docs/integrate/http-api.md#retries.
    schema: {type: string, maxLength: 200, pattern: '^[!-~]([ -~]*[!-~])?$'}
  ifMatch:
    name: If-Match
    in: header
    description: '`ETag`s, or `*` for any. If the record has none of them, nothing changes and the response is 412.'
    schema: string
  ifNoneMatch:
    name: If-None-Match
    in: header
    description: >-
      `ETag`s, or `*` for any. If the record has one of them, nothing changes and the response is 304 for `GET`, else
      412.
    schema: string
  from:
    name: from
    in: query
    schema: {type: integer, minimum: 0}
    description: The beginning, in milliseconds since 1970. Required without `day`.
    example: 1764460800000
  to:
    name: to
    in: query
    schema: {type: integer, minimum: 0}
    description: The end, which does not count. Required without `day`.
    example: 1764547200000
  day:
    name: day
    in: query
    schema: {type: string, format: date}
    description: A business day of the restaurant. It counts only without `from` and `to`.
    example: '2026-12-26'
  session: {name: session, in: path, schema: Id}
