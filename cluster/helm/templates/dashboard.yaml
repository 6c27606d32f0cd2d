{{- if (.Values.dashboard).enabled -}}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ .Release.Name }}-dashboard
  {{- include "stonepot.labels" (dict "root" . "labels" (.Values.dashboard.labels | default (dict "grafana_dashboard" "1"))) | nindent 2 }}
  annotations: {{ toJson .Values.dashboard.annotations }}
data:
  stonepot.json: |
    {{- .Files.Get "files/stonepot.json" | trim | nindent 4 }}
{{- end }}
