description: 'For operators: nodes, slots and quarantined rooms.'

operations:
  GET /v1/cluster:
    id: getCluster
    summary: Read the cluster's members
    description: With `--monitoring operators`, requests from other machines and through proxies need the admin token.
    security: []
    responses:
      200: {description: 'The members, as this process sees them.', body: ClusterReport}
    errors: [Unauthorized]

  GET /v1/cluster/slots:
    id: getSlots
    summary: List the owners of all slots
    description: With `--monitoring operators`, requests from other machines and through proxies need the admin token.
    security: []
    responses:
      200: {description: All slots., body: Slots}
    errors: [Unauthorized]

  POST /v1/cluster/drain:
    id: drainNode
    summary: Drain a node
    parameters:
      - {name: node, in: query, description: "The node's name; without it, the process that is asked.", schema: string}
    retry: safe
    responses:
      202: {description: Accepted., body: ClusterReport}
    errors: [NoAdminToken, ClusterRefused]

  DELETE /v1/cluster/drain:
    id: endDrain
    summary: End a node's drain
    parameters:
      - {name: node, in: query, description: "The node's name; without it, the process that is asked.", schema: string}
    retry: safe
    responses:
      202: {description: Accepted., body: ClusterReport}
    errors: [NoAdminToken, ClusterRefused]

  POST /v1/cluster/move:
    id: moveSlot
    summary: Move a slot to a node
    body: MoveRequest
    retry: safe
    responses:
      202: {description: Accepted., body: ClusterReport}
    errors: [NoAdminToken, ClusterRefused]

  GET /v1/cluster/orders:
    id: countRecentOrders
    summary: Count the orders of the last 15 minutes
    description: Placed orders of all tenants. In open mode without an admin token everybody may read the counts.
    responses:
      200: {description: The counts., body: RecentOrders}
    errors: [NoAdminToken, NoStore, Unavailable]

  GET /v1/cluster/rooms:
    id: findRooms
    summary: Find rooms by the beginning of their names
    description: At most 20, sorted by name. In open mode without an admin token everybody may read them.
    parameters: [{name: prefix, in: query, schema: string}]
    responses:
      200:
        description: The rooms.
        body:
          properties:
            rooms: {type: array, items: OperatorRoom}
    errors: [NoAdminToken, NoStore, Unavailable]

  GET /v1/cluster/rooms/{room}/events:
    id: getRoomEvents
    summary: Read a room's journal
    description: At most 100 events. A gap after `after` means that older events were deleted.
    parameters:
      - name: after
        in: query
        description: The position before the first event; without it, the last events are returned.
        schema: {type: integer, format: int64, minimum: 0}
      - {name: personal, in: query, description: '`true` adds names and dishes.', schema: string}
    responses:
      200:
        description: The room and its events.
        body:
          allOf:
            - OperatorRoom
            - properties:
                events: {type: array, items: OperatorEvent}
    errors: [NoAdminToken, RoomNotFound, NoStore, Unavailable]

  GET /v1/cluster/quarantine:
    id: listQuarantinedRooms
    summary: List the rooms that have crashed nodes, and the paused steps
    description: At most 1000, sorted by name. See docs/operate/troubleshooting.md#a-room-is-quarantined.
    responses:
      200:
        description: The rooms.
        body:
          properties:
            rooms: {type: array, items: QuarantinedRoom}
            total: {type: integer, minimum: 0}
            pausedSteps: {type: array, items: PausedStep}
    errors: [NoAdminToken, NoStore, Unavailable]

  GET /v1/cluster/quarantine/{room}:
    id: getQuarantinedRoom
    summary: Read a room's crashes and its stored data
    description: The room's rules do not run for this.
    responses:
      200:
        description: The room.
        body:
          allOf:
            - QuarantinedRoom
            - properties:
                crashes: {type: array, items: RoomCrash, description: Oldest first.}
                seq: {type: integer, minimum: 0, description: The last position in the room's journal; 0 without events.}
                stored: {type: array, items: StoredRoomPart, description: 'The snapshot, and the commits after it.'}
    errors: [NoAdminToken, NotQuarantined, NoStore, Unavailable]

  POST /v1/cluster/quarantine/{room}/release:
    id: releaseQuarantinedRoom
    summary: Forget a room's crashes
    description: Its node serves it again within about a second.
    retry: safe
    responses:
      204: {description: Released.}
    errors: [NoAdminToken, NotQuarantined, NoStore, Unavailable]

  DELETE /v1/cluster/quarantine/{room}:
    id: deleteQuarantinedRoom
    summary: Delete a room that is set aside
    description: With its events and crashes. Its name can then be used for a new room.
    retry: safe
    responses:
      204: {description: Deleted.}
    errors: [NoAdminToken, NotQuarantined, RoomInUse, Unavailable]

  POST /v1/cluster/paused-steps/{step}/release:
    id: releasePausedStep
    summary: Resume a step that the circuit breaker has paused
    description: Its rooms stay quarantined. See docs/operate/troubleshooting.md#a-step-is-paused.
    retry: safe
    responses:
      204: {description: Released.}
    errors: [NoAdminToken, NotPaused, NoStore, Unavailable]

errors:
  NotPaused: {status: 404, codes: [not_paused, not_found], description: No such step is paused.}
  NotQuarantined: {status: 404, codes: [not_quarantined, not_found], description: The room has no crashes.}
  RoomInUse:
    status: 409
    codes: [room_in_use, no_store]
    description: The room is not set aside, or this process was started without `--store`.
  ClusterRefused:
    status: 409
    codes: [owns_nothing, stopping, alone, unknown_node, takes_nothing, unowned, unreachable]
    description: The cluster cannot do that now.
  NoStore: {status: 409, codes: [no_store], description: This process was started without `--store`.}
  NoAdminToken: {status: 403, codes: [no_admin_token], description: This process was started without an admin token.}

schemas:
  ClusterReport:
    description: The cluster as this process sees it. A server alone is its only member.
    properties:
      node: string
      members:
        type: array
        items:
          properties:
            node: {type: string, description: One run of the process.}
            name: string
            address: string
            kind: {type: string, enum: [node, gateway]}
            status: string
            weight: integer
            slots: {type: integer, minimum: 0, maximum: 1024}
            heardMillisAgo?: {type: integer, minimum: 0}
            wroteMillisAgo?: {type: integer, minimum: 0}
            storeMillisAgo?:
              type: integer
              minimum: 0
              description: Since the process was last known to reach the store.
            figures?: ProcessFigures
      departures?:
        type: array
        description: The last 50 members that this process has seen die or leave, oldest first.
        items:
          properties:
            name: string
            isFailover: {type: boolean, description: Whether it was a node that did not hand its slots over.}
            millisAgo: {type: integer, minimum: 0}
      now?: Time
      unownedSlots: {type: integer, minimum: 0}
      claims: {type: integer, minimum: 0}
      webhooksWaiting?:
        type: integer
        minimum: 0
        description: Waiting deliveries of all processes, counted up to 10 000. Missing without a store.
      rooms: {type: integer, minimum: 0}
      sessions: {type: integer, minimum: 0}
      fresh?: boolean
      draining?: boolean
      storeReadMillisAgo?: {type: integer, minimum: 0}
      warmRooms?: {type: integer, minimum: 0}
      remoteSessions?: {type: integer, minimum: 0}

  ProcessFigures:
    description: A process's last known figures. Missing if it has no store, except of the process that answers.
    properties:
      version: string
      isDebugBuild?: {type: boolean, description: The program was built without optimization.}
      startedAt: Time
      rooms: {type: integer, minimum: 0, description: Rooms in memory.}
      sessions: {type: integer, minimum: 0, description: Clients' WebSockets.}
      operationsPerSecond: {type: number, minimum: 0}
      p50Millis?:
        type: number
        minimum: 0
        description: >-
          Half of the operations took no longer, from their arrival in the room until they were committed and published.
      p99Millis?: {type: number, minimum: 0, description: 99 % of the operations took no longer.}
      p99MillisByMinute?:
        type: array
        items: {type: integer, minimum: 0}
        description: The p99 of up to 15 minutes, with the running one last; 0 for one without operations.
      featureLevel?: {type: integer, description: The highest feature level of a store that the process supports.}
      warnings?: {type: array, items: string, description: What needs an operator; missing if nothing does.}
      backups?:
        description: The daily backups of an SQLite store. Missing for a gateway, and with PostgreSQL.
        properties:
          isOn: {type: boolean, description: Whether the process has `--backups`.}
          ageSeconds?: {type: integer, minimum: 0, description: Of the newest backup. Missing if there is none.}
          failure?:
            type: string
            enum: [no_space, damaged, other]
            description: Why the last attempt failed. The process's log has the details.

  RecentOrders:
    properties:
      ordersByMinute: {type: array, items: {type: integer, minimum: 0}, description: 15 minutes. The last one ends now.}
      busiestTenants:
        type: array
        description: At most five, the busiest first.
        items:
          properties:
            id: string
            orders: {type: integer, minimum: 0}

  OperatorRoom:
    properties:
      room: string
      slot: {type: integer, minimum: 0, maximum: 1023}
      owner?: {type: string, description: The name of the slot's node.}
      seq?: {type: integer, minimum: 0, description: The last position in the room's journal.}
      status?:
        type: string
        enum: [active, locked, finalized, cancelled, expired, damaged]
        description: A damaged room's journal cannot be read.
      participants?: {type: integer, minimum: 0}
      items?: {type: integer, minimum: 0}
      total?: number
      currency?: string
      updatedAt?: Time

  OperatorEvent:
    properties:
      seq: {type: integer, minimum: 1}
      timestamp: Time
      type: {type: string, description: 'As in changes for clients, such as `item_added`.'}
      participant?:
        type: integer
        minimum: 1
        description: Whose change it was, by their place in the order. Missing if they have left.
      quantity?: {type: integer, minimum: 0}
      amount?: number
      event?: {type: object, description: 'The change as clients get it, if `personal` is `true`.'}

  QuarantinedRoom:
    properties:
      room: string
      status:
        type: string
        enum: [suspected, command, view, room]
        description: >-
          `suspected`: nothing is refused yet. `command`: one command is refused. `view`: some participants are.
          `room`: it is set aside.
      cause: {type: CrashCause, description: Of the last crash.}
      crashCount: {type: integer, minimum: 1}
      lastCrashAt: Time

  PausedStep:
    properties:
      step: {type: string, description: 'A cause, and the type of its command or event if it has one: `command:addItem`.'}
      scope: {type: string, enum: [participant, spectators, network, sender, tenant, everybody], description: For whom it is paused.}
      participantId?: string
      tenantId?: string
      build: {type: string, description: Only nodes of this build of the program pause it.}
      roomCount: {type: integer, minimum: 1, description: In how many rooms it has crashed.}
      lastCrashAt: Time

  CrashCause:
    type: string
    enum: [command, timer, loading, presence, reading, snapshot, access, view, history]
    description: What the room was doing.

  RoomCrash:
    properties:
      room: string
      node: {type: string, description: One run of a node.}
      at: Time
      kind:
        type: string
        enum: [trap, timeout, stall]
        description: A fatal error; a step that has exceeded `--turn-timeout`; or a slow one that may still end.
      cause: CrashCause
      type?: {type: string, description: 'Of the command, or of the event that was replayed.'}
      participantId?: {type: string, description: "The command's sender, or whose access or view it was."}
      isSpectator?: {type: boolean, description: Whether the view's participant had sent no command.}
      network?: {type: string, description: A short hash of the sender's address.}
      firstSender?: {type: string, description: 'For other steps than commands: of the commands that the room remembered.'}
      lastSender?: string
      tenantId?: string
      build?: {type: string, description: The build whose circuit breaker counts this crash.}
      opId?: string
      fingerprint?: {type: string, description: 'The same for equal commands, whatever their ids and senders are.'}
      command?: {type: string, description: A summary of the command.}

  StoredRoomPart:
    properties:
      kind: {type: string, enum: [snapshot, journal]}
      seq: {type: integer, minimum: 0, description: The position of its last event.}
      json?: {type: string, description: The stored text. Missing if the response would have more than 1 MiB of these.}

  Slots:
    properties:
      node: string
      slots:
        type: array
        items:
          properties:
            slot: {type: integer, minimum: 0, maximum: 1023}
            epoch: {type: integer, minimum: 0}
            owner?: string
            name?: string
            pinned?: boolean

  MoveRequest:
    properties:
      slot: {type: integer, minimum: 0, maximum: 1023}
      to: {type: string, description: A node's name.}
    additionalProperties: false
    examples: [{slot: 17, to: node-2}]
