description: 'For operators: restaurants and their API keys.'

operations:
  GET /v1/tenants:
    id: listTenants
    summary: List all tenants, newest first
    parameters: [pageSize, pageToken]
    responses:
      200:
        description: A page.
        body:
          properties:
            tenants: {type: array, items: Tenant, maxItems: 200}
            nextPageToken?: {type: string, description: Missing on the last page.}

  GET /v1/tenants/{tenant}:
    id: getTenant
    summary: Read a tenant
    parameters: [ifMatch, ifNoneMatch]
    responses: {200: Tenant}
    errors: [TenantNotFound]

  PUT /v1/tenants/{tenant}:
    id: putTenant
    summary: Create a tenant, or change it
    parameters: [ifMatch, ifNoneMatch]
    body: TenantRequest
    retry: safe
    responses: {200: Tenant, 201: Tenant}

  POST /v1/tenants/{tenant}/keys:
    id: issueKey
    summary: Create an API key
    body: KeyRequest
    retry:
      unsafe: It creates a second key. Find the first by its label in `GET /keys`, and revoke it.
    responses:
      201: {description: 'The key, which cannot be shown again.', body: {allOf: [Key, {required: [key]}]}}
    errors: [TenantNotFound]

  GET /v1/tenants/{tenant}/keys:
    id: listKeys
    summary: List a tenant's keys without their secrets, newest first
    parameters: [pageSize, pageToken]
    responses:
      200:
        description: A page.
        body:
          properties:
            keys: {type: array, items: Key, maxItems: 200}
            nextPageToken?: {type: string, description: Missing on the last page.}
    errors: [TenantNotFound]

  DELETE /v1/tenants/{tenant}/keys/{key}:
    id: revokeKey
    summary: Revoke a key
    retry: safe
    responses:
      200: {description: 'The key, revoked.', body: {allOf: [Key, {required: [revokedAt]}]}}
    errors: [KeyNotFound]

parameters:
  key: {name: key, in: path, schema: Id}

responses:
  Tenant: {description: The tenant., headers: [ETag], body: Tenant}

errors:
  TenantNotFound: {status: 404, codes: [tenant_not_found, not_found], description: Not found.}
  KeyNotFound: {status: 404, codes: [key_not_found, tenant_not_found, not_found], description: Not found.}

schemas:
  Tenant:
    properties:
      id: {type: string, pattern: '^[A-Za-z0-9_.~-]{1,64}$'}
      name: Name
      guests?: GuestRule
      createdAt: Time
      updatedAt: Time
      version: Version

  TenantRequest:
    properties:
      name: Name
      guests?: {anyOf: [GuestRule, {type: string | null, maxLength: 0}], description: 'Default: unchanged.'}
    examples: [{name: Spice Garden}]

  Key:
    properties:
      id: Id
      tenantId: string
      label: Name
      key?:
        type: string
        pattern: ^spk_[^_]+_.+$
        description: The key itself, only in the response that creates it.
      createdAt: Time
      expiresAt?: Time
      revokedAt?: Time
      lastUsedAt?: Time

  KeyRequest:
    properties:
      label: Name
      expiresAt?:
        type: integer | null
        format: int64
        minimum: 0
        maximum: 9223372036854775807
        description: 'A future time. Default: never.'
        examples: [1764490200000]
    examples: [{label: website}]
