{{- if .Values.podMonitor.enabled -}}
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: {{ .Release.Name }}
  labels: {{ toJson .Values.podMonitor.labels }}
spec:
  selector:
    matchLabels: {app: {{ .Release.Name }}}
    matchExpressions:
      - {key: part, operator: In, values: [node, gateway]}
  podTargetLabels: [part]
  podMetricsEndpoints:
    - port: http
      authorization:
        credentials: {name: {{ include "stonepot.secretName" . }}, key: admin-token}
      # The labels that the alerts and the dashboard expect.
      relabelings:
        - {targetLabel: job, replacement: stonepot/{{ .Release.Namespace }}/{{ .Release.Name }}}
        - {targetLabel: instance, sourceLabels: [__meta_kubernetes_pod_name]}
{{- end }}
