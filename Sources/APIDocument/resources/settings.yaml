description: What a restaurant shows and prints.

operations:
  GET /v1/tenants/{tenant}/settings:
    id: getSettings
    summary: Read the settings
    parameters: [ifMatch, ifNoneMatch]
    responses: {200: Settings}

  PATCH /v1/tenants/{tenant}/settings:
    id: changeSettings
    summary: Change the settings
    description: >-
      See docs/integrate/menus.md#currencies, docs/restaurant/invoices.md#before-your-first-invoice,
      docs/operate/personal-data.md#retention and docs/restaurant/delivery.md#set-it-up.
    parameters: [ifMatch, ifNoneMatch]
    body: SettingsChange
    retry: safe
    responses: {200: Settings}

responses:
  Settings: {description: The settings., headers: [ETag], body: Settings}

schemas:
  Settings:
    properties:
      tenantId: string
      name: Name
      guests?: GuestRule
      currency?: {type: string, description: "The restaurant's own. Missing: its menu's, or `--currency`."}
      address?: {allOf: [Note], description: 'Several lines, as on a bill.'}
      phone?: Name
      taxNumber?: {allOf: [Name], description: 'Printed on bills, such as an Indian GSTIN.'}
      logo?:
        type: string
        maxLength: 131072
        pattern: ^(https://[!-~]{1,1992}|data:image/(png|jpeg|webp|svg\+xml);base64,[!-~]*)$
        description: An `https` URL, or a PNG, JPEG, WebP or SVG picture as a data URL.
      colour?: {type: string, pattern: '^#[0-9A-Fa-f]{6}$', description: The main colour of the pages.}
      country?:
        type: string
        pattern: ^[A-Z]{2}$
        description: ISO 3166-1 alpha-2. Phone numbers and typed amounts are read as people write them there.
      timeZone?:
        type: string
        description: A name of the IANA time zone database, or an offset such as `GMT+5:30`.
        examples: [Asia/Kolkata]
      openingHours?:
        type: array
        items:
          properties:
            days: {type: array, minItems: 1, items: {type: string, enum: [mon, tue, wed, thu, fri, sat, sun]}}
            opens: {type: string, pattern: '^([01][0-9]|2[0-3]):[0-5][0-9]$'}
            closes:
              type: string
              pattern: ^([01][0-9]|2[0-3]):[0-5][0-9]$
              description: 'Before `opens`: on the next day.'
        maxItems: 50
      closedDates?: {type: array, items: ClosedDates, maxItems: 100}
      service?: ServiceSettings
      pausedUntil?: {allOf: [Time], description: Until when orders are paused. It may be past.}
      invoices?: InvoiceSettings
      retention?: RetentionSettings
      createdAt: Time
      updatedAt: Time
      version: Version

  SettingsChange:
    description: Missing fields stay unchanged, empty ones are removed.
    properties:
      currency?:
        anyOf:
          - type: string
            pattern: ^[A-Z]{3}(/[0-3])?$
            examples: [INR, EUR, JPY, KWD, KWD/2]
          - {type: string | null, maxLength: 0}
        description: An ISO 4217 code such as `INR`, or `KWD/2` for fewer decimals. The menu follows at once, with the same numbers.
      name?: {anyOf: [Name, {type: string | null, maxLength: 0}], description: 'Default: unchanged.'}
      guests?: {anyOf: [GuestRule, {type: string | null, maxLength: 0}], description: 'Default: unchanged.'}
      address?:
        anyOf: [{allOf: [Note], description: 'Several lines, as on a bill.'}, {type: string | null, maxLength: 0}]
      phone?: {anyOf: [Name, {type: string | null, maxLength: 0}]}
      taxNumber?:
        anyOf:
          - {allOf: [Name], description: 'Printed on bills, such as an Indian GSTIN.'}
          - {type: string | null, maxLength: 0}
      logo?:
        anyOf:
          - type: string
            maxLength: 131072
            pattern: ^(https://[!-~]{1,1992}|data:image/(png|jpeg|webp|svg\+xml);base64,[!-~]*)$
            description: An `https` URL, or a PNG, JPEG, WebP or SVG picture as a data URL.
          - {type: string | null, maxLength: 0}
      colour?:
        anyOf:
          - {type: string, pattern: '^#[0-9A-Fa-f]{6}$', description: The main colour of the pages.}
          - {type: string | null, maxLength: 0}
      country?:
        anyOf:
          - {type: string, pattern: '^[A-Z]{2}$', examples: [IN, DE, US]}
          - {type: string | null, maxLength: 0}
        description: An ISO 3166-1 code such as `IN`. Without one, phone numbers are read as in the country of `timeZone`.
      timeZone?:
        anyOf:
          - type: string
            examples: [Asia/Kolkata, Europe/Berlin, UTC]
          - {type: string | null, maxLength: 0}
        description: >-
          An IANA name such as `Asia/Kolkata`. With an offset such as `GMT+5:30`, pages show the device's time.
      openingHours?:
        type: array | null
        items:
          properties:
            days: {type: array, minItems: 1, items: {type: string, enum: [mon, tue, wed, thu, fri, sat, sun]}}
            opens: {type: string, pattern: '^([01][0-9]|2[0-3]):[0-5][0-9]$'}
            closes:
              type: string
              pattern: ^([01][0-9]|2[0-3]):[0-5][0-9]$
              description: 'Before `opens`: on the next day.'
        maxItems: 50
      closedDates?: {type: array | null, items: ClosedDates, maxItems: 100}
      service?: ServiceSettings | null
      invoices?: InvoiceSettings | null
      retention?: RetentionSettings | null
    examples:
      - address: "12 MG Road\nBengaluru"
        colour: '#b3261e'
        openingHours: [{days: [sat, sun], opens: '12:00', closes: '23:30'}]

  ClosedDates:
    description: Up to 366 days in a row on which the restaurant does not open. They need a `timeZone`.
    properties:
      from: {type: string, format: date}
      to?:
        anyOf: [{type: string, format: date}, {type: string | null, maxLength: 0}]
        description: 'The last closed day. Default: `from`.'
    examples: [{from: '2026-12-24', to: '2026-12-26'}]

  RetentionSettings:
    description: After how many days data is deleted. Replaced as a whole. What is missing is kept for ever.
    properties:
      abandonedCartDays?: {type: integer | null, minimum: 1, maximum: 3650}
      addressDays?: {type: integer | null, minimum: 1, maximum: 3650}

  InvoiceSettings:
    description: Replaced as a whole. Missing fields get their defaults.
    properties:
      dayEndsAt?:
        enum:
          ['00:00', '01:00', '02:00', '03:00', '04:00', '05:00', '06:00', '07:00', '08:00', '09:00',
          '10:00', '11:00', '12:00', '', null]
        description: >-
          When the business day ends. Default: the first full hour after the latest closing past midnight, else
          midnight.
      yearBeginsIn?:
        type: integer | null
        minimum: 1
        maximum: 12
        default: 4
        description: The first month of the financial year.
      prefix?: {type: string | null, pattern: '^[A-Za-z0-9]{0,3}$', description: What each number begins with.}
      footer?: {anyOf: [Note, {type: string | null, maxLength: 0}], description: Free text at the end of each invoice.}
      fssaiNumber?: {type: string | null, pattern: '^([0-9]{14})?$', description: India's food licence.}
      isComposition?: {type: boolean | null, description: Whether invoices without tax are bills of supply.}
