description: What all resources share, and the general errors.

info:
  title: Stonepot
  version: '1'
  description: >-
    Customers, circles, orders and collaborative orders of restaurants. Prices are in major units, times in milliseconds
    since 1970, phone numbers strings. Unknown fields and query parameters are ignored, and the response header
    `Stonepot-Ignored-Fields` names the fields. They are refused in charges and payment settings, and with the request
    header `Prefer: handling=strict`. Text in a new item's `note` or `notes` is added to its `customization`. `null`
    counts as absent. Errors are problem documents (RFC 9457) with a stable `code`; a known path with another method is
    405 with `Allow`. In open mode no request needs a key. `HEAD` is answered wherever `GET` is, and `OPTIONS`
    everywhere with 204.
  license: {name: Apache-2.0, identifier: Apache-2.0}
