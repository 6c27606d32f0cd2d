{{/* The disruption budget and the autoscaler of a workload. Takes `root`, `values`, `part` and its `kind`. */}}
{{- define "stonepot.scaling" -}}
{{- $name := printf "%s-%s" .root.Release.Name .part -}}
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ $name }}
  {{- include "stonepot.labels" . | nindent 2 }}
spec:
  maxUnavailable: 1
  # No node is ready while the store is down. That must not block the drain of a machine.
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels: {app: {{ .root.Release.Name }}, part: {{ .part }}}
{{- if .values.autoscaling.enabled }}
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  name: {{ $name }}
  {{- include "stonepot.labels" . | nindent 2 }}
spec:
  scaleTargetRef: {apiVersion: apps/v1, kind: {{ .kind }}, name: {{ $name }}}
  minReplicas: {{ .values.replicas }}
  maxReplicas: {{ .values.autoscaling.maxReplicas }}
  metrics:
    - type: Resource
      resource:
        name: cpu
        target: {type: Utilization, averageUtilization: {{ .values.autoscaling.cpuPercent }}}
  behavior:
    # Each pod that leaves moves rooms or reconnects clients.
    scaleDown:
      stabilizationWindowSeconds: 900
      policies:
        - {type: Pods, value: 1, periodSeconds: 120}
{{- end }}
{{- end }}

{{/*
Takes the same. Helm keeps an autoscaler's count: if the field were removed, Kubernetes would scale down to one pod.
Without `lookup` the count is unknown, so the field is left to the autoscaler.
*/}}
{{- define "stonepot.replicas" -}}
{{- if not .values.autoscaling.enabled -}}
replicas: {{ .values.replicas }}
{{- else if include "stonepot.hasLookup" .root -}}
{{- $live := lookup "apps/v1" .kind .root.Release.Namespace (printf "%s-%s" .root.Release.Name .part) -}}
replicas: {{ dig "spec" "replicas" .values.replicas $live }}
{{- end }}
{{- end }}
