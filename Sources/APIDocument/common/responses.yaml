headers:
  ETag: {required: true, description: The record's version., schema: {type: string, pattern: '^"[0-9]+"$'}}
  RateLimit:
    description: '`r` requests are left, and more after `t` seconds. Missing without a limit.'
    schema: {type: string, pattern: '^"default";r=[0-9]+;t=[0-9]+$'}
  RateLimit-Policy:
    description: '`q` requests in `w` seconds.'
    schema: {type: string, pattern: '^"default";q=[0-9]+;w=[0-9]+$'}
  Retry-After: {required: true, description: In seconds., schema: {type: string, pattern: '^[0-9]+$'}}
  Allow: {required: true, schema: string}
  Content-Disposition: {required: true, description: Has a name for the file., schema: string}
  WWW-Authenticate: {required: true, schema: {const: Bearer}}

responses:
  NotModified: {description: The record has a version in `If-None-Match`., headers: [ETag]}
  Done: {description: Done.}

errors:
  BadRequest: {status: 400, codes: [bad_request], description: The request is malformed.}
  BadBody: {status: 400, codes: [bad_request, invalid_json], description: The body is not JSON.}
  BadPage: {status: 400, codes: [bad_request, invalid_page_token], description: '`page_token` is invalid.'}
  Unauthorized:
    status: 401
    codes: [unauthorized]
    description: The key is missing or invalid.
    headers: [WWW-Authenticate]
  WrongLink:
    status: 401
    codes: [unauthorized]
    description: The link is missing, invalid or expired.
    headers: [WWW-Authenticate]
  Forbidden: {status: 403, codes: [forbidden], description: The key has no right to do this.}
  NotParticipant:
    status: 403
    codes: [forbidden, not_member, not_joined, not_owner, not_your_item, removed]
    description: The participant may not do this.
  NoGuests:
    status: 403
    codes: [no_guests, forbidden, not_owner, not_member, removed]
    description: The restaurant does not allow guests, or not this way.
  WrongToken: {status: 403, codes: [forbidden], description: The token is for another room.}
  NotFound: {status: 404, codes: [not_found], description: Not found.}
  CustomerNotFound: {status: 404, codes: [customer_not_found, not_found], description: Not found.}
  CircleNotFound: {status: 404, codes: [circle_not_found, not_found], description: Not found.}
  OrderNotFound: {status: 404, codes: [order_not_found, not_found], description: Not found.}
  NotNow:
    status: 409
    codes: [invalid_transition, upgrade_pending]
    description: The order's state does not allow it, or an upgrade of the servers is not complete.
  LimitExceeded: {status: 409, codes: [limit_exceeded], description: A limit would be exceeded.}
  InvalidTransition: {status: 409, codes: [invalid_transition], description: This status cannot follow the present one.}
  VersionMismatch:
    status: 412
    codes: [version_mismatch]
    description: The record's version does not satisfy `If-Match` or `If-None-Match`.
  TooLarge:
    status: 413
    codes: [too_large]
    description: The body is larger than 1 MiB, a menu than 4 MiB, or a menu's file than 8 MiB.
  UnsupportedMediaType:
    status: 415
    codes: [unsupported_media_type]
    description: The body is not JSON in UTF-8. `detail` names its format.
  Invalid: {status: 422, codes: [invalid_field], description: '`detail` names the field and the rule.'}
  InvalidOrRepeated:
    status: 422
    codes: [invalid_field, idempotency_conflict]
    description: '`detail` names the field and the rule. Or the `Idempotency-Key` was used for another request.'
  RateLimited:
    status: 429
    codes: [rate_limited]
    description: Too many requests.
    headers: [RateLimit, RateLimit-Policy, Retry-After]
  HeadersTooLarge: {status: 431, codes: [header_fields_too_large], description: The headers are larger than 16 KiB.}
  FilesWaiting:
    status: 503
    codes: [overloaded, store_unavailable]
    description: Too many files or texts are being read, or the records cannot be reached. The request may be repeated.
  Unavailable:
    status: 503
    codes: [store_unavailable]
    description: It is not known whether the change was written. See docs/reference/retries.md.
  RoomUnavailable:
    status: 503
    codes: [store_unavailable, overloaded, outcome_unknown, rate_limited, no_token_key]
    description: The order's room cannot be reached now. See docs/reference/retries.md.
