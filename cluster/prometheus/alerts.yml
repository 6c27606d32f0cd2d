# Each alert says in `summary` what is wrong, in `action` what to do first, and in `runbook` where to read on; the path is
# relative to the repository. Severity `page`: guests cannot order, or soon will not. `ticket`: there is time until tomorrow.

groups:
  - name: stonepot
    rules:
      # --- Guests ---

      - alert: StonepotClientsTurnedAway
        expr: sum by (job, instance) (increase(stonepot_connections_refused_total{reason="gateway"}[5m])) > 0
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }} is full and turns guests away."
          action: "Add a gateway, or raise --max-connections if the process has memory and file descriptors left."
          runbook: docs/operate/scaling.md#memory-disk-and-connections

      - alert: StonepotRoomsWithoutOwner
        expr: sum by (job) (increase(stonepot_link_rooms_given_up_total[5m])) > 0
        labels: {severity: page}
        annotations:
          summary: "Guests were disconnected because no node served their rooms."
          action: "Run `stonepot admin members` at a gateway. Start missing nodes, and check that nodes can write to the store."
          runbook: docs/operate/troubleshooting.md#rooms-are-given-up

      # The rest of the cluster works, and the crashes have stopped.
      - alert: StonepotRoomQuarantined
        expr: sum by (job, scope) (stonepot_rooms_quarantined) > 0
        labels: {severity: ticket}
        annotations:
          summary: "{{ $value }} rooms have crashed nodes. In each, the {{ $labels.scope }} is quarantined."
          action: "Run `stonepot admin quarantine list`, and `show` each room. Release it when its rules are corrected, or delete it."
          runbook: docs/operate/troubleshooting.md#a-room-is-quarantined

      # Healthy rooms are affected, too, until an operator acts.
      - alert: StonepotStepPaused
        expr: max by (job) (stonepot_steps_paused) > 0
        labels: {severity: page}
        annotations:
          summary: "{{ $value }} kinds of steps have crashed nodes in several rooms, and are paused."
          action: "Run `stonepot admin quarantine list` to see for whom. Roll out corrected rules, or release the step."
          runbook: docs/operate/troubleshooting.md#a-step-is-paused

      # Refusals by the rules are not counted. A failover's few seconds leave the window before the alert fires.
      - alert: StonepotOperationsFail
        expr: >
          (rate(stonepot_operations_failed_total[2m]) + rate(stonepot_operations_overloaded_total[2m]))
          / (rate(stonepot_operations_failed_total[2m]) + rate(stonepot_operations_overloaded_total[2m])
            + rate(stonepot_operation_seconds_count[2m])) > 0.05
        for: 3m
        labels: {severity: page}
        annotations:
          summary: "{{ $value | humanizePercentage }} of the guests' operations at {{ $labels.instance }} fail."
          action: "Read the node's log for the reason, and check the store."
          runbook: docs/operate/troubleshooting.md#operations-fail

      # Probes respond with 503 at each start and stop.
      - alert: StonepotRequestsFail
        expr: >
          sum by (job, instance) (rate(stonepot_http_requests_total{route=~"/v1/.*", status=~"5.."}[2m]))
          / sum by (job, instance) (rate(stonepot_http_requests_total{route=~"/v1/.*"}[2m])) > 0.05
          and sum by (job, instance) (rate(stonepot_http_requests_total{route=~"/v1/.*"}[2m])) > 0.2
        for: 5m
        labels: {severity: page}
        annotations:
          summary: "{{ $value | humanizePercentage }} of the API requests at {{ $labels.instance }} fail."
          action: "Find the route on the dashboard, and read the process's log."
          runbook: docs/operate/troubleshooting.md#requests-fail-or-are-slow

      # Uploads and transcriptions are slow by nature.
      - alert: StonepotRequestsSlow
        expr: >
          histogram_quantile(0.9, sum by (job, instance, le) (
            rate(stonepot_http_request_seconds_bucket{route=~"/v1/.*", route!~".*/(speech|transcribe|pictures).*"}[2m]))) > 2
          and sum by (job, instance) (rate(stonepot_http_requests_total{route=~"/v1/.*"}[2m])) > 0.2
        for: 5m
        labels: {severity: page}
        annotations:
          summary: "A tenth of the API requests at {{ $labels.instance }} take {{ $value | humanizeDuration }} or longer."
          action: "Find the route on the dashboard, and check the wait for a connection to the store."
          runbook: docs/operate/troubleshooting.md#requests-fail-or-are-slow

      # --- Processes ---

      - alert: StonepotMemberMissing
        expr: up{job=~"stonepot.*"} == 0
        for: 1m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }} does not answer."
          action: "Restart it with the same name. If it does not start, the last line of its log has the reason."
          runbook: docs/operate/troubleshooting.md#a-node-died

      # With service discovery, a process that is gone has no `up`. Without stonepot:processes_wanted, which the Helm chart
      # records, those of the last hour are expected.
      - alert: StonepotNoProcesses
        expr: >
          (stonepot:processes_wanted or on (job, part) count by (job, part) (last_over_time(up{job=~"stonepot.*"}[1h]))) > 0
          unless on (job, part) up
        for: 1m
        labels: {severity: page}
        annotations:
          summary: 'Prometheus finds no {{ or $labels.part "process" }} of {{ $labels.job }}.'
          action: "Find out why none runs, for example with `kubectl get events`. If they do run, check the service discovery."
          runbook: docs/operate/troubleshooting.md#processes-are-missing

      - alert: StonepotNotMonitored
        expr: absent(up{job=~"stonepot.*"})
        for: 30m
        labels: {severity: page}
        annotations:
          summary: "Prometheus has no target of Stonepot, so no other alert can fire."
          action: "Check that processes run, and that the name of their job begins with `stonepot`."
          runbook: docs/operate/troubleshooting.md#processes-are-missing

      # A rolling update is back at the full number after each process.
      - alert: StonepotTooFewProcesses
        expr: stonepot:processes_wanted - on (job, part) count by (job, part) (up{job=~"stonepot.*"}) > 0
        for: 10m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.job }} lacks {{ $value }} of its {{ $labels.part }}s."
          action: "Find out why they do not start, for example with `kubectl get events`."
          runbook: docs/operate/troubleshooting.md#processes-are-missing

      - alert: StonepotNotReady
        expr: stonepot_not_ready > 0
        for: 1m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }} cannot serve guests. Cause: {{ $labels.cause }}."
          action: "Read its log for the details. The runbook has the steps for each cause."
          runbook: docs/operate/troubleshooting.md#a-process-is-not-ready

      - alert: StonepotClockWrong
        expr: abs(stonepot_clock_offset_seconds) > 10
        for: 1m
        labels: {severity: page}
        annotations:
          summary: "The clock of {{ $labels.instance }} differs from the database's by {{ $value | humanizeDuration }}."
          action: "Check the time synchronization of its machine. If all processes report this, check the database's."
          runbook: docs/operate/troubleshooting.md#a-clock-is-wrong

      - alert: StonepotSlotsUnreachable
        expr: stonepot_slots_unreachable > 0
        for: 1m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }} reaches no owner of some slots."
          action: "Run `stonepot admin members` there. Start missing nodes, and check the network."
          runbook: docs/operate/troubleshooting.md#rooms-are-given-up

      - alert: StonepotPeerTunnel
        expr: stonepot_peer_tunnels > 0
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }} only reaches some nodes through others."
          action: "Its log names them. Check the firewall, routes and name lookups between it and their peer addresses."
          runbook: docs/operate/troubleshooting.md#a-gateway-cannot-reach-a-node

      - alert: StonepotForeignPeer
        expr: stonepot_foreign_peers > 0
        for: 1m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }} has a peer that writes to another database."
          action: "Its log names the peer. Stop a stray process; if two databases accept writes, stop one of them."
          runbook: docs/operate/troubleshooting.md#a-peer-uses-another-store

      - alert: StonepotSettingsDiffer
        expr: stonepot_settings_differing > 0
        for: 10m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }} has another key, secret or setting than a peer."
          action: "Run `stonepot admin members` to see which, and restart the process that is wrong."
          runbook: docs/operate/troubleshooting.md#settings-differ

      - alert: StonepotNodeSlow
        expr: stonepot_slow_node > 0
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }} is slow to reach the store, and serves no rooms."
          action: "Check its network and processors."
          runbook: docs/operate/troubleshooting.md#a-node-is-slow-to-reach-the-store

      # Each process has two connections with each other one. Those that do not answer have an alert of their own.
      - alert: StonepotMemberCutOff
        expr: >
          min by (job) (stonepot_peer_connections) < 2 * (sum by (job) (up{job=~"stonepot.*"}) - 1)
          or sum by (job) (increase(stonepot_step_downs_total[5m])) > 0
        for: 1m
        labels: {severity: page}
        annotations:
          summary: "A process runs, but is or was cut off from the others."
          action: "Run `stonepot admin members` at several of them to see who is missing where, then check the network, peer certificates and secrets."
          runbook: docs/operate/troubleshooting.md#a-machine-is-cut-off

      # --- Store ---

      # A store that accepts nothing fails a transaction every few seconds. One failure alone is retried.
      - alert: StonepotStoreFails
        expr: >
          sum by (job) (increase(stonepot_store_transactions_failed_total[1m])) > 0
          or sum by (job) (increase(stonepot_store_commits_unknown_total[5m])) > 0
          or sum by (job) (increase(stonepot_store_commits_conflicting_total[5m])) > 0
        for: 2m
        labels: {severity: page}
        annotations:
          summary: "The store fails to save changes of orders."
          action: "Read a node's log for the reason, then bring back the database or free its disk. The nodes need no restart."
          runbook: docs/operate/troubleshooting.md#the-store-is-down

      # Fires for an hour. A process that finds the loss while it starts begins with 1, which increase() does not see.
      - alert: StonepotCommitsLost
        expr: >
          max by (job) (
            increase(stonepot_store_lost_commits_total[1h]) > 0
            or stonepot_store_lost_commits_total
              > (last_over_time(stonepot_store_lost_commits_total[1d] offset 1h) or 0 * stonepot_store_lost_commits_total))
        labels: {severity: page}
        annotations:
          summary: "The database has lost changes that were confirmed to guests."
          action: "Keep the former primary's data, and tell the restaurants to check their latest orders and payments."
          runbook: docs/operate/troubleshooting.md#a-failover-lost-commits

      - alert: StonepotTwoPrimaries
        expr: max by (job) (stonepot_store_two_primaries) > 0
        for: 1m
        labels: {severity: page}
        annotations:
          summary: "Two PostgreSQL servers of the store accept writes."
          action: "Find out which one has the latest orders, and stop the other."
          runbook: docs/operate/troubleshooting.md#two-primaries

      - alert: StonepotStoreSlow
        expr: >
          sum by (job) (rate(stonepot_store_transaction_seconds_total[5m]))
          / sum by (job) (rate(stonepot_store_transactions_total[5m])) > 0.25
        for: 5m
        labels: {severity: page}
        annotations:
          summary: "The store takes {{ $value | humanizeDuration }} to save a change, and guests wait for it."
          action: "Look for other load on the database's disk and processors, and for a slow standby."
          runbook: docs/operate/store.md#postgresql

      - alert: StonepotStoreConnectionsBusy
        expr: rate(stonepot_store_connection_wait_seconds_total[5m]) / rate(stonepot_store_calls_total[5m]) > 0.1
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }} waits {{ $value | humanizeDuration }} for a connection to the store."
          action: "If PostgreSQL is not busy, raise --store-connections."
          runbook: docs/operate/troubleshooting.md#requests-fail-or-are-slow

      - alert: StonepotReportsNotProcessed
        expr: sum by (job) (increase(stonepot_reports_failed_total[2m])) > 0
        for: 5m
        labels: {severity: page}
        annotations:
          summary: "Restaurants do not see the latest orders, because reports of rooms cannot be processed."
          action: "Look for `a report cannot be processed yet` in the nodes' logs: it names the room and the reason."
          runbook: docs/operate/troubleshooting.md#reports-are-not-processed

      - alert: StonepotOrdersNotPlaced
        expr: max by (job) (stonepot_oldest_report_age_seconds) > 30
        for: 1m
        labels: {severity: page}
        annotations:
          summary: "The oldest order has waited {{ $value | humanizeDuration }} to reach the records and its kitchen."
          action: "Find the node with the highest stonepot_oldest_report_age_seconds and read its log. If no report fails, check the store's load and locks."
          runbook: docs/operate/troubleshooting.md#orders-reach-the-desk-late

      - alert: StonepotStreamsLag
        expr: max by (job, instance) (stonepot_event_stream_lag_seconds) > 5
        for: 2m
        labels: {severity: page}
        annotations:
          summary: "Desks at {{ $labels.instance }} get their events {{ $value | humanizeDuration }} late."
          action: "Check that the process reaches the store, its processors' load, and its clock."
          runbook: docs/operate/troubleshooting.md#orders-reach-the-desk-late

      - alert: StonepotWebhooksLate
        expr: max by (job) (stonepot_webhook_oldest_due_seconds) > 60
        for: 5m
        labels: {severity: page}
        annotations:
          summary: "Webhooks are {{ $value | humanizeDuration }} late."
          action: "Check `deliveries` of the endpoints for slow receivers. If nodes have nearly 64 attempts under way, add a node."
          runbook: docs/reference/metrics.md#webhooks-and-pushes

      # --- What runs out ---

      - alert: StonepotRoomMemoryNearlyFull
        expr: stonepot_rooms_memory_bytes / ignoring (name) stonepot_limit{name="room_memory_bytes"} > 0.85
        for: 5m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }} uses {{ $value | humanizePercentage }} of its memory for rooms, and will refuse new ones."
          action: "Add a node, or raise --room-memory if the machine has memory left."
          runbook: docs/operate/scaling.md#memory-disk-and-connections

      # From Prometheus' node exporter on the store's machine.
      - alert: StonepotDiskNearlyFull
        expr: >
          node_filesystem_avail_bytes{job="store-machine", fstype!~"tmpfs|squashfs", mountpoint!~"/boot.*"}
          / node_filesystem_size_bytes < 0.1
        for: 5m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }} has {{ $value | humanizePercentage }} of {{ $labels.mountpoint }} left; without space nobody can order."
          action: "Enlarge the disk or free space outside the store. Do not touch the store's own files."
          runbook: docs/operate/troubleshooting.md#the-disk-is-full

      # Only processes with --backups have the metric. It is infinite while there is no backup.
      - alert: StonepotBackupOverdue
        expr: stonepot_backup_age_seconds > 36 * 3600
        for: 30m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }} has no backup of the last 36 hours."
          action: "Look for `the backup failed` in its log. Mostly the folder's disk is full or not mounted."
          runbook: docs/operate/troubleshooting.md#a-backup-is-overdue

      - alert: StonepotCertificateExpires
        expr: >
          min by (job, instance) ({__name__=~"stonepot_(peer_)?tls_certificate_expiry_seconds"}) - time() < 14 * 86400
        labels: {severity: ticket}
        annotations:
          summary: "A certificate of {{ $labels.instance }} expires in {{ $value | humanizeDuration }}."
          action: "Replace the certificate's files. The process reloads them within 10 s."
          runbook: docs/operate/security.md#files-that-may-be-replaced
