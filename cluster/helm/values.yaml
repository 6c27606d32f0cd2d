# docs/operate/kubernetes.md has the steps.

# The image of `make package`, in your registry.
image: localhost/stonepot:0.5.0
imagePullSecrets: []

# A Secret that you create; by default it has the release's name. Its keys become files in /etc/stonepot.
secretName: ""

# Any option of docs/reference/commands.md, for nodes and gateways. Put "off" in quotes. null removes a default.
settings:
  auth: token
  monitoring: operators
  # The addresses of your ingress controller, which must set X-Forwarded-For.
  trusted-proxies: 10.0.0.0/8
  admin-token-file: /etc/stonepot/admin-token
  peer-secret-file: /etc/stonepot/peer-secret
  token-keys: /etc/stonepot/token-keys
  payment-key-file: /etc/stonepot/payment-keys

# More environment variables, as in a container, for example from other Secrets.
extraEnv: []

# Whether pods have IPv6 addresses.
ipv6: false

nodes:
  replicas: 3
  # Rooms may take 1024 MiB by their own estimate (room-memory). The rest is for connections and queues.
  resources:
    requests: {cpu: "1", memory: 2Gi}
    limits: {memory: 3Gi}
  # `replicas` is the minimum then. Each pod needs five connections to PostgreSQL.
  autoscaling: {enabled: false, maxReplicas: 6, cpuPercent: 50}
  podAnnotations: {}
  nodeSelector: {}
  tolerations: []

gateways:
  # Holds the gateways at the previous image while the nodes are upgraded.
  image: ""
  replicas: 2
  resources:
    requests: {cpu: "1", memory: 512Mi}
    limits: {memory: 2Gi}
  autoscaling: {enabled: false, maxReplicas: 6, cpuPercent: 50}
  podAnnotations: {}
  nodeSelector: {}
  tolerations: []

# With DoNotSchedule a pod waits rather than make the zones uneven.
zoneSpread: ScheduleAnyway

ingress:
  # There is no Ingress without a host. https://HOST is the default of public-url.
  host: ""
  className: ""
  tlsSecretName: ""
  # For ingress-nginx. What other controllers need is in docs/operate/proxy.md.
  annotations:
    nginx.ingress.kubernetes.io/proxy-body-size: 8m
    nginx.ingress.kubernetes.io/proxy-buffering: "off"
    nginx.ingress.kubernetes.io/proxy-read-timeout: "60"
    nginx.ingress.kubernetes.io/proxy-send-timeout: "60"

networkPolicy:
  enabled: true
  # Who may reach the gateways, as a NetworkPolicy's `from`. Empty: everybody.
  clients: []
  # Who may reach the HTTP port of nodes and gateways, for /metrics. Empty: nobody else.
  monitors:
    - namespaceSelector:
        matchLabels: {kubernetes.io/metadata.name: monitoring}

# For the Prometheus operator.
podMonitor:
  enabled: false
  labels: {}

# A Job that loads the release with whole orders. Render it by itself, as docs/operate/kubernetes.md shows.
load:
  drivers: 0
  # Of each driver; see docs/operate/load.md.
  parameters: {ordersPerSecond: 20, measuredSeconds: 300, restaurants: 10}
  resources:
    requests: {cpu: "1", memory: 512Mi}
    limits: {memory: 2Gi}
  nodeSelector: {}
  tolerations: []
