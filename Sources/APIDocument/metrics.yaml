# Metrics by section: their names without `stonepot_`, and what they mean. `make api` writes the reference.

Clients:
  limit{name}: >-
    the limits in force, to plot beside the other metrics
  connections sessions: >-
    connections; WebSockets in rooms. Near `stonepot_limit{name="connections"}`: add a gateway
  http_requests_total{method,route,status}: >-
    HTTP requests, without WebSocket upgrades. `route` is a pattern such as `/v1/tenants/{tenant}/menu`; a request
    without a route has `other` for it and for `method`. Status 499: the client has left. A series appears with its
    first request
  http_request_seconds{method,route}: >-
    a histogram of the time until the response begins
  followers progress_reads_total: >-
    WebSockets that follow their order; how often a room's records were read for them
  progress_failed_total: >-
    followers could not be told, and ask over HTTP meanwhile: check the store and the nodes
  messages_received_total frames_sent_total: >-
    the load
  messages_rate_limited_total: >-
    messages over a connection's rate: a client loops, or `--message-rate` is too low
  tenant_connections_refused_total tenant_messages_rate_limited_total: >-
    over a tenant's limits
  requests_rate_limited_total: >-
    requests over `--key-rate`: a client loops, somebody tries keys, or a proxy is not trusted
  key_notes_failed_total: >-
    uses of API keys that could not be recorded: check the store
  picture_reads_total: >-
    pictures that were not in the cache. Always rising fast: somebody asks for invented ones, or many restaurants share
    the cache
  connections_refused_total{reason}: >-
    `gateway`: the process is full; `stopping`; `address`: too many from one address, as behind a proxy that is not
    trusted
  outbox_overflows_total: >-
    slow clients that got the whole state instead of changes: check the network
  slow_consumers_closed_total dead_peers_closed_total http_slow_clients_closed_total: >-
    closed because the client reads nothing, answers no pings, or is too slow with HTTP
  tls_handshakes_failed_total: >-
    check after a new certificate

Certificates and keys:
  tls_reloads_total peer_tls_reloads_total token_keys_reloads_total: >-
    new files that were accepted
  tls_reloads_failed_total peer_tls_reloads_failed_total token_keys_reloads_failed_total: >-
    and refused: the log has the reason
  tls_certificate_expiry_seconds peer_tls_certificate_expiry_seconds: >-
    the earliest expiry in the certificate chain, in seconds since 1970: alert two weeks before

Rooms:
  rooms_warm rooms_memory_bytes: >-
    rooms in memory, and their estimated size. Near `stonepot_limit{name="room_memory_bytes"}`: add a node or memory
  rooms_refused_total{because}: >-
    `memory`: as above; `address`, `tenant`: abuse, or a limit that is too low
  rooms_quarantined{scope}: >-
    rooms in this node's slots that have crashed nodes. `room`: it is set aside; `command`: one of its commands is refused; `view`: some of
    its participants are
  steps_paused: >-
    kinds of steps that the circuit breaker has paused in all rooms, as this node knows them
  room_loads_total snapshots_total: >-
    many are normal after slots have moved
  room_events_total rooms_deleted_total: >-
    events; ended rooms that were deleted
  operation_seconds: >-
    a histogram of the time from an operation's arrival in its room until it is published. Rising: see the store
  operations_refused_total: >-
    refused by the rules or because of a failure
  operations_failed_total: >-
    refused because the store could not save them, or their outcome is unknown
  operations_overloaded_total: >-
    too many were waiting: the store is slow, or one room is very busy
  oldest_report_age_seconds: >-
    how long the oldest report of this node's rooms has waited, and so the oldest order that is not placed yet; 0 if
    none waits
  event_stream_lag_seconds: >-
    the longest time from an event to its being read for streams, in the last ten seconds. It grows while the store
    cannot be read
  orders_unreported_total: >-
    orders that will not reach their kitchen: a token lacks `tenant`
  reports_projected_total reports_failed_total: >-
    reports of rooms that were entered into the records; failed attempts

Store:
  store_commits_total store_committed_bytes_total store_transactions_total: >-
    commits, the size of their text, and the transactions that they shared
  store_transaction_seconds_total store_last_transaction_seconds: >-
    rising: check the disk or the database
  store_transactions_failed_total store_commits_failed_total: >-
    nothing was written: disk full, file locked or database down; the log has the reason
  store_commits_unknown_total store_reconnects_total: >-
    commits with unknown outcome; the store was reopened. Check the database and the network
  store_lost_commits_total: >-
    how often the store has got a new history, because it has lost commits or may have
  store_two_primaries: >-
    1 for ten minutes after a new connection has found a second server that accepts writes: a split brain
  clock_offset_seconds: >-
    clock skew: how far this machine's clock is ahead of PostgreSQL's
  store_commits_stale_total: >-
    refused writes of deposed owners. A few are normal when slots move by force
  store_commits_conflicting_total: >-
    a journal was not as its room had left it. Without unknown commits, something else writes to the store
  store_queue_depth store_queue_bytes store_read_depth: >-
    waiting writes and reads. Always high: the store is the bottleneck
  store_calls_total store_connection_wait_seconds_total: >-
    calls that have got a connection, and their wait for it: reads, and with PostgreSQL changes of records. A long mean
    wait: requests fail or are slow
  store_largest_group: >-
    the most commits in one transaction; the limit is 1024
  backup_age_seconds: >-
    with `--backups`: the age of the newest backup, infinite if there is none. Well above a day: it is overdue
  backup_failures_total: >-
    failed attempts to make one; the log has the reason

