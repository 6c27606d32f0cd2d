# promtool test rules cluster/prometheus/alerts.test.yml

rule_files: [alerts.yml]
evaluation_interval: 15s

tests:
  - name: a healthy cluster with a short failure of the store, a restarted node and a stopping gateway wakes nobody
    interval: 15s
    input_series:
      - {series: 'up{job="stonepot", instance="gateway-1"}', values: 1x80}
      - {series: 'up{job="stonepot", instance="node-1"}', values: 1x80}
      - {series: 'up{job="stonepot", instance="node-2"}', values: 1x20 0x2 1x56}
      - {series: 'stonepot_peer_connections{job="stonepot", instance="gateway-1"}', values: 4x20 2x3 4x55}
      - {series: 'stonepot_peer_connections{job="stonepot", instance="node-1"}', values: 4x20 2x3 4x55}
      - {series: 'stonepot_connections_refused_total{job="stonepot", instance="gateway-1", reason="gateway"}', values: 0x80}
      - {series: 'stonepot_connections_refused_total{job="stonepot", instance="gateway-1", reason="stopping"}', values: 0+5x80}
      - {series: 'stonepot_link_rooms_given_up_total{job="stonepot", instance="gateway-1"}', values: 0x80}
      - {series: 'stonepot_store_transactions_failed_total{job="stonepot", instance="node-1"}', values: 0x30 2x50}
      - {series: 'stonepot_store_commits_unknown_total{job="stonepot", instance="node-1"}', values: 0x80}
      - {series: 'stonepot_store_transaction_seconds_total{job="stonepot", instance="node-1"}', values: 0+0.2x80}
      - {series: 'stonepot_store_transactions_total{job="stonepot", instance="node-1"}', values: 0+20x80}
      - {series: 'stonepot_reports_failed_total{job="stonepot", instance="node-1"}', values: 0x30 3x50}
      - {series: 'stonepot_oldest_report_age_seconds{job="stonepot", instance="node-1"}', values: 0x30 15 30 45 60 0x45}
      - {series: 'stonepot_event_stream_lag_seconds{job="stonepot", instance="gateway-1"}', values: 0.05x30 15 30 45 60 0.05x45}
      - {series: 'stonepot_webhook_oldest_due_seconds{job="stonepot", instance="node-1"}', values: 2x40 90x4 0x36}
      - {series: 'stonepot_rooms_memory_bytes{job="stonepot", instance="node-1"}', values: 500x80}
      - {series: 'stonepot_limit{job="stonepot", instance="node-1", name="room_memory_bytes"}', values: 1000x80}
      - {series: 'stonepot_tls_certificate_expiry_seconds{job="stonepot", instance="gateway-1"}', values: 1300000x80}
      - {series: 'node_filesystem_avail_bytes{job="store-machine", mountpoint="/", fstype="ext4"}', values: 20x80}
      - {series: 'node_filesystem_size_bytes{job="store-machine", mountpoint="/", fstype="ext4"}', values: 100x80}
    promql_expr_test:
      - {expr: 'sum_over_time(ALERTS{alertstate="firing"}[20m])', eval_time: 20m, exp_samples: []}

  - name: clients are turned away, and rooms have no owner
    interval: 15s
    input_series:
      - {series: 'stonepot_connections_refused_total{job="stonepot", instance="gateway-1", reason="gateway"}', values: 0x8 3x40}
      - {series: 'stonepot_link_rooms_given_up_total{job="stonepot", instance="gateway-2"}', values: 0x8 1x40}
    promql_expr_test:
      - expr: count by (alertname, instance) (ALERTS{alertstate="firing"})
        eval_time: 3m
        exp_samples:
          - {labels: '{alertname="StonepotClientsTurnedAway", instance="gateway-1"}', value: 1}
          - {labels: '{alertname="StonepotRoomsWithoutOwner"}', value: 1}
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 10m, exp_samples: []}

  - name: a room is set aside, moves to another node, and is released
    interval: 15s
    input_series:
      - {series: 'stonepot_rooms_quarantined{job="stonepot", instance="node-1", scope="room"}', values: 0x3 1x7 0x28}
      - {series: 'stonepot_rooms_quarantined{job="stonepot", instance="node-2", scope="room"}', values: 0x11 1x11 0x16}
      - {series: 'stonepot_rooms_quarantined{job="stonepot", instance="node-1", scope="command"}', values: 0x40}
    promql_expr_test:
      - expr: count by (alertname, scope) (ALERTS{alertstate="firing"})
        eval_time: 4m
        exp_samples:
          - {labels: '{alertname="StonepotRoomQuarantined", scope="room"}', value: 1}
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 7m, exp_samples: []}

  - name: a step is paused until a new build runs on all nodes
    interval: 15s
    input_series:
      - {series: 'stonepot_steps_paused{job="stonepot", instance="node-1"}', values: 0x3 1x7 0x28}
      - {series: 'stonepot_steps_paused{job="stonepot", instance="node-2"}', values: 0x3 1x15 0x20}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 4m
        exp_samples:
          - {labels: '{alertname="StonepotStepPaused"}', value: 1}
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 7m, exp_samples: []}

  - name: a node is gone; the others are still connected with each other
    interval: 15s
    input_series:
      - {series: 'up{job="stonepot", instance="gateway-1"}', values: 1x40}
      - {series: 'up{job="stonepot", instance="node-1"}', values: 1x40}
      - {series: 'up{job="stonepot", instance="node-2"}', values: 1x4 0x35}
      - {series: 'stonepot_peer_connections{job="stonepot", instance="gateway-1"}', values: 4x4 2x35}
      - {series: 'stonepot_peer_connections{job="stonepot", instance="node-1"}', values: 4x4 2x35}
    promql_expr_test:
      - expr: count by (alertname, instance) (ALERTS{alertstate="firing"})
        eval_time: 5m
        exp_samples:
          - {labels: '{alertname="StonepotMemberMissing", instance="node-2"}', value: 1}

  - name: a node runs, but the others cannot reach it
    interval: 15s
    input_series:
      - {series: 'up{job="stonepot", instance="gateway-1"}', values: 1x40}
      - {series: 'up{job="stonepot", instance="node-1"}', values: 1x40}
      - {series: 'up{job="stonepot", instance="node-2"}', values: 1x40}
      - {series: 'stonepot_peer_connections{job="stonepot", instance="gateway-1"}', values: 4x4 2x35}
      - {series: 'stonepot_peer_connections{job="stonepot", instance="node-1"}', values: 4x4 2x35}
      - {series: 'stonepot_peer_connections{job="stonepot", instance="node-2"}', values: 4x4 0x35}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 5m
        exp_samples:
          - {labels: '{alertname="StonepotMemberCutOff"}', value: 1}

  - name: a node was cut off for a moment, and has stepped down
    interval: 15s
    input_series:
      - {series: 'stonepot_step_downs_total{job="stonepot", instance="node-1"}', values: 0x4 1x40}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 4m
        exp_samples:
          - {labels: '{alertname="StonepotMemberCutOff"}', value: 1}
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 10m, exp_samples: []}

  - name: the store refuses writes, and reports wait
    interval: 15s
    input_series:
      - {series: 'stonepot_store_transactions_failed_total{job="stonepot", instance="node-1"}', values: 0x4 1+3x40}
      - {series: 'stonepot_reports_failed_total{job="stonepot", instance="node-1"}', values: 0x4 1+7x40}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 4m
        exp_samples:
          - {labels: '{alertname="StonepotStoreFails"}', value: 1}
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 8m
        exp_samples:
          - {labels: '{alertname="StonepotStoreFails"}', value: 1}
          - {labels: '{alertname="StonepotReportsNotProcessed"}', value: 1}

  - name: something else writes to the store
    interval: 15s
    input_series:
      - {series: 'stonepot_store_commits_conflicting_total{job="stonepot", instance="node-1"}', values: 0x4 1x40}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 4m
        exp_samples:
          - {labels: '{alertname="StonepotStoreFails"}', value: 1}

  - name: the store is slow; the texts have the figures
    interval: 15s
    input_series:
      - {series: 'stonepot_store_transaction_seconds_total{job="stonepot", instance="node-1"}', values: 0+10x60}
      - {series: 'stonepot_store_transactions_total{job="stonepot", instance="node-1"}', values: 0+20x60}
    alert_rule_test:
      - alertname: StonepotStoreSlow
        eval_time: 10m
        exp_alerts:
          - exp_labels: {job: stonepot, severity: page}
            exp_annotations:
              summary: The store takes 500ms to save a change, and guests wait for it.
              action: Look for other load on the database's disk and processors, and for a slow standby.
              runbook: docs/operate/store.md#postgresql

  - name: an order is not placed, and one gateway's streams lag
    interval: 15s
    input_series:
      - {series: 'stonepot_oldest_report_age_seconds{job="stonepot", instance="node-1"}', values: 0x20}
      - {series: 'stonepot_oldest_report_age_seconds{job="stonepot", instance="node-2"}', values: 0+15x20}
      - {series: 'stonepot_event_stream_lag_seconds{job="stonepot", instance="gateway-1"}', values: 0.05x20}
      - {series: 'stonepot_event_stream_lag_seconds{job="stonepot", instance="gateway-2"}', values: 8x20}
    promql_expr_test:
      - expr: count by (alertname, instance) (ALERTS{alertstate="firing"})
        eval_time: 2m
        exp_samples:
          - {labels: '{alertname="StonepotOrdersNotPlaced"}', value: 1}
          - {labels: '{alertname="StonepotStreamsLag", instance="gateway-2"}', value: 1}

  - name: webhooks are late, and memory, disk and certificates run out
    interval: 15s
    input_series:
      - {series: 'stonepot_webhook_oldest_due_seconds{job="stonepot", instance="node-1"}', values: 0+15x60}
      - {series: 'stonepot_rooms_memory_bytes{job="stonepot", instance="node-1"}', values: 900x60}
      - {series: 'stonepot_limit{job="stonepot", instance="node-1", name="room_memory_bytes"}', values: 1000x60}
      - {series: 'stonepot_limit{job="stonepot", instance="node-1", name="connections"}', values: 10x60}
      - {series: 'node_filesystem_avail_bytes{job="store-machine", instance="database", mountpoint="/", fstype="ext4"}', values: 9x60}
      - {series: 'node_filesystem_size_bytes{job="store-machine", instance="database", mountpoint="/", fstype="ext4"}', values: 100x60}
      - {series: 'stonepot_tls_certificate_expiry_seconds{job="stonepot", instance="gateway-1"}', values: 9000000x60}
      - {series: 'stonepot_peer_tls_certificate_expiry_seconds{job="stonepot", instance="gateway-1"}', values: 1000000x60}
    promql_expr_test:
      - expr: count by (alertname, instance) (ALERTS{alertstate="firing"})
        eval_time: 12m
        exp_samples:
          - {labels: '{alertname="StonepotWebhooksLate"}', value: 1}
          - {labels: '{alertname="StonepotRoomMemoryNearlyFull", instance="node-1"}', value: 1}
          - {labels: '{alertname="StonepotDiskNearlyFull", instance="database"}', value: 1}
          - {labels: '{alertname="StonepotCertificateExpires", instance="gateway-1"}', value: 1}

  - name: backups are old or missing, but not those that follow a start at once
    interval: 1m
    input_series:
      - {series: 'stonepot_backup_age_seconds{job="stonepot", instance="daily"}', values: 84000+60x40}
      - {series: 'stonepot_backup_age_seconds{job="stonepot", instance="started"}', values: Inf Inf 0+60x38}
      - {series: 'stonepot_backup_age_seconds{job="stonepot", instance="old"}', values: 130000+60x40}
      - {series: 'stonepot_backup_age_seconds{job="stonepot", instance="never"}', values: Inf+0x40}
    promql_expr_test:
      - expr: count by (alertname, instance) (ALERTS{alertstate="firing", alertname="StonepotBackupOverdue"})
        eval_time: 35m
        exp_samples:
          - {labels: '{alertname="StonepotBackupOverdue", instance="old"}', value: 1}
          - {labels: '{alertname="StonepotBackupOverdue", instance="never"}', value: 1}

  - name: mistakes and a slow node
    interval: 15s
    input_series:
      - {series: 'stonepot_slots_unreachable{job="stonepot", instance="node-1"}', values: 1x60}
      - {series: 'stonepot_peer_tunnels{job="stonepot", instance="node-1"}', values: 1x60}
      - {series: 'stonepot_foreign_peers{job="stonepot", instance="node-1"}', values: 1x60}
      - {series: 'stonepot_settings_differing{job="stonepot", instance="node-1"}', values: 1x60}
      - {series: 'stonepot_slow_node{job="stonepot", instance="node-1"}', values: 1x60}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 12m
        exp_samples:
          - {labels: '{alertname="StonepotSlotsUnreachable"}', value: 1}
          - {labels: '{alertname="StonepotPeerTunnel"}', value: 1}
          - {labels: '{alertname="StonepotForeignPeer"}', value: 1}
          - {labels: '{alertname="StonepotSettingsDiffer"}', value: 1}
          - {labels: '{alertname="StonepotNodeSlow"}', value: 1}

  - name: a gateway whose requests fail and wait, and one that is only not ready
    interval: 15s
    input_series:
      - {series: 'stonepot_http_requests_total{job="stonepot", instance="a", route="/v1/guests", status="200"}', values: 0+9x60}
      - {series: 'stonepot_http_requests_total{job="stonepot", instance="a", route="/v1/guests", status="503"}', values: 0+1x60}
      - {series: 'stonepot_http_requests_total{job="stonepot", instance="b", route="/readyz", status="503"}', values: 0+3x60}
      - {series: 'stonepot_http_request_seconds_bucket{job="stonepot", instance="a", route="/v1/guests", le="2.0"}', values: 0+5x60}
      - {series: 'stonepot_http_request_seconds_bucket{job="stonepot", instance="a", route="/v1/guests", le="5.0"}', values: 0+10x60}
      - {series: 'stonepot_http_request_seconds_bucket{job="stonepot", instance="a", route="/v1/guests", le="+Inf"}', values: 0+10x60}
      - {series: 'stonepot_store_calls_total{job="stonepot", instance="a"}', values: 0+10x60}
      - {series: 'stonepot_store_connection_wait_seconds_total{job="stonepot", instance="a"}', values: 0+2x60}
    promql_expr_test:
      - expr: count by (alertname, instance) (ALERTS{alertstate="firing"})
        eval_time: 12m
        exp_samples:
          - {labels: '{alertname="StonepotRequestsFail", instance="a"}', value: 1}
          - {labels: '{alertname="StonepotRequestsSlow", instance="a"}', value: 1}
          - {labels: '{alertname="StonepotStoreConnectionsBusy", instance="a"}', value: 1}

  - name: operations fail or find a full queue, but not in a short failover or as a small share
    interval: 15s
    input_series:
      - {series: 'stonepot_operations_failed_total{job="stonepot", instance="failing"}', values: 0+1x40}
      - {series: 'stonepot_operations_overloaded_total{job="stonepot", instance="failing"}', values: 0x40}
      - {series: 'stonepot_operation_seconds_count{job="stonepot", instance="failing"}', values: 0x40}
      - {series: 'stonepot_operations_failed_total{job="stonepot", instance="full"}', values: 0x40}
      - {series: 'stonepot_operations_overloaded_total{job="stonepot", instance="full"}', values: 0+10x40}
      - {series: 'stonepot_operation_seconds_count{job="stonepot", instance="full"}', values: 0+90x40}
      - {series: 'stonepot_operations_failed_total{job="stonepot", instance="failover"}', values: 0+1x8 500 1000+1x30}
      - {series: 'stonepot_operations_overloaded_total{job="stonepot", instance="failover"}', values: 0x40}
      - {series: 'stonepot_operation_seconds_count{job="stonepot", instance="failover"}', values: 0+90x40}
    promql_expr_test:
      - expr: count by (alertname, instance) (last_over_time(ALERTS{alertstate="firing"}[10m]))
        eval_time: 10m
        exp_samples:
          - {labels: '{alertname="StonepotOperationsFail", instance="failing"}', value: 1}
          - {labels: '{alertname="StonepotOperationsFail", instance="full"}', value: 1}

  - name: a process is not ready, and the summary has the cause
    interval: 15s
    input_series:
      - {series: 'stonepot_not_ready{job="stonepot", instance="node-1", cause="store"}', values: 0x10}
      - {series: 'stonepot_not_ready{job="stonepot", instance="node-1", cause="old_primary"}', values: 1x10}
      - {series: 'stonepot_not_ready{job="stonepot", instance="node-2", cause="unreachable"}', values: 0x6 1x3}
    alert_rule_test:
      - alertname: StonepotNotReady
        eval_time: 2m
        exp_alerts:
          - exp_labels: {job: stonepot, instance: node-1, cause: old_primary, severity: page}
            exp_annotations:
              summary: "node-1 cannot serve guests. Cause: old_primary."
              action: Read its log for the details. The runbook has the steps for each cause.
              runbook: docs/operate/troubleshooting.md#a-process-is-not-ready

  - name: two primaries, and clocks that are ahead or behind
    interval: 15s
    input_series:
      - {series: 'stonepot_store_two_primaries{job="stonepot", instance="node-1"}', values: 1x10}
      - {series: 'stonepot_store_two_primaries{job="stonepot", instance="node-2"}', values: 0x10}
      - {series: 'stonepot_clock_offset_seconds{job="stonepot", instance="node-1"}', values: 11x10}
      - {series: 'stonepot_clock_offset_seconds{job="stonepot", instance="node-2"}', values: -11x10}
      - {series: 'stonepot_clock_offset_seconds{job="stonepot", instance="node-3"}', values: -9x10}
    promql_expr_test:
      - expr: count by (alertname, instance) (ALERTS{alertstate="firing"})
        eval_time: 2m
        exp_samples:
          - {labels: '{alertname="StonepotTwoPrimaries"}', value: 1}
          - {labels: '{alertname="StonepotClockWrong", instance="node-1"}', value: 1}
          - {labels: '{alertname="StonepotClockWrong", instance="node-2"}', value: 1}

  - name: lost commits are reported for an hour, also by a process that has just started, and not again after a failed scrape
    interval: 1m
    input_series:
      - {series: 'stonepot_store_lost_commits_total{job="none"}', values: 0x240}
      - {series: 'stonepot_store_lost_commits_total{job="running"}', values: 0x90 1x10 stale 1x140}
      - {series: 'stonepot_store_lost_commits_total{job="restarted-since"}', values: 0x90 1 0x150}
      - {series: 'stonepot_store_lost_commits_total{job="new"}', values: _x90 1x150}
      - {series: 'stonepot_store_lost_commits_total{job="stopped-for-long"}', values: 0 stale _x88 1x150}
    promql_expr_test:
      - expr: count by (job) (ALERTS{alertname="StonepotCommitsLost", alertstate="firing"})
        eval_time: 100m
        exp_samples:
          - {labels: '{job="running"}', value: 1}
          - {labels: '{job="restarted-since"}', value: 1}
          - {labels: '{job="new"}', value: 1}
          - {labels: '{job="stopped-for-long"}', value: 1}
      - {expr: 'last_over_time(ALERTS{alertname="StonepotCommitsLost"}[80m])', eval_time: 240m, exp_samples: []}

  - name: discovered processes are gone or never came, in one of several clusters
    interval: 1m
    input_series:
      - {series: 'up{job="stonepot-a", part="gateway", instance="gateway-1"}', values: 1x5 stale}
      - {series: 'up{job="stonepot-a", part="node", instance="node-1"}', values: 1x20}
      - {series: 'up{job="stonepot-b", part="gateway", instance="gateway-1"}', values: 1x20}
      - {series: 'stonepot:processes_wanted{job="stonepot-b", part="gateway"}', values: 2x20}
      - {series: 'stonepot:processes_wanted{job="stonepot-b", part="node"}', values: 3x20}
    promql_expr_test:
      - expr: count by (alertname, job, part) (ALERTS{alertstate="firing"})
        eval_time: 12m
        exp_samples:
          - {labels: '{alertname="StonepotNoProcesses", job="stonepot-a", part="gateway"}', value: 1}
          - {labels: '{alertname="StonepotNoProcesses", job="stonepot-b", part="node"}', value: 1}
          - {labels: '{alertname="StonepotTooFewProcesses", job="stonepot-b", part="gateway"}', value: 1}

  - name: a single server is gone, and stays so
    interval: 1m
    input_series:
      - {series: 'up{job="stonepot", instance="server"}', values: 1 stale}
    alert_rule_test:
      - alertname: StonepotNoProcesses
        eval_time: 3m
        exp_alerts:
          - exp_labels: {job: stonepot, severity: page}
            exp_annotations:
              summary: Prometheus finds no process of stonepot.
              action: Find out why none runs, for example with `kubectl get events`. If they do run, check the service discovery.
              runbook: docs/operate/troubleshooting.md#processes-are-missing
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 70m
        exp_samples:
          - {labels: '{alertname="StonepotNotMonitored"}', value: 1}

  - name: a single server, a rolling update and a scale-down, also to zero, raise no alert
    interval: 1m
    input_series:
      - {series: 'up{job="stonepot", instance="server"}', values: 1x30}
      - {series: 'stonepot:processes_wanted{job="stonepot-a", part="node"}', values: 2x15 1x15}
      - {series: 'up{job="stonepot-a", part="node", instance="node-0"}', values: 1x7 stale _x4 1x18}
      - {series: 'up{job="stonepot-a", part="node", instance="node-1"}', values: 1 stale _x4 1x8 stale}
      - {series: 'stonepot:processes_wanted{job="stonepot-a", part="gateway"}', values: 1x15 0x15}
      - {series: 'up{job="stonepot-a", part="gateway", instance="old"}', values: 1x5 stale}
      - {series: 'up{job="stonepot-a", part="gateway", instance="new"}', values: _x5 1x10 stale}
    promql_expr_test:
      - {expr: 'last_over_time(ALERTS{alertstate="firing"}[30m])', eval_time: 30m, exp_samples: []}
