# The credentials and errors of all operations below a path. The longest prefix counts.
prefixes:
  /: {}
  /v1/: {errors: [RateLimited, Unavailable]}
  /v1/cluster/: {security: [adminToken], errors: [NotFound]}
  /v1/me/: {security: [customerLink], errors: [WrongLink, RateLimited, Unavailable]}
  /v1/process/: {errors: [Unavailable]}
  /v1/restaurants/{tenant}/circle-invitations/: {security: [browserSecret], errors: [RateLimited, Unavailable]}
  /v1/restaurants/{tenant}/circles/: {security: [browserSecret], errors: [RateLimited, Unavailable]}
  /v1/restaurants/{tenant}/customer-links/: {security: [browserSecret], errors: [RateLimited, Unavailable]}
  /v1/restaurants/{tenant}/device/: {security: [browserSecret], errors: [RateLimited, Unavailable]}
  /v1/restaurants/{tenant}/device-codes/: {security: [browserSecret], errors: [RateLimited, Unavailable]}
  /v1/restaurants/{tenant}/visits/: {security: [browserSecret], errors: [OrderNotFound, RateLimited, Unavailable]}
  /v1/rooms/: {security: [roomToken], errors: [WrongToken, RateLimited, RoomUnavailable]}
  # routes.txt adds API keys and staff.
  /v1/tenants/: {security: [adminToken], errors: [Forbidden, NotFound, RateLimited, Unavailable]}

securitySchemes:
  tenantKey: {type: http, scheme: bearer, description: 'An API key of the tenant, `spk_…`.'}
  adminToken:
    type: http
    scheme: bearer
    description: The operators' token, or the part of the link from `stonepot admin view` after `#`.
  staffToken:
    type: http
    scheme: bearer
    description: >-
      The `token` of `POST /v1/staff/sessions`. An operation names the lowest role that may use it: `kitchen`, then
      `till`, then `manager`.
  roomToken: {type: http, scheme: bearer, bearerFormat: JWT, description: A participant's token for the room.}
  roomTokenInQuery: {type: apiKey, in: query, name: token, description: The room token as `token` in the query.}
  browserSecret: {type: http, scheme: bearer, description: The `guest` of `POST /v1/guests`.}
  customerLink: {type: http, scheme: bearer, description: The part of a customer's link after `#`.}
