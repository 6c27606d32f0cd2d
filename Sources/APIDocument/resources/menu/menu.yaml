description: A tenant's dishes and prices.

operations:
  PUT /v1/tenants/{tenant}/menu:
    id: putMenu
    summary: Create or replace the menu
    parameters: [ifMatch, ifNoneMatch]
    body: MenuRequest
    retry: safe
    responses: {200: Menu, 201: Menu}
    errors: [LimitExceeded]

  GET /v1/tenants/{tenant}/menu:
    id: getMenu
    summary: Read the menu
    parameters: [ifMatch, ifNoneMatch]
    responses: {200: Menu}
    errors: [MenuNotFound]

  PATCH /v1/tenants/{tenant}/menu/dishes/{dish}:
    id: changeDish
    summary: Change a dish's availability, prices or aliases
    description: >-
      Missing fields stay unchanged, and so do sizes that are not in the list. Staff below `manager` may only change
      `available`.
    parameters: [ifMatch, ifNoneMatch]
    body: DishChange
    retry: safe
    responses: {200: ChangedDish}
    errors: [DishNotFound]

  PUT /v1/tenants/{tenant}/menu/charges:
    id: putMenuCharges
    summary: Replace the charges for each order
    description: Tax and discount apply to all later orders, delivery only to deliveries.
    parameters: [ifMatch]
    body: MenuChargesRequest
    retry: safe
    responses: {200: MenuCharges}
    errors: [MenuNotFound, NotNow]

  GET /v1/tenants/{tenant}/menu/charges:
    id: getMenuCharges
    summary: Read the charges for each order
    responses: {200: MenuCharges}
    errors: [MenuNotFound]

