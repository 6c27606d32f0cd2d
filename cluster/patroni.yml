# PostgreSQL for Stonepot on three machines, failed over by Patroni; see docs/operate/store.md#fail-over-with-patroni. The drill `patroni` uses this file.
# On Debian it belongs in /etc/patroni/config.yml. What differs between machines, and the passwords, are in
# /etc/patroni_env.conf, which only root may read:
#   PATRONI_NAME=database-1
#   PATRONI_ETCD3_HOSTS=10.0.0.21:2379,10.0.0.22:2379,10.0.0.23:2379
#   PATRONI_RESTAPI_LISTEN=10.0.0.21:8008
#   PATRONI_RESTAPI_CONNECT_ADDRESS=10.0.0.21:8008
#   PATRONI_RESTAPI_USERNAME=patroni
#   PATRONI_RESTAPI_PASSWORD=…
#   PATRONI_POSTGRESQL_LISTEN=10.0.0.21:5432
#   PATRONI_POSTGRESQL_CONNECT_ADDRESS=10.0.0.21:5432
#   PATRONI_POSTGRESQL_BIN_DIR=/usr/lib/postgresql/15/bin
#   PATRONI_POSTGRESQL_DATA_DIR=/var/lib/postgresql/15/stonepot
#   PATRONI_POSTGRESQL_PGPASS=/var/lib/postgresql/stonepot.pgpass
#   PATRONI_SUPERUSER_PASSWORD=…
#   PATRONI_REPLICATION_PASSWORD=…

scope: stonepot

bootstrap:
  # Read at the first start only. Later, change these with `patronictl edit-config`.
  dcs:
    # Each commit waits for the synchronous standbys, and only they may be promoted.
    synchronous_mode: true
    # With 2, commits wait for the slower standby, and the one that is further ahead is promoted. With 1, the asynchronous
    # standby can be ahead of the new primary, and all commits then wait for its pg_rewind.
    synchronous_node_count: 2
    # Without a standby, commits wait. Otherwise the primary would go on alone, and could lose them.
    synchronous_mode_strict: true
    # Seconds until a silent primary is replaced. At least loop_wait + 2 * retry_timeout.
    ttl: 20
    loop_wait: 2
    retry_timeout: 8
    # A crashed primary is replaced at once, because its recovery may take minutes.
    primary_start_timeout: 0
    # While etcd is down, a primary that all standbys can see stays one.
    failsafe_mode: true
    postgresql:
      # Turns a former primary into a standby without copying everything.
      use_pg_rewind: true
      parameters:
        # See docs/operate/scaling.md.
        max_connections: 100
        password_encryption: scram-sha-256
        # A standby that is gone must not fill the primary's disk.
        max_slot_wal_keep_size: 8GB
        # After a promotion, commits wait for the remaining standby. Its first attempt fails, and the default repeats it after 5 s.
        wal_retrieve_retry_interval: 250ms
  initdb:
    - encoding: UTF8
    - locale: C
    - data-checksums

postgresql:
  authentication:
    superuser:
      username: postgres
    replication:
      username: replicator
  parameters:
    unix_socket_directories: ""
  # Replace samenet if Stonepot or the standbys are in other networks.
  pg_hba:
    - host all postgres samenet scram-sha-256
    - host replication replicator samenet scram-sha-256
    - host stonepot stonepot samenet scram-sha-256
  # A standby that cannot be rewound is copied anew.
  remove_data_directory_on_rewind_failure: true

# A primary without its Patroni acknowledges nothing once its standby has been promoted, so no machine needs to be reset.
watchdog:
  mode: "off"
