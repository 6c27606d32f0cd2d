{{- $name := .Release.Name }}
{{- $nodes := dict "root" . "values" .Values.nodes "part" "node" "kind" "StatefulSet" "peerHost" (printf "$(POD_NAME).%s-nodes" $name) -}}
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}-nodes
  labels: {app: {{ $name }}, part: node}
spec:
  # Gives each node a DNS name that outlives a restart.
  clusterIP: None
  # Nodes must find one another before any of them is ready.
  publishNotReadyAddresses: true
  selector: {app: {{ $name }}, part: node}
  ports:
    - {name: peers, port: 2991}
    - {name: http, port: 1999}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ $name }}-node
  labels: {app: {{ $name }}, part: node}
spec:
  serviceName: {{ $name }}-nodes
  replicas: {{ include "stonepot.replicas" $nodes }}
  # For the first start and for scaling. An update still replaces one node at a time.
  podManagementPolicy: Parallel
  # A node is ready before it owns slots. Let them arrive before the next node stops.
  minReadySeconds: 20
  selector:
    matchLabels: {app: {{ $name }}, part: node}
  template:
    {{- include "stonepot.server" $nodes | nindent 4 }}
---
{{ include "stonepot.scaling" $nodes }}