parameters:
  dish: {name: dish, in: path, description: The dish's id., schema: Name}

responses:
  Menu: {description: The menu., headers: [ETag], body: Menu}
  ChangedDish: {description: "The dish, and the menu's version.", headers: [ETag], body: ChangedDish}
  MenuCharges: {description: The charges., headers: [ETag], body: MenuCharges}

errors:
  MenuNotFound: {status: 404, codes: [menu_not_found, not_found], description: Not found.}
  DishNotFound: {status: 404, codes: [menu_not_found, dish_not_found, not_found], description: Not found.}

schemas:
  OptionName:
    type: string
    minLength: 1
    maxLength: 120
    pattern: ^[^<control>,<bidi>]*[^\s<control>,<blank>][^<control>,<bidi>]*$
    description: Without commas, because a customization is a list.

  MenuOption:
    description: An addition to a dish with its extra price.
    properties:
      name: OptionName
      price: Price
      available?: {type: boolean | null, default: true}
      aliases?: Aliases

  MenuSize:
    description: A size with its price.
    properties:
      name: Name
      price: Price
      aliases?: Aliases

  OptionGroup:
    description: Options of which `min` to `max` must be chosen.
    properties:
      name: Name
      min?: {type: integer | null, minimum: 0, default: 0}
      max?: {type: integer | null, minimum: 1, description: 'Default: all options.'}
      options: {type: array, items: MenuOption, minItems: 1, maxItems: 50}

  Diet:
    type: string
    enum: [egg, vegan]
    description: 'More precise than `type`. `egg`: eggs, but no meat or fish; `vegan`: nothing from animals.'

  Choice:
    description: A chosen option.
    properties:
      group?: string
      name: string

  SizeRequest: {anyOf: [Name, {type: string | null, maxLength: 0}], description: One of the dish's sizes.}

  ChoiceRequest:
    anyOf:
      - Name
      - properties:
          group?: {anyOf: [Name, {type: string | null, maxLength: 0}]}
          name: Name
    description: An option's name. If several groups have it, `group` is required.

  Dish:
    properties:
      id: Name
      name: Name
      type: DishType
      price: Price
      options: {type: array, items: MenuOption, maxItems: 50}
      available: boolean
      section?: string
      description?: string
      image?:
        type: string
        format: uri-reference
        description: "An `https` URL, or the path of a picture on this server: resolve it against the request's URL."
      diet?: Diet
      unmarked?: {type: boolean, description: Nobody has said whether it is vegetarian. Its type is `non-veg`.}
      allergens?:
        type: array
        items: string
        description: As the restaurant states them. A dish without this list may have any.
      spicy?: boolean
      aliases?: Aliases
      sizes?: {type: array, items: MenuSize}
      optionGroups?: {type: array, items: OptionGroup}

  Menu:
    properties:
      tenantId: string
      currency: Currency
      dishes: {type: array, items: Dish, maxItems: 2000}
      includedTaxes?:
        type: array
        items: TaxRate
        description: The taxes that the prices include. They are set with the charges.
      updatedAt: Time
      version: Version

  Aliases:
    type: array | null
    description: What else people call it. Without commas. Answers leave out an empty list.
    items: OptionName
    maxItems: 50

  DishRequest:
    properties:
      id: Name
      name: Name
      type: DishType
      price: Price
      options?: {type: array | null, items: MenuOption, maxItems: 50}
      available?: {type: boolean | null, default: true}
      section?:
        anyOf: [Name, {type: string | null, maxLength: 0}]
        description: The section's heading. Sections are in the order of their first dishes.
      description?: {anyOf: [Note, {type: string | null, maxLength: 0}]}
      image?:
        type: string | null
        pattern: >-
          ^(https://[0-9A-Za-z][0-9A-Za-z._:-]*([/?#][\x21-\x7e]*)?|/pictures/[A-Za-z0-9_.~-]{1,64}/[0-9a-f]{32})$
        maxLength: 2000
        description: The `https` URL of a picture, or a `url` that `addPicture` has returned to this tenant.
      diet?: Diet | null
      unmarked?:
        type: boolean | null
        default: false
        description: Pages show no sign. It counts only for a `non-veg` dish without a `diet`.
      allergens?:
        description: >-
          An array of at most 30 strings of 1 to 120 characters; `[]` and `null` clear them. Anything else is reported as an
          ignored field, but an array's first 30 valid entries count. If the field is missing or has none, the dish keeps its
          stored allergens. Dishes are matched by name, then by id.
      spicy?: {type: boolean | null, default: false}
      aliases?: Aliases
      sizes?:
        type: array | null
        items: MenuSize
        maxItems: 20
        description: The first is the default. With sizes, `price` may be missing.
      optionGroups?: {type: array | null, items: OptionGroup, maxItems: 20}

  MenuRequest:
    properties:
      dishes:
        type: array
        items: DishRequest
        maxItems: 2000
        description: Ids are unique, and so are names, ignoring differences in typing. An option has one price per dish.
      currency?:
        type: string | null
        description: >-
          The restaurant's own. Without one: that of `--currency`, or the existing menu's, which is the default.
    examples:
      - dishes:
          - {id: dal, name: Dal Makhani, type: veg, price: 249.5, options: [{name: extra ghee, price: 20}]}
          - id: biryani
            section: Mains
            name: Chicken Biryani
            type: non-veg
            price: 299
            spicy: true
            sizes: [{name: Half, price: 299}, {name: Full, price: 520}]
            optionGroups: [{name: Raita, min: 1, max: 1, options: [{name: plain, price: 0}, {name: boondi, price: 30}]}]

  DishChange:
    properties:
      available?: {type: boolean | null, description: '`false`: sold out.'}
      price?: {type: Price | null, description: For a dish without sizes.}
      sizes?:
        type: array | null
        items: MenuSize
        maxItems: 20
        description: New prices of sizes that the dish has. A size without `aliases` keeps its own.
      aliases?: Aliases
    examples: [{available: false}, {sizes: [{name: Half, price: 280}]}]

  ChangedDish:
    properties:
      dish: Dish
      version: Version

  MenuTaxRequest:
    anyOf:
      - ChargeRequest
      - properties:
          rates: {type: array, items: TaxRate, minItems: 1, maxItems: 10}
          included?: {type: boolean | null, description: Whether the prices include the rates.}
          takeawayRates?: {type: array | null, items: TaxRate, maxItems: 10}
          classes?:
            type: array | null
            items: TaxClass
            maxItems: 10
            description: >-
              Update the client library to 0.4.0 or later first. With classes, `shares` of an older one differs from what
              guests are charged in an itemized split.
          deliveryFee?: DeliveryFeeTax | null
          amount?: {enum: [0, null], description: Follows from the rates.}
          allocation?: {type: string | null, enum: [proportional, equal, null]}

  MenuChargesRequest:
    additionalProperties: false
    description: Missing charges are 0.
    properties:
      tax?: MenuTaxRequest
      delivery?: ChargeRequest
      discount?: ChargeRequest
    examples: [{tax: 20, delivery: 40}, {tax: {rates: [{name: CGST, rate: 2.5}, {name: SGST, rate: 2.5}]}}]

  MenuCharges:
    properties:
      currency: Currency
      tax: Tax
      delivery: Charge
      discount: Charge
