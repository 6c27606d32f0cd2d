description: Notifications for a tenant's servers.

operations:
  POST /v1/tenants/{tenant}/webhooks:
    id: createWebhook
    summary: Create a webhook
    parameters: [idempotencyKey]
    body: WebhookRequest
    responses:
      201:
        description: The webhook, with its secret.
        headers: [ETag]
        body: Webhook
        links:
          webhook: {operationId: getWebhook, parameters: {tenant: $request.path.tenant, webhook: $response.body#/id}}
          change: {operationId: changeWebhook, parameters: {tenant: $request.path.tenant, webhook: $response.body#/id}}
          deliveries:
            operationId: listDeliveries
            parameters: {tenant: $request.path.tenant, webhook: $response.body#/id}
    errors: [LimitExceeded, InvalidOrRepeated]

  GET /v1/tenants/{tenant}/webhooks:
    id: listWebhooks
    summary: List a tenant's webhooks, newest first
    parameters: [pageSize, pageToken]
    responses:
      200:
        description: A page.
        body:
          properties:
            webhooks: {type: array, items: Webhook, maxItems: 200}
            nextPageToken?: {type: string, description: Missing on the last page.}

  GET /v1/tenants/{tenant}/webhooks/{webhook}:
    id: getWebhook
    summary: Read a webhook
    parameters: [ifMatch, ifNoneMatch]
    responses: {200: Webhook}
    errors: [WebhookNotFound]

  PATCH /v1/tenants/{tenant}/webhooks/{webhook}:
    id: changeWebhook
    summary: Change a webhook
    description: Missing fields stay unchanged.
    parameters: [ifMatch, ifNoneMatch]
    body: WebhookChange
    retry: safe
    responses: {200: Webhook}
    errors: [WebhookNotFound]

  DELETE /v1/tenants/{tenant}/webhooks/{webhook}:
    id: deleteWebhook
    summary: Delete a webhook and its deliveries
    parameters: [ifMatch, ifNoneMatch]
    retry: safe
    responses: {204: Done}
    errors: [WebhookNotFound]

  POST /v1/tenants/{tenant}/webhooks/{webhook}/rotate:
    id: rotateWebhookSecret
    summary: Create a new secret
    description: For 24 hours requests are also signed with the old one.
    parameters: [ifMatch, ifNoneMatch]
    retry:
      unsafe: >-
        It creates yet another secret. Repeat it anyway, and use the new one: the secret that the receiver has stays
        among the old ones.
    responses: {200: Webhook}
    errors: [WebhookNotFound]

  GET /v1/tenants/{tenant}/webhooks/{webhook}/deliveries:
    id: listDeliveries
    summary: List a webhook's deliveries, newest first
    parameters:
      - {name: status, in: query, description: 'Default: all.', schema: DeliveryStatus}
      - pageSize
      - pageToken
    responses:
      200:
        description: A page.
        body:
          properties:
            deliveries: {type: array, items: Delivery, maxItems: 200}
            nextPageToken?: {type: string, description: Missing on the last page.}
    errors: [WebhookNotFound]

  GET /v1/tenants/{tenant}/webhooks/{webhook}/deliveries/{delivery}:
    id: getDelivery
    summary: Read a delivery with its attempts
    responses: {200: DeliveryDetails}
    errors: [DeliveryNotFound]

  POST /v1/tenants/{tenant}/webhooks/{webhook}/deliveries/{delivery}/redeliver:
    id: redeliver
    summary: Send an event again
    description: With the same `webhook-id`, and all retries.
    retry:
      unsafe: >-
        The event may be sent once more, with the same `webhook-id`. Read the delivery to see whether it has a new
        attempt.
    responses: {202: DeliveryDetails}
    errors: [DeliveryNotFound, WebhookDisabled]

parameters:
  webhook: {name: webhook, in: path, schema: Id}
  delivery: {name: delivery, in: path, schema: Id}

responses:
  Webhook: {description: The webhook., headers: [ETag], body: Webhook}
  DeliveryDetails: {description: The delivery., body: {allOf: [Delivery, {required: [data, attempts]}]}}

errors:
  WebhookNotFound: {status: 404, codes: [webhook_not_found, not_found], description: Not found.}
  DeliveryNotFound: {status: 404, codes: [delivery_not_found, webhook_not_found, not_found], description: Not found.}
  WebhookDisabled: {status: 409, codes: [webhook_disabled], description: The webhook is disabled.}

schemas:
  EventType:
    type: string
    enum:
      [order.created, order.status_updated, collaborative_order.started, collaborative_order.finalized,
      collaborative_order.cancelled, collaborative_order.expired, menu.updated, settings.updated, bill.updated,
      guest.notified, invoice.issued, order.updated, sitting.updated]

  Webhook:
    properties:
      id: Id
      tenantId: string
      url: string
      events: {type: array, items: string, description: 'Default: see docs/integrate/webhooks.md#what-is-sent.'}
      enabled: boolean
      disabledReason?: string
      secret?:
        type: string
        pattern: >-
          ^whsec_([A-Za-z0-9+/]{4}){8,20}([A-Za-z0-9+/]{4}([A-Za-z0-9+/]{2}==)?|[A-Za-z0-9+/]{2}==|[A-Za-z0-9+/]{3}=)?$
        description: Only in the responses that create or rotate it.
      oldSecretUntil?: Time
      createdAt: Time
      updatedAt: Time
      version: Version

  WebhookRequest:
    properties:
      url:
        type: string
        maxLength: 2000
        pattern: ^https?://<host>(:<port>)?([/?][!-\x22$-\[\]-~]*)?$
        description: >-
          `https`, without user and fragment; `http` if the server was started with `--webhook-private-addresses`.
        examples: [https://receiver.invalid/hook]
      events?: {type: array | null, items: EventType, description: 'Default: see docs/integrate/webhooks.md#what-is-sent.'}
      secret?:
        type: string | null
        pattern: >-
          ^whsec_([A-Za-z0-9+/]{4}){8,20}([A-Za-z0-9+/]{4}([A-Za-z0-9+/]{2}==)?|[A-Za-z0-9+/]{2}==|[A-Za-z0-9+/]{3}=)?$
        description: '`whsec_` and base64 of 24 to 64 bytes. Default: a new one.'
    examples: [{url: https://receiver.invalid/hook, events: [order.created]}]

  WebhookChange:
    properties:
      url?:
        type: string | null
        maxLength: 2000
        pattern: ^https?://<host>(:<port>)?([/?][!-\x22$-\[\]-~]*)?$
        description: >-
          `https`, without user and fragment; `http` if the server was started with `--webhook-private-addresses`.
        examples: [https://receiver.invalid/hook]
      events?: {type: array | null, items: EventType, description: 'Default: see docs/integrate/webhooks.md#what-is-sent.'}
      enabled?: boolean | null
    examples: [{enabled: false}]

  Attempt:
    properties:
      at: Time
      durationMillis: {type: integer, minimum: 0}
      status?: integer
      error?: string
      response?: string

  DeliveryStatus: {type: string, enum: [waiting, delivered, failed, cancelled]}

  Delivery:
    properties:
      id: {type: string, description: "The event's id, sent as `webhook-id`."}
      endpointId: Id
      type: string
      timestamp: Time
      status: DeliveryStatus
      attemptCount: {type: integer, minimum: 0}
      nextAttemptAt?: Time
      data?: {type: object, description: The event's data.}
      attempts?: {type: array, items: Attempt, maxItems: 10, description: The last ten.}
