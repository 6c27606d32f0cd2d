{{- $name := .Release.Name }}
{{- $gateways := dict "root" . "values" .Values.gateways "part" "gateway" "kind" "Deployment" -}}
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}
  {{- include "stonepot.labels" $gateways | nindent 2 }}
spec:
  selector: {app: {{ $name }}, part: gateway}
  ports:
    - {name: http, port: 80, targetPort: http}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ $name }}-gateway
  {{- include "stonepot.labels" $gateways | nindent 2 }}
spec:
  {{- include "stonepot.replicas" $gateways | nindent 2 }}
  strategy:
    rollingUpdate: {maxUnavailable: 0, maxSurge: 1}
  selector:
    matchLabels: {app: {{ $name }}, part: gateway}
  template:
    {{- include "stonepot.server" $gateways | nindent 4 }}
---
{{ include "stonepot.scaling" $gateways }}
