# The gateways: clients come to them. Any number will do; they keep nothing. The secret is the one of nodes.yaml.
# The image stands here by its plain name; put your own registry's before it.

apiVersion: v1
kind: Service
metadata:
  name: stonepot
  labels: {app: stonepot, part: gateway}
spec:
  selector: {app: stonepot, part: gateway}
  ports:
    - {name: http, port: 80, targetPort: http}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: stonepot-gateway
  labels: {app: stonepot, part: gateway}
spec:
  replicas: 2
  strategy:
    rollingUpdate: {maxUnavailable: 0, maxSurge: 1}
  selector:
    matchLabels: {app: stonepot, part: gateway}
  template:
    metadata:
      labels: {app: stonepot, part: gateway}
    spec:
      # preStop and then up to 55 s.
      terminationGracePeriodSeconds: 90
      securityContext: {runAsNonRoot: true, runAsUser: 10001, seccompProfile: {type: RuntimeDefault}}
      containers:
        - name: stonepot
          image: stonepot:latest
          args:
            - gateway
            - --name=$(POD_NAME)
            - --listen=0.0.0.0:1999
            - --peer-listen=0.0.0.0:2991
            - --peer-address=$(POD_IP):2991
            - --join=stonepot-node-0.stonepot-nodes:2991,stonepot-node-1.stonepot-nodes:2991,stonepot-node-2.stonepot-nodes:2991
            - --auth=token
            # The addresses of your ingress controller, which must set X-Forwarded-For: put in its range, or the pods'.
            - --trusted-proxies=10.0.0.0/8
          env:
            - name: POD_NAME
              valueFrom: {fieldRef: {fieldPath: metadata.name}}
            # With IPv6 the address needs brackets: write --peer-address=[$(POD_IP)]:2991.
            - name: POD_IP
              valueFrom: {fieldRef: {fieldPath: status.podIP}}
            # Gateways serve records from it; rooms live in the nodes.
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
          readinessProbe:
            httpGet: {path: /readyz, port: http}
            periodSeconds: 5
            timeoutSeconds: 3
            failureThreshold: 2
          # Answers while the gateway waits for the store, or for a node: a restart would bring neither.
          livenessProbe:
            httpGet: {path: /healthz, port: http}
            periodSeconds: 5
            timeoutSeconds: 3
            failureThreshold: 6
          # SIGTERM closes all clients at once, and they come back at once: by then the Service must not lead here.
          lifecycle:
            preStop:
              # Needs Kubernetes 1.30 or newer. The image has no program that could wait.
              sleep: {seconds: 8}
          resources:
            requests: {cpu: "1", memory: 512Mi}
            limits: {memory: 2Gi}
          securityContext: {allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: stonepot-gateway
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {app: stonepot, part: gateway}
