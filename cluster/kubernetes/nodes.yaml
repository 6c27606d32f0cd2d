# The nodes: rooms live in them. They need a PostgreSQL that is not part of this, and a secret:
#   kubectl create secret generic stonepot \
#     --from-literal=store='postgres://stonepot:…@database/stonepot?sslmode=require' \
#     --from-literal=peer-secret="$(openssl rand -hex 32)" --from-literal=token-secret="$(openssl rand -hex 32)" \
#     --from-literal=admin-token="$(openssl rand -hex 32)" --from-literal=payment-secret="$(openssl rand -hex 32)"
# `require` encrypts, and takes the database's word for who it is. To have that checked: docs/operations.md, PostgreSQL.
# The image stands here by its plain name; put your own registry's before it.

apiVersion: v1
kind: Service
metadata:
  name: stonepot-nodes
  labels: {app: stonepot, part: node}
spec:
  # Gives each node a name of its own, by which it is found again when it starts anew.
  clusterIP: None
  # Nodes must find one another before any of them is ready.
  publishNotReadyAddresses: true
  selector: {app: stonepot, part: node}
  ports:
    - {name: peers, port: 2991}
    - {name: http, port: 1999}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: stonepot-node
  labels: {app: stonepot, part: node}
spec:
  serviceName: stonepot-nodes
  replicas: 3
  # For the first start and for scaling; an update still goes from one node to the next, each time waiting for /readyz.
  podManagementPolicy: Parallel
  # A node is ready before it owns anything. Slots are given to it from 2 s on; let them arrive before the next goes.
  minReadySeconds: 20
  selector:
    matchLabels: {app: stonepot, part: node}
  template:
    metadata:
      labels: {app: stonepot, part: node}
    spec:
      # SIGTERM is the drain, and needs no hook: it takes up to 55 s.
      terminationGracePeriodSeconds: 90
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: {app: stonepot, part: node}
      securityContext: {runAsNonRoot: true, runAsUser: 10001, seccompProfile: {type: RuntimeDefault}}
      containers:
        - name: stonepot
          image: stonepot:latest
          args:
            - node
            - --name=$(POD_NAME)
            - --listen=0.0.0.0:1999
            - --peer-listen=0.0.0.0:2991
            - --peer-address=$(POD_NAME).stonepot-nodes:2991
            - --join=stonepot-node-0.stonepot-nodes:2991,stonepot-node-1.stonepot-nodes:2991,stonepot-node-2.stonepot-nodes:2991
            - --auth=token
          env:
            - name: POD_NAME
              valueFrom: {fieldRef: {fieldPath: metadata.name}}
            - name: STONEPOT_STORE
              valueFrom: {secretKeyRef: {name: stonepot, key: store}}
            - name: STONEPOT_PEER_SECRET
              valueFrom: {secretKeyRef: {name: stonepot, key: peer-secret}}
            - name: STONEPOT_TOKEN_SECRET
              valueFrom: {secretKeyRef: {name: stonepot, key: token-secret}}
            - name: STONEPOT_ADMIN_TOKEN
              valueFrom: {secretKeyRef: {name: stonepot, key: admin-token}}
            - name: STONEPOT_PAYMENT_SECRET
              valueFrom: {secretKeyRef: {name: stonepot, key: payment-secret, optional: true}}
          ports:
            - {name: http, containerPort: 1999}
            - {name: peers, containerPort: 2991}
          # Tries a write for each question, and answers within 2 s.
          readinessProbe:
            httpGet: {path: /readyz, port: http}
            periodSeconds: 5
            timeoutSeconds: 3
            failureThreshold: 2
          # Says nothing of the store, for which a node waits, too: a restart would not mend it.
          livenessProbe:
            httpGet: {path: /healthz, port: http}
            periodSeconds: 5
            timeoutSeconds: 3
            failureThreshold: 6
          # Rooms may take 1024 MiB by their own estimate (--room-memory); the rest is for connections and queues.
          resources:
            requests: {cpu: "1", memory: 2Gi}
            limits: {memory: 3Gi}
          securityContext: {allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: stonepot-node
spec:
  # Of three nodes two must stay; the rest of the cluster takes over one at a time.
  maxUnavailable: 1
  selector:
    matchLabels: {app: stonepot, part: node}
