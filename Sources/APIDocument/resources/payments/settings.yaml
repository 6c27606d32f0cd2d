operations:
  GET /v1/tenants/{tenant}/payment-settings:
    id: getPaymentSettings
    summary: Read how a tenant is paid
    parameters: [ifMatch, ifNoneMatch]
    responses: {200: PaymentSettings}

  PATCH /v1/tenants/{tenant}/payment-settings:
    id: changePaymentSettings
    summary: Change how a tenant is paid
    description: New keys are checked with their provider first.
    parameters: [ifMatch, ifNoneMatch]
    body: PaymentSettingsChange
    retry: safe
    responses: {200: PaymentSettings}
    errors: [ProviderRefused, ProviderUnavailable]

  POST /v1/payments/{tenant}/{provider}:
    id: takeProviderMessage
    summary: Take a message of a payment provider
    description: >-
      The provider signs it with the tenant's `webhookSecret`. Only a 2xx tells it not to send the message again.
    body: {type: object, description: As the provider describes it.}
    retry: safe
    responses: {204: Done}
    errors: [WrongSignature, ProviderRefused, ProviderUnavailable]

parameters:
  provider: {name: provider, in: path, schema: {type: string, enum: [stripe, razorpay]}}

responses:
  PaymentSettings: {description: The settings., headers: [ETag], body: PaymentSettings}

errors:
  ProviderRefused:
    status: 409
    codes: [provider_refused]
    description: The provider has refused. `detail` has its reason.
  WrongSignature: {status: 401, codes: [unauthorized], description: The message has no valid signature.}

schemas:
  PaymentSettings:
    properties:
      ways: {type: array, items: PaymentWay, description: 'In the order in which guests see them; empty: no payments.'}
      kitchenBegins: KitchenStart
      unpaid: UnpaidRule
      cashRounding?: {allOf: [Amount], description: The step to which the till rounds cash.}
      minutes: {type: integer, minimum: 1, maximum: 1440, description: How long guests have to pay.}
      upi?:
        properties:
          address: {type: string, maxLength: 255, pattern: '^[A-Za-z0-9._-]+@[A-Za-z][A-Za-z0-9]*(\.ifsc\.npci)?$'}
          merchantCode?: {type: string, pattern: '^[0-9]{4}$', description: Missing for a person's address.}
          name: {allOf: [Name], description: What the guest's app shows.}
      stripe: ProviderSettings
      razorpay: ProviderSettings
      version: {type: integer, format: int64, minimum: 0, description: 'Counts changes, from 0.'}

  ProviderSettings:
    properties:
      hint?: {type: string, description: The end of a key; missing if there is none.}
      isTest?: {type: boolean, description: Whether the keys move no real money; missing if there are none.}
      messagesUrl: {type: string, description: To enter at the provider.}
      disputeMessages?:
        type: array
        items: string
        description: The kinds of messages about disputes, to choose as well.
      keys: {type: array, items: string, description: The names of the keys that it needs.}
      messages: {type: array, items: string, description: The kinds of messages to choose at the provider.}

  PaymentSettingsChange:
    description: Missing fields stay unchanged.
    properties:
      ways?:
        type: array | null
        items: PaymentWay
        description: 'In the order in which guests see them; empty: no payments.'
      kitchenBegins?: KitchenStart | null
      unpaid?: {type: UnpaidRule | null, description: '`cancel` needs a kitchen that waits.'}
      cashRounding?: {type: Amount | null, description: 'Such as 0.05 or 1; 0 turns it off.'}
      minutes?: {type: integer | null, minimum: 1, maximum: 1440}
      upi?:
        type: object | null
        properties:
          address:
            type: string
            maxLength: 2048
            description: >-
              Such as `spicegarden@okbank`, or the text of a UPI QR code, which also gives the `merchantCode`.
          merchantCode?:
            type: string | null
            pattern: ^([0-9]{4})?$
            description: If it is missing, it stays as long as the address does. Empty removes it.
          name: {allOf: [Name], description: What the guest's app shows.}
      stripe?:
        type: object | null
        properties:
          secretKey: {type: string, maxLength: 255, pattern: '^(sk|rk)_[!-~]*$'}
          webhookSecret: {type: string, maxLength: 255, pattern: '^whsec_[!-~]*$'}
      razorpay?:
        type: object | null
        properties:
          keyId: {type: string, maxLength: 255, pattern: '^rzp_[!-~]*$'}
          keySecret: {type: string, maxLength: 255, pattern: '^[!-~]+$'}
          webhookSecret: {type: string, maxLength: 255, pattern: '^[!-~]+$'}
    examples: [{ways: [till, upi], kitchenBegins: vouched, upi: {address: spicegarden@okbank, name: Spice Garden}}]
