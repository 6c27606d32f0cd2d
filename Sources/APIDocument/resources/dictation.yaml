description: Orders that people say or type, and the menu's search.

operations:
  POST /v1/tenants/{tenant}/menu/understand:
    id: understandOrder
    summary: Propose lines for an order in somebody's own words
    description: Nothing is ordered. Words that gave no line are in `unclear`.
    body: UnderstandRequest
    retry: safe
    responses: {200: SpokenOrder}
    errors: [NoMenuHere, FilesWaiting]

  GET /v1/tenants/{tenant}/menu/search:
    id: searchMenu
    summary: Find dishes by names and aliases
    parameters: [search]
    responses: {200: FoundDishes}
    errors: [NoMenuHere, Invalid, FilesWaiting]

  POST /v1/tenants/{tenant}/menu/transcribe:
    id: transcribe
    summary: Turn a recording into text
    description: >-
      The body is WebM, Ogg, MP4, WAV, MP3 or FLAC of at most 1 MiB. It goes to the operator's transcription server and
      is not stored.
    parameters: [spokenLanguage]
    body: {application/octet-stream: {type: string, format: binary}}
    retry:
      safe: The recording goes to the transcription server again, and counts against the daily limit.
    responses: {200: Transcript}
    errors: [NoTranscription, TooManyRecordings, InvalidAudio, NotTranscribed]

  GET /v1/tenants/{tenant}/speech:
    id: getSpeech
    summary: What this server does with speech
    responses: {200: Speech}
    errors: [FilesWaiting]

  POST /v1/rooms/{room}/menu/understand:
    id: understandOrderInRoom
    summary: Propose lines for an order in somebody's own words, as a participant
    description: Nothing is ordered. Words that gave no line are in `unclear`.
    parameters: [participantQuery]
    body: UnderstandRequest
    retry: safe
    responses: {200: SpokenOrder}
    errors: [NotParticipant, NoMenuHere]

  GET /v1/rooms/{room}/menu/search:
    id: searchMenuInRoom
    summary: Find dishes by names and aliases, as a participant
    parameters: [search, participantQuery]
    responses: {200: FoundDishes}
    errors: [NotParticipant, NoMenuHere, Invalid]

  POST /v1/rooms/{room}/menu/transcribe:
    id: transcribeInRoom
    summary: Turn a recording into text, as a participant
    description: >-
      The body is WebM, Ogg, MP4, WAV, MP3 or FLAC of at most 1 MiB. It goes to the operator's transcription server and
      is not stored.
    parameters: [spokenLanguage, participantQuery]
    body: {application/octet-stream: {type: string, format: binary}}
    retry:
      safe: The recording goes to the transcription server again, and counts against the daily limit.
    responses: {200: Transcript}
    errors: [NotParticipant, NoTranscription, TooManyRecordings, InvalidAudio, NotTranscribed]

  GET /v1/rooms/{room}/speech:
    id: getSpeechInRoom
    summary: What this server does with speech, as a participant
    parameters: [participantQuery]
    responses: {200: Speech}
    errors: [NotParticipant, OrderNotFound]

  POST /v1/restaurants/{tenant}/menu/understand:
    id: understandOrderAsVisitor
    summary: Propose lines for an order in somebody's own words, as a visitor
    description: Nothing is ordered. Words that gave no line are in `unclear`.
    body: UnderstandRequest
    retry: safe
    responses: {200: SpokenOrder}
    errors: [NoMenuHere, FilesWaiting]

  GET /v1/restaurants/{tenant}/menu/search:
    id: searchMenuAsVisitor
    summary: Find dishes by names and aliases, as a visitor
    parameters: [search]
    responses: {200: FoundDishes}
    errors: [NoMenuHere, Invalid, FilesWaiting]

  POST /v1/restaurants/{tenant}/menu/transcribe:
    id: transcribeAsVisitor
    summary: Turn a recording into text, as a visitor
    description: >-
      The body is WebM, Ogg, MP4, WAV, MP3 or FLAC of at most 1 MiB. It goes to the operator's transcription server and
      is not stored. Only where anybody may start an order.
    parameters: [spokenLanguage]
    body: {application/octet-stream: {type: string, format: binary}}
    retry:
      safe: The recording goes to the transcription server again, and counts against the daily limit.
    responses: {200: Transcript}
    errors: [NoGuests, NoTranscription, TooManyRecordings, InvalidAudio, NotTranscribed]

  GET /v1/restaurants/{tenant}/speech:
    id: getSpeechAsVisitor
    summary: What this server does with speech, as a visitor
    responses: {200: Speech}
    errors: [FilesWaiting]

