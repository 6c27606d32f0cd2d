# Rendered from cluster/helm by `make manifests`; see docs/operate/kubernetes.md. Put your registry before the image's name, and create the Secret:
#   kubectl create secret generic stonepot --from-file=database.pem \
#     --from-literal=store='postgres://stonepot:…@database/stonepot?sslmode=verify-full&sslrootcert=/etc/stonepot/database.pem' \
#     --from-literal=peer-secret="$(openssl rand -hex 32)" --from-literal=token-secret="$(openssl rand -hex 32)" \
#     --from-literal=admin-token="$(openssl rand -hex 32)" --from-literal=payment-secret="$(openssl rand -hex 32)"
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: stonepot-gateway
  labels:
    app: stonepot
    app.kubernetes.io/component: gateway
    app.kubernetes.io/instance: stonepot
    app.kubernetes.io/name: stonepot
    part: gateway
spec:
  maxUnavailable: 1
  # No node is ready while the store is down. That must not block the drain of a machine.
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels: {app: stonepot, part: gateway}
---
apiVersion: v1
kind: Service
metadata:
  name: stonepot
  labels:
    app: stonepot
    app.kubernetes.io/component: gateway
    app.kubernetes.io/instance: stonepot
    app.kubernetes.io/name: stonepot
    part: gateway
spec:
  selector: {app: stonepot, part: gateway}
  ports:
    - {name: http, port: 80, targetPort: http}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: stonepot-gateway
  labels:
    app: stonepot
    app.kubernetes.io/component: gateway
    app.kubernetes.io/instance: stonepot
    app.kubernetes.io/name: stonepot
    part: gateway
spec:
  replicas: 2
  strategy:
    rollingUpdate: {maxUnavailable: 0, maxSurge: 1}
  selector:
    matchLabels: {app: stonepot, part: gateway}
  template:
    metadata:
      labels:
        app: stonepot
        app.kubernetes.io/component: gateway
        app.kubernetes.io/instance: stonepot
        app.kubernetes.io/name: stonepot
        part: gateway
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext: {"fsGroup":10001,"runAsNonRoot":true,"runAsUser":10001,"seccompProfile":{"type":"RuntimeDefault"}}
      volumes:
        # libpq refuses a client key that everybody may read.
        - {name: secrets, secret: {secretName: stonepot, defaultMode: 0440}}
      # SIGTERM drains the process, which takes up to 55 s.
      terminationGracePeriodSeconds: 90
      topologySpreadConstraints:
        - topologyKey: kubernetes.io/hostname
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: {app: stonepot, part: gateway}
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: {app: stonepot, part: gateway}
      containers:
        - name: stonepot
          image: stonepot:latest
          args:
            - gateway
            - --name=$(POD_NAME)
            - --listen=0.0.0.0:1999
            - --peer-listen=0.0.0.0:2991
            # Not the pod's DNS name: after a restart, caches return the old address for up to 30 s.
            - --peer-address=$(POD_IP):2991
            - --join=stonepot-node-0.stonepot-nodes:2991,stonepot-node-1.stonepot-nodes:2991,stonepot-node-2.stonepot-nodes:2991
          env:
            - {name: POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
            - {name: POD_IP, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
            - {name: STONEPOT_LOOPS, valueFrom: {resourceFieldRef: {resource: requests.cpu, divisor: "1"}}}
            - {name: STONEPOT_ADMIN_TOKEN_FILE, value: "/etc/stonepot/admin-token"}
            - {name: STONEPOT_AUTH, value: "token"}
            - {name: STONEPOT_PEER_SECRET_FILE, value: "/etc/stonepot/peer-secret"}
            - {name: STONEPOT_READY_IN_STORE_OUTAGE, value: "true"}
            - {name: STONEPOT_TRUSTED_PROXIES, value: "10.0.0.0/8"}
            - name: STONEPOT_TOKEN_SECRET
              valueFrom: {secretKeyRef: {name: stonepot, key: token-secret, optional: true}}
            - name: STONEPOT_PAYMENT_SECRET
              valueFrom: {secretKeyRef: {name: stonepot, key: payment-secret, optional: true}}
            - {name: STONEPOT_STORE, valueFrom: {secretKeyRef: {name: stonepot, key: store}}}
            - {name: PGSERVICEFILE, value: /etc/stonepot/pg_service.conf}
          ports:
            - {name: http, containerPort: 1999}
            - {name: peers, containerPort: 2991}
          startupProbe:
            httpGet: {path: /healthz, port: http}
            periodSeconds: 1
            timeoutSeconds: 3
            failureThreshold: 600
          readinessProbe:
            httpGet: {path: /readyz, port: http}
            periodSeconds: 5
            timeoutSeconds: 3
            failureThreshold: 2
          # Responds while the process waits for the store or a node: a restart would bring neither.
          livenessProbe:
            httpGet: {path: /healthz, port: http}
            periodSeconds: 5
            timeoutSeconds: 3
            failureThreshold: 6
          # SIGTERM closes all clients, which reconnect at once. By then the Service must not lead here.
          lifecycle:
            preStop:
              sleep: {seconds: 8}
          resources:
            limits:
              memory: 2Gi
            requests:
              cpu: "1"
              memory: 512Mi
          securityContext: {"allowPrivilegeEscalation":false,"capabilities":{"drop":["ALL"]},"readOnlyRootFilesystem":true}
          volumeMounts:
            - {name: secrets, mountPath: /etc/stonepot, readOnly: true}
