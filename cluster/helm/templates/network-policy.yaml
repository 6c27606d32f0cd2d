{{- if .Values.networkPolicy.enabled -}}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ .Release.Name }}
  {{- include "stonepot.labels" (dict "root" $) | nindent 2 }}
spec:
  podSelector: &own
    matchLabels: {app: {{ .Release.Name }}}
    matchExpressions:
      - {key: part, operator: In, values: [node, gateway, test]}
  policyTypes: [Ingress]
  ingress:
    - from: [{podSelector: *own}]
    {{- with .Values.networkPolicy.monitors }}
    - from: {{ toJson . }}
      ports: [{port: 1999}]
    {{- end }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ .Release.Name }}-clients
  {{- include "stonepot.labels" (dict "root" $) | nindent 2 }}
spec:
  podSelector:
    matchLabels: {app: {{ .Release.Name }}, part: gateway}
  policyTypes: [Ingress]
  ingress:
    - from: {{ toJson .Values.networkPolicy.clients }}
      ports: [{port: 1999}]
{{- end }}
