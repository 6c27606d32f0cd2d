# PostgreSQL, three nodes and two gateways; docs/operate/compose.md has the steps. Images stand here by their plain names;
# put your own registry's before them.

x-process: &process
  image: stonepot:latest
  restart: always
  # Above the 55 s that the program takes at the most.
  stop_grace_period: 90s
  ulimits:
    # Docker cannot start a container with more than its own hard limit.
    nofile: ${MAX_OPEN_FILES:-65536}

x-settings: &settings
  STONEPOT_CLUSTER: stonepot
  STONEPOT_AUTH: token
  STONEPOT_TOKEN_SECRET: ${STONEPOT_TOKEN_SECRET:?}
  STONEPOT_PEER_SECRET: ${STONEPOT_PEER_SECRET:?}
  # For operators, who make tenants and their keys.
  STONEPOT_ADMIN_TOKEN: ${STONEPOT_ADMIN_TOKEN:?}
  # Encrypts restaurants' keys for Stripe and Razorpay.
  STONEPOT_PAYMENT_SECRET: ${STONEPOT_PAYMENT_SECRET:?}
  # Gateways serve records from it; rooms live in the nodes. The way to the database is a network of its own, without TLS.
  STONEPOT_STORE: postgres://stonepot:${POSTGRES_PASSWORD:?}@database/stonepot?sslmode=disable
  # A proxy on this machine comes from the gateway of Docker's network, which is in this range unless you have changed it.
  STONEPOT_TRUSTED_PROXIES: 172.16.0.0/12
  # Taken from your shell, if they are set there. Drills and load tests need them `off`.
  STONEPOT_ADDRESS_LIMITS:
  STONEPOT_ADDRESS_ROOMS:
  STONEPOT_MESSAGE_RATE:
  STONEPOT_KEY_RATE:
  STONEPOT_LISTEN: 0.0.0.0:1999
  STONEPOT_PEER_LISTEN: 0.0.0.0:2991
  STONEPOT_JOIN: node-1:2991,node-2:2991,node-3:2991

x-node: &node
  <<: *process
  depends_on:
    database:
      condition: service_healthy
  healthcheck: &ready
    test: [CMD, curl, --silent, --fail, --max-time, "3", --output, /dev/null, http://127.0.0.1:1999/readyz]
    interval: 5s
    timeout: 4s
    # A busy machine or a migration may take long.
    start_period: 10m

services:
  database:
    image: postgres:15
    restart: always
    environment:
      POSTGRES_USER: stonepot
      POSTGRES_DB: stonepot
      POSTGRES_PASSWORD: ${POSTGRES_PASSWORD:?}
    # fsync and synchronous_commit are on unless somebody turns them off. One server is one place where everything can be
    # lost: with a standby, name it (-c synchronous_standby_names=…), or a failover loses what clients were told.
    command: [postgres, -c, synchronous_commit=on, -c, fsync=on, -c, full_page_writes=on]
    volumes: [database:/var/lib/postgresql/data]
    stop_grace_period: 90s
    healthcheck:
      test: [CMD, pg_isready, --username, stonepot, --host, 127.0.0.1]
      interval: 2s
      timeout: 2s
      retries: 30
      # For the recovery after a crash.
      start_period: 10m

  node-1:
    <<: *node
    # Compose builds the image once, for all.
    build: {context: ../bin/packages, dockerfile: ../../cluster/Dockerfile}
    command: [node, --name, node-1, --peer-address, "node-1:2991"]
    environment: *settings

  node-2:
    <<: *node
    command: [node, --name, node-2, --peer-address, "node-2:2991"]
    environment: *settings

  node-3:
    <<: *node
    command: [node, --name, node-3, --peer-address, "node-3:2991"]
    environment: *settings

  gateway-1:
    <<: *process
    command: [gateway, --name, gateway-1, --peer-address, "gateway-1:2991"]
    environment: *settings
    ports: ["127.0.0.1:1999:1999"]
    healthcheck: *ready

  gateway-2:
    <<: *process
    command: [gateway, --name, gateway-2, --peer-address, "gateway-2:2991"]
    environment: *settings
    ports: ["127.0.0.1:2000:1999"]
    healthcheck: *ready

volumes:
  database:
