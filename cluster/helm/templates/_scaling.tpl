{{/* The disruption budget and the autoscaler of a workload. Takes `root`, `values`, `part` and its `kind`. */}}
{{- define "stonepot.scaling" -}}
{{- $name := printf "%s-%s" .root.Release.Name .part -}}
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ $name }}
spec:
  maxUnavailable: 1
  # No pod is ready while the store is down. That must not block the drain of a machine.
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels: {app: {{ .root.Release.Name }}, part: {{ .part }}}
{{- if .values.autoscaling.enabled }}
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  name: {{ $name }}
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

{{/* Takes the same. An autoscaler's count is kept: without the field, Kubernetes would scale down to one pod. */}}
{{- define "stonepot.replicas" -}}
{{- $live := lookup "apps/v1" .kind .root.Release.Namespace (printf "%s-%s" .root.Release.Name .part) -}}
{{ ternary (dig "spec" "replicas" .values.replicas $live) .values.replicas .values.autoscaling.enabled }}
{{- end }}
