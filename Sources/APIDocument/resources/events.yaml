description: What happens, as it happens.

operations:
  GET /v1/tenants/{tenant}/events:
    id: streamEvents
    summary: Follow a tenant's events
    parameters:
      - lastEventId
      - name: last_event_id
        in: query
        schema: string
        description: The same for clients that cannot set headers.
    responses:
      200:
        description: >-
          Server-sent events. The first is `stream.opened`; its `hasGap` is true if events are missing since
          `Last-Event-ID`. The others are those of webhooks, with the same bodies.
        body: {text/event-stream: string}

parameters:
  lastEventId:
    name: Last-Event-ID
    in: header
    schema: string
    description: The last event that the client has. Those after it are sent first, for up to 24 hours.
