# Texts may not have `control` and `bidi` characters, and `blank` ones do not count as content.
patterns:
  control: \x00-\x1f\x7f-\x9f
  noteControl: \x00-\x08\x0b\x0c\x0e-\x1f\x7f-\x9f
  bidi: \u202a\u202b\u202d\u202e\u2066-\u2068
  blank:
    - \u00ad\u034f\u061c\u115f\u1160\u17b4\u17b5\u180b-\u180f\u200b-\u200f\u202a-\u202e
    - \u2060-\u206f\u2800\u3164\ufe00-\ufe0f\ufeff\uffa0\ufff0-\ufff8
  host: ([A-Za-z0-9_-][A-Za-z0-9._-]{0,252}|\[[0-9A-Fa-f:.]*:[0-9A-Fa-f:.]*\])
  port: ([1-9][0-9]{0,3}|[1-5][0-9]{4}|6[0-4][0-9]{3}|65[0-4][0-9]{2}|655[0-2][0-9]|6553[0-5])

schemas:
  Problem:
    description: An error (RFC 9457).
    properties:
      type: {type: string, pattern: '^urn:stonepot:problem:[a-z_]+$'}
      title: string
      status: {type: integer, minimum: 400, maximum: 599}
      code: {type: string, pattern: '^[a-z_]+$', description: A stable code for programs.}
      detail?: {type: string, description: 'An explanation for people, with the field and the rule.'}
    examples:
      - type: urn:stonepot:problem:invalid_field
        title: The request was refused; nothing has changed
        status: 422
        code: invalid_field
        detail: phone must have exactly 10 digits

  Phone:
    type: string
    pattern: ^([0-9]{10}|\+[1-9][0-9]{6,14})$
    examples: ['9876543210']
    description: >-
      A phone number, always in quotes: ten digits, or E.164 if it is foreign or has another length. With `--phone e164`
      it is always E.164. A request may also have it as people write it in the restaurant's country, such as
      `098765-43210`. See docs/integrate/http-api.md#phone-numbers.

  Time:
    type: integer
    format: int64
    minimum: 0
    maximum: 9223372036854775807
    description: Milliseconds since 1970.
    examples: [1764490200000]

  Version:
    type: integer
    format: int64
    minimum: 1
    description: Counts changes, from 1. The `ETag` has the same number.

  Price:
    type: number
    minimum: 0
    maximum: 10000000
    examples: [299.5]
    description: In major units, with at most as many decimals as the currency has (2 for INR). Never rounded.

  Amount: {type: number, minimum: 0, description: In major units.}
  Currency: {type: string, pattern: '^[A-Z]{3}$', examples: [INR]}

  Name:
    type: string
    minLength: 1
    maxLength: 120
    pattern: ^[^<control><bidi>]*[^\s<control><blank>][^<control><bidi>]*$

  TypedName:
    type: string
    description: Blanks and invisible characters at both ends are removed, as copied text often has them.
    minLength: 1
    maxLength: 120
    pattern: ^[\s<control><blank>]*[^<control><bidi>]*[^\s<control><blank>][^<control><bidi>]*[\s<control><blank>]*$

  Id: {type: string, pattern: '^[A-Za-z0-9_.:~-]{1,200}$'}

  Note:
    type: string
    minLength: 1
    maxLength: 500
    pattern: ^[^<noteControl><bidi>]*[^\s<noteControl><blank>][^<noteControl><bidi>]*$
    description: Free text, with line breaks.

  ParticipantId:
    type: string
    minLength: 1
    maxLength: 200
    pattern: ^[^<control>]+$
    description: A participant's id in a room. It contains no personal data.

  DishType: {type: string, enum: [veg, non-veg]}
  OrderType: {type: string, enum: [dine-in, takeaway, delivery]}