Cluster:
  not_ready{cause}: >-
    1 for the cause why the process is not ready, checked every 5 s: `starting`, `store`, `commits`, `old_primary`,
    `store_copy`, `no_owner`, `unreachable`, `minority`
  slots: >-
    slots that this node owns; all nodes together have 1024
  slots_unreachable: >-
    slots without an owner that this process reaches
  slots_wait_seconds: >-
    for how long this node has been unable to claim or hand off slots; from 5 s on the log has the cause
  gossip_sent_total gossip_round_trip_seconds: >-
    about 10 messages a second at rest; how long members take to respond, or 0 after 10 s without a response. Above 0.04, failures are
    detected later
  peer_tunnels: >-
    nodes that this process only reaches through another node
  foreign_peers: >-
    connected nodes that write to another store
  settings_differing: >-
    settings that differ from a peer's
  slow_node: >-
    1 while this node leaves its slots to faster ones
  slots_claimed_total: >-
    attempts to claim. Rising without a fault: nodes compete, or two have the same name
  slots_handed_off_total slots_lost_total: >-
    given to other nodes; taken by them, because this one was unreachable or frozen
  step_downs_total: >-
    this node gave up all its slots, other than for being slow
  link_owners_lost_total link_owners_found_total: >-
    owners of rooms with clients here; both rise when a node stops
  link_rooms_given_up_total: >-
    no owner was found
  peer_connections: >-
    in both directions. Fewer than usual: a process is cut off
  peer_frames_received_total peer_frames_sent_total peer_bytes_received_total peer_bytes_sent_total: >-
    the load
  peer_frames_skipped_total: >-
    frames of an unknown type; normal only during an upgrade
  peer_handshakes_failed_total: >-
    wrong secret, certificate, cluster or version; the log says which
  peer_connections_refused_total: >-
    too many handshakes at once: close the peers' port to strangers
  peer_dials_queued: >-
    connections that wait to be dialed; normal for a moment after a start
  peer_dials_failed_total: >-
    normal while a process is down
  peer_silences_total peer_overloads_total: >-
    closed after 2 s of silence; a peer read too slowly. It is frozen or overloaded, or the network fails

Webhooks and pushes:
  webhook_attempts_total{outcome} push_attempts_total{outcome}: >-
    `delivered`, `retry`, `failed`, `gone`. Many `retry`: a receiver is down, or the node cannot reach the internet
  webhook_attempts_under_way push_attempts_under_way: >-
    on this node. Always near the limit of 64: receivers are slow, or another node is needed
  webhook_deliveries_waiting push_deliveries_waiting: >-
    of all tenants, counted up to 10 000. One node counts, and the others show 0
  webhook_oldest_due_seconds push_oldest_due_seconds: >-
    likewise from one node. More than a few: a receiver is slow, or a tenant's node is busy or does not send
  webhook_leases_lost_total push_leases_lost_total: >-
    attempts that ended after their lease, or whose endpoint was deleted or notification replaced. Rising fast: a node
    was frozen, or the store did not respond

Conversations:
  conversations: >-
    conversations now. Near `stonepot_limit{name="conversations"}`: raise `--voice-conversations`, or add a gateway
  conversation_seconds_total: >-
    their length, of all tenants; a tenant's minutes are in its settings
  conversations_ended_total{reason}: >-
    by reason, with those that never began; `left`: the guest has ended it. For `provider_refused` and
    `provider_unavailable`, the log has the tenant and the provider's words
  conversation_connect_seconds: >-
    a histogram of the time until the provider listens
  conversation_answer_seconds: >-
    the provider's latency: from a released button, a typed text or a tool's result to its first audio or call
  conversation_relay_seconds: >-
    the gateway's: from reading a guest's audio to having written it to the provider. It leaves out the wait for the
    event loop
  conversation_call_seconds: >-
    from a call to its result. Rising: see the store
  conversation_calls_repeated_total: >-
    attempts after a room or the store did not answer; normal when a node stops
  conversation_reconnects_total: >-
    connections to the provider that were replaced; Gemini asks for that about every ten minutes

Logs:
  log_queue_bytes log_lines_dropped_total: >-
    output that waits for its reader; lines that were lost. Rising: check the log collector and its disk

Traces:
  spans_exported_total: >-
    spans that the collector has accepted
  spans_dropped_total: >-
    spans that it has refused, or that found the queue full: check the log and the collector, or lower `--trace-rate`

Transcription:
  transcriptions_total{outcome}: >-
    recordings in a known format. `heard`, `silent`: gave a text; gave none. `invalid`: the server could not read it, or
    its text was too long. If all are, check that the server reads WebM and MP4. `limited`: not sent, because a daily
    limit was reached: abuse, or `--transcription-limit` is too low. `failed`: the server has failed, or has refused the
    key or the model; the log has the reason
  transcription_seconds: >-
    how long that server took

Payments:
  payment_messages_total{provider,outcome}: >-
    messages from providers. `applied`, `repeated`: changed a bill; was known already. `unknown`: about other business
    on the same account. `other_currency`: not in the bill's currency; staff have a task. `forged`: the signature is
    missing, wrong or too old. If no others come, the secret at the desk is not the provider's; for Stripe, also check
    this machine's clock. `failed`: not read or stored; the provider sends it again. Check the log, the store and the
    secret
  payment_provider_failures_total: >-
    requests that a provider has refused or not answered; the log has the reason
  refunds_sent_total: >-
    refunds sent to providers
