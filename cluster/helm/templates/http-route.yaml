{{- with .Values.httpRoute }}
{{- if .host -}}
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  name: {{ $.Release.Name }}
  {{- include "stonepot.labels" (dict "root" $) | nindent 2 }}
  annotations: {{ toJson .annotations }}
spec:
  parentRefs: {{ .parentRefs | default nil | required "httpRoute.parentRefs must name a Gateway" | toJson }}
  hostnames: [{{ quote .host }}]
  rules:
    - matches: [{path: {type: PathPrefix, value: /}}]
      backendRefs: [{name: {{ $.Release.Name }}, port: 80}]
      {{- with dig "requestTimeout" "0s" . }}
      timeouts: {request: {{ quote . }}}
      {{- end }}
{{- end }}
{{- end }}
