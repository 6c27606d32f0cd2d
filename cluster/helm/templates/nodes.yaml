{{- $name := .Release.Name }}
{{- $nodes := dict "root" . "values" .Values.nodes "part" "node" "kind" "StatefulSet" -}}
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}-nodes
  {{- include "stonepot.labels" $nodes | nindent 2 }}
spec:
  # Gives each node a DNS name for --join.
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
  {{- include "stonepot.labels" $nodes | nindent 2 }}
spec:
  serviceName: {{ $name }}-nodes
  {{- include "stonepot.replicas" $nodes | nindent 2 }}
  # For the first start and for scaling. An update still replaces one node at a time.
  podManagementPolicy: Parallel
  # A node is ready before it owns slots. Let them arrive before the next node stops. Kubernetes before 1.34 does not wait.
  minReadySeconds: 20
  selector:
    matchLabels: {app: {{ $name }}, part: node}
  template:
    {{- include "stonepot.server" $nodes | nindent 4 }}
---
{{ include "stonepot.scaling" $nodes }}
