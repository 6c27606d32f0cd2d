{{- if .Values.podMonitor.enabled -}}
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: {{ .Release.Name }}
  {{- include "stonepot.labels" (dict "root" . "labels" .Values.podMonitor.labels) | nindent 2 }}
spec:
  selector:
    matchLabels: {app: {{ .Release.Name }}}
    matchExpressions:
      - {key: part, operator: In, values: [node, gateway]}
  podTargetLabels: [part]
  podMetricsEndpoints:
    - port: http
      authorization:
        credentials: {name: {{ include "stonepot.secretName" . }}, key: {{ .Values.metricsTokenKey | default "admin-token" | quote }}}
      # The labels that the alerts and the dashboard expect.
      relabelings:
        - {targetLabel: job, replacement: {{ include "stonepot.job" . }}}
        - {targetLabel: instance, sourceLabels: [__meta_kubernetes_pod_name]}
{{- end }}
