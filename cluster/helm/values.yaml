# docs/operate/kubernetes.md has the steps.

# The image of `make package`, in your registry.
image: localhost/stonepot:0.6.0
# Empty: Kubernetes' default, which is IfNotPresent unless the tag is `latest`.
imagePullPolicy: ""
imagePullSecrets: []
# The name of your own program on StonepotRooms, if the image has one. It has no orders, so there is no test and no load Job.
program: stonepot

# Fields that replace the chart's own, which meet the restricted Pod Security Standard. null removes one.
# Pods run as user and fsGroup 10001. OpenShift chooses these itself, and needs {runAsUser: null, fsGroup: null}.
podSecurityContext: {}
# For Stonepot's containers, which have a read-only root and no capabilities.
securityContext: {}

# How long a process may take to respond to /healthz for the first time.
startupTimeoutSeconds: 600

# A Secret that you create; by default it has the release's name. Its keys become files in /etc/stonepot.
secretName: ""
# The Secret's key with a token that only reads /metrics. Without one, the PodMonitor sends the admin token.
metricsTokenKey: ""

# `hold` keeps the store usable for the previous release, and `finalize` ends that. Empty: nothing is changed.
featureLevel: ""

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
# These are for all pods that use the database: nodes, gateways and the migration.
extraVolumes: []
extraVolumeMounts: []
initContainers: []
# Containers such as a database proxy. They run as native sidecars: they start first, stop last, and let a Job complete.
sidecars: []

serviceAccount:
  create: false
  # By default the release's name with `create`, otherwise the namespace's default account.
  name: ""
  annotations: {}
  # Stonepot does not use Kubernetes' API, but a sidecar may.
  automountToken: false

# Whether pods have IPv6 addresses.
ipv6: false

nodes:
  replicas: 3
  # Rooms may take 1024 MiB by their own estimate (room-memory). The rest is for connections and queues.
  # Without a limit for cpu, there is an event loop for each requested processor, unless settings has loops or config.
  resources:
    requests: {cpu: "1", memory: 2Gi}
    limits: {memory: 3Gi}
  # `replicas` is the minimum then. Each pod needs five connections to PostgreSQL.
  autoscaling: {enabled: false, maxReplicas: 6, cpuPercent: 50}
  podLabels: {}
  podAnnotations: {}
  priorityClassName: ""
  # For `stonepot drill kill --adapter kubectl`, if the image lacks prlimit.
  shareProcessNamespace: false
  affinity: {}
  nodeSelector: {}
  tolerations: []

gateways:
  # Another image than the nodes', to upgrade in two steps.
  image: ""
  replicas: 2
  resources:
    requests: {cpu: "1", memory: 512Mi}
    limits: {memory: 2Gi}
  autoscaling: {enabled: false, maxReplicas: 6, cpuPercent: 50}
  podLabels: {}
  podAnnotations: {}
  priorityClassName: ""
  # For `stonepot drill kill --adapter kubectl`, if the image lacks prlimit.
  shareProcessNamespace: false
  affinity: {}
  nodeSelector: {}
  tolerations: []

# The Jobs that migrate the store and hold its feature level. They have the nodes' priority, node affinity, selector and tolerations.
migration:
  # Of the Jobs that run before an upgrade.
  annotations: {}
  podLabels: {}
  podAnnotations: {}

# With DoNotSchedule a pod waits rather than make the zones uneven.
zoneSpread: ScheduleAnyway

ingress:
  # There is no Ingress without a host. https://HOST is the default of public-url.
  host: ""
  className: ""
  tlsSecretName: ""
  # For ingress-nginx. docs/operate/proxy.md has those that keep a restaurant at one gateway, and what other controllers need.
  annotations:
    nginx.ingress.kubernetes.io/proxy-body-size: 8m
    nginx.ingress.kubernetes.io/proxy-buffering: "off"
    nginx.ingress.kubernetes.io/proxy-read-timeout: "60"
    nginx.ingress.kubernetes.io/proxy-send-timeout: "60"

# For the Gateway API, in place of an Ingress.
httpRoute:
  # There is no HTTPRoute without a host. https://HOST is the default of public-url.
  host: ""
  # For example [{name: public, namespace: gateways, sectionName: https}].
  parentRefs: []
  annotations: {}
  # 0s turns the timeout off, which would cut WebSockets and event streams. "" omits the field, for controllers that refuse it.
  requestTimeout: 0s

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
# The alerts, for the series of this release's PodMonitor.
prometheusRule:
  enabled: false
  labels: {}
# A ConfigMap for Grafana's sidecar. The dashboard shows all releases, so enable it in one.
dashboard:
  enabled: false
  # Empty: grafana_dashboard=1.
  labels: {}
  annotations: {}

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