parameters:
  search:
    name: q
    in: query
    description: Words of a name or an alias. The last may be unfinished.
    schema: {type: string, maxLength: 100}
  spokenLanguage:
    name: language
    in: query
    description: A tag such as `hi` or `en-IN`. By default the server finds it out.
    schema: {type: string, pattern: '^[A-Za-z]{2,3}(-[A-Za-z0-9]{1,8}){0,4}$'}

responses:
  SpokenOrder: {description: The proposal., body: SpokenOrder}
  FoundDishes:
    description: The dishes, the best first, also those that are sold out.
    body:
      properties:
        dishIds: {type: array, items: string, maxItems: 100}
  Transcript:
    description: What was said; empty if nothing was heard.
    body:
      properties:
        text: {type: string, maxLength: 500}
  Speech: {description: Which hosts get the audio., body: Speech}

errors:
  NoMenuHere:
    status: 404
    codes: [menu_not_found, order_not_found, not_found]
    description: The tenant has no menu, or the room has no tenant yet.
  NoTranscription:
    status: 404
    codes: [no_transcription, menu_not_found, order_not_found, not_found]
    description: The operator has named no transcription server, the tenant has no menu, or the room has no tenant yet.
  TooManyRecordings:
    status: 409
    codes: [too_many_recordings]
    description: The day's recordings are used up; `detail` says whose, and until when.
  InvalidAudio:
    status: 422
    codes: [invalid_audio, invalid_field]
    description: The recording cannot be read or is too long, or the language is no tag.
  NotTranscribed:
    status: 503
    codes: [provider_unavailable, store_unavailable, overloaded, outcome_unknown, rate_limited]
    description: >-
      The transcription server, the order's room or the store cannot be reached, or too many recordings wait. The
      request may be repeated.

schemas:
  UnderstandRequest:
    properties:
      text: {type: string, maxLength: 500}
    examples: [{text: two butter naan and a half paneer tikka no onion}]

  ProposedLine:
    description: An item as a room takes it. `price` is that of one piece.
    properties:
      dishId: string
      dishName: string
      quantity: {type: integer, minimum: 1}
      size?: string
      options: {type: array, items: Choice}
      customization?: string
      price: {type: number, minimum: 0, description: Of one piece.}

  SpokenOrder:
    properties:
      lines: {type: array, items: ProposedLine}
      dietaryNote?:
        type: string
        description: What was said about allergies and diets. Each line's `customization` ends with it.
      unclear:
        type: array
        items:
          properties:
            text: string
            reason:
              type: string
              description: >-
                `unknown`, `uncertain`, `ambiguous`, `sold_out`, `choice_needed`, `not_offered`, `quantity` or
                `too_long`. More may come.
            choices:
              type: array
              items: ProposedLine
              description: What may be meant. None is in `lines`, and at most one is wanted.
            note?:
              type: string
              description: >-
                Its words in the `customization` of the dishes beside it, as they may refuse something. Remove them
                there when the guest takes a choice.

  Speech:
    properties:
      transcription:
        type: object | null
        description: Null if this caller cannot send recordings.
        properties:
          host: string
      conversation:
        type: object | null
        description: Null if the restaurant offers no conversations.
        properties:
          provider: string
          host: string
