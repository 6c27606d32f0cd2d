description: Links that set a restaurant up in the browser, and its checklist.

operations:
  POST /v1/setup-links:
    id: createSetupLink
    summary: Create a link that sets a restaurant up
    description: Whoever opens it becomes a manager. It works once, within 24 hours.
    security: [adminToken]
    body?: SetupLinkRequest
    retry:
      unsafe: >-
        It creates a second link, and the first stays valid. Repeat it anyway: nobody has the first link.
    responses:
      201:
        description: The link, which cannot be shown again.
        body:
          properties:
            url: string
            code: {type: string, description: What follows the `#` of the link.}
            qr: {type: string, description: The link as an SVG picture.}
            expiresAt: {type: integer, description: In milliseconds since 1970.}
    errors: [Forbidden, TenantNotFound, LimitExceeded]

  GET /v1/setup:
    id: listRestaurants
    summary: List the restaurants, and whether each has a manager
    description: 'Tenants with a record or a menu, without the sample: the first 200, by id.'
    security: [adminToken]
    responses:
      200:
        description: The restaurants.
        body:
          properties:
            restaurants:
              type: array
              maxItems: 200
              items:
                properties:
                  id: string
                  name: string
                  hasManager:
                    type: boolean
                    description: Whether a manager is signed in on a device that has used its token.
    errors: [Forbidden]

  POST /v1/setup:
    id: setUp
    summary: Use a set-up link up
    description: Creates or changes the restaurant, and signs a manager in. After a refusal the link still works.
    parameters: [setupKey]
    body: SetupRequest
    retry:
      key: A repeat returns a new token, and ends the session of the lost one.
    responses:
      201:
        description: 'The token of the session, for `Authorization: Bearer`.'
        body:
          properties:
            token: {type: string, pattern: ^sps_}
            staff: StaffMember
    errors: [UnknownSetupLink, LimitExceeded, SetupLinkEnded]

  POST /v1/setup/check:
    id: checkSetupLink
    summary: Check a set-up link, without using it up
    parameters: [setupKey]
    body: SetupCheck
    retry: safe
    responses:
      200:
        description: The link works.
        body:
          properties:
            expiresAt: {type: integer, description: In milliseconds since 1970.}
            tenant?:
              properties:
                id: string
                name: string
                country?: {type: string, description: 'Its own, or that of its time zone.'}
                currency: string
                timeZone?: string
              description: Missing if the link creates a restaurant.
            phone: {type: string, enum: [ten-digits, e164], description: The server's form of phone numbers.}
            currencies: {type: array, items: string, description: The codes to choose from.}
    errors: [UnknownSetupLink, SetupLinkEnded]

  GET /v1/tenants/{tenant}/checklist:
    id: getChecklist
    summary: Read what is left to set up
    responses: {200: Checklist}

  PATCH /v1/tenants/{tenant}/checklist:
    id: changeChecklist
    summary: Mark steps, or close the checklist
    body: ChecklistChange
    retry: safe
    responses: {200: Checklist}

parameters:
  setupKey:
    name: Idempotency-Key
    in: header
    description: A secret of the browser. With it a request whose answer was lost can be repeated for an hour.
    schema: {type: string, minLength: 16, maxLength: 200, pattern: '^[!-~]+$'}

responses:
  Checklist:
    description: What the records show to be done is `done`, whatever was set.
    body:
      properties:
        isOpen:
          type: boolean
          description: Whether the desk shows it. At first only for restaurants that a link has created.
        steps:
          properties:
            restaurant: {type: string, enum: [open, done, skipped]}
            menu: {type: string, enum: [open, done, skipped]}
            tax: {type: string, enum: [open, done, skipped]}
            hours: {type: string, enum: [open, done, skipped]}
            service: {type: string, enum: [open, done, skipped]}
            payments: {type: string, enum: [open, done, skipped]}
            tables: {type: string, enum: [open, done, skipped]}
            staff: {type: string, enum: [open, done, skipped]}
            trial: {type: string, enum: [open, done, skipped]}

errors:
  UnknownSetupLink: {status: 401, codes: [wrong_code], description: There is no such link.}
  SetupLinkEnded:
    status: 410
    codes: [link_used, link_expired]
    description: The link was used, has expired or was withdrawn.

schemas:
  SetupLinkRequest:
    properties:
      tenantId?: {type: string | null, description: 'A restaurant that exists. Default: a new one.'}
      withdrawsEarlier?:
        type: boolean | null
        default: false
        description: Whether the unused links for the same restaurant, or for new ones, stop working.

  SetupCheck:
    properties:
      code: {type: string, description: What follows the `#` of the link.}

  SetupRequest:
    properties:
      code: {type: string, description: What follows the `#` of the link.}
      name?:
        anyOf: [Name, {type: string | null, maxLength: 0}]
        description: The restaurant's. A new one needs it, and gets its id from it.
      ownerName?: {anyOf: [Name, {type: string | null, maxLength: 0}], description: "The manager's. Default: `Owner`."}
      country?:
        anyOf: [{type: string, pattern: '^[A-Z]{2}$'}, {type: string | null, maxLength: 0}]
        description: 'As in the settings. Default: unchanged.'
      currency?:
        anyOf: [{type: string, pattern: '^[A-Z]{3}(/[0-3])?$'}, {type: string | null, maxLength: 0}]
        description: 'As in the settings. Default: unchanged, or `--currency`.'
      timeZone?:
        anyOf: [string, {type: string | null, maxLength: 0}]
        description: A name of the IANA time zone database, or an offset such as `GMT+5:30`.
      device?: {anyOf: [Name, {type: string | null, maxLength: 0}], description: Says which device it is.}
    examples: [{code: 9f2c4e61b7a04d3c8e5f1a6b2d7c9e03, name: Spice Garden, currency: EUR}]

  ChecklistChange:
    properties:
      isOpen?: boolean | null
      steps?:
        type: object | null
        properties:
          restaurant?: {enum: [open, done, skipped, null]}
          menu?: {enum: [open, done, skipped, null]}
          tax?: {enum: [open, done, skipped, null]}
          hours?: {enum: [open, done, skipped, null]}
          service?: {enum: [open, done, skipped, null]}
          payments?: {enum: [open, done, skipped, null]}
          tables?: {enum: [open, done, skipped, null]}
          staff?: {enum: [open, done, skipped, null]}
          trial?: {enum: [open, done, skipped, null]}
    description: What is missing stays unchanged.
