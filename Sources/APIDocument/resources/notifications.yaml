description: What guests are told while they do not look at the page.

operations:
  GET /v1/rooms/{room}/notices:
    id: getNotices
    summary: List who gets notifications, and read the key for subscribing
    parameters: [participantQuery]
    responses:
      200: {description: The subscriptions., body: PushSubscriptions}
    errors: [Invalid, Unavailable]

  PUT /v1/rooms/{room}/notices:
    id: putNotices
    summary: Subscribe a browser, or change what it gets
    description: The body is the browser's `PushSubscription` as JSON, with what its user wants.
    parameters: [participantQuery]
    body: PushSubscriptionRequest
    retry: safe
    responses:
      200: {description: The subscription., body: PushSubscription}
    errors: [LimitExceeded, Unavailable]

  DELETE /v1/rooms/{room}/notices/{browser}:
    id: deleteNotices
    summary: End a browser's subscription
    description: Doing it again changes nothing.
    parameters: [participantQuery]
    retry: safe
    responses: {204: Done}
    errors: [Invalid, Unavailable]

  POST /v1/rooms/{room}/notices/reminders:
    id: remindGuests
    summary: Remind those who have not chosen yet
    description: Needs the room token of the order's owner, and is possible every two minutes.
    retry:
      safe: Within two minutes a repeat gets 409. A later one reminds them again.
    responses:
      200:
        description: The participants who have not chosen.
        body:
          properties:
            told: {type: array, items: string, description: The ids of those who are notified.}
            missed: {type: array, items: string, description: The ids of those who cannot be reached.}
            toldMemberIds: {type: array, items: string, description: "Members of the order's circle who have not come, and are notified."}
            missedMemberIds: {type: array, items: string, description: Those of them who cannot be reached.}
    errors: [NoGuests, OrderNotFound, ReminderRefused, TooLarge, UnsupportedMediaType]

errors:
  ReminderRefused:
    status: 409
    codes: [limit_exceeded, order_ended]
    description: The order has ended, or the last reminder was less than two minutes ago.

schemas:
  NoticeKind:
    type: string
    enum: [invited, choose, deadline, placed, due, left_out, ready, changed, cancelled, link]
    description: >-
      `invited`: the circle orders, or somebody wants the customer in a circle. `choose`: the others are waiting.
      `deadline`: ten minutes are left. `placed`: the order is placed. `due`: a share must be paid. `left_out`: a dish
      was sold out at the deadline; browsers that get `placed` get this, too. `ready`: the food is ready. `changed`: the
      restaurant has changed a dish or a share of theirs. `cancelled`: it has cancelled the order. Browsers that get
      `placed` get both. `link`: a customer has asked for their link; only webhooks get it.

  NoticeLanguage: {type: string, enum: [en, hi]}

  PushSubscription:
    properties:
      id: Id
      kinds: {type: array, items: NoticeKind}
      language: NoticeLanguage

  PushSubscriptions:
    properties:
      publicKey: {type: string, description: The `applicationServerKey` for `PushManager.subscribe()`.}
      subscriptions: {type: array, items: PushSubscription, maxItems: 10}

  PushSubscriptionRequest:
    properties:
      endpoint:
        type: string
        maxLength: 2000
        description: The URL at the push service, which begins with `https://`.
      keys:
        properties:
          p256dh: string
          auth: string
      kinds?: {type: array | null, items: NoticeKind, description: 'Default: all.'}
      language?:
        type: string | null
        description: A language tag. Languages other than those of `NoticeLanguage` count as `en`.
      participantId?: {type: string | null, description: 'Who subscribes, if the server uses no tokens.'}
    examples:
      - endpoint: https://push.example.net/send/x
        keys:
          p256dh: BCVxsr7N_eNgVRqvHtD0zTZsEc6-VV-JvLexhqUzORcxaOzi6-AYWXvTBHm4bjyPjs7Vd8pZGH6SRpkNtoIAiw4
          auth: BTBZMqHH6r4Tts7J_aSIgg
        kinds: [ready]
        language: hi
