{{/* `helm upgrade --reuse-values` brings no new defaults. So templates allow for missing sections: (.Values.section).key */}}

{{- define "stonepot.secretName" -}}
{{ .Values.secretName | default .Release.Name }}
{{- end }}

{{- define "stonepot.serviceAccountName" -}}
{{ with .Values.serviceAccount }}{{ .name | default (ternary $.Release.Name "" (not (empty .create))) }}{{ end }}
{{- end }}

{{/* Empty for a program on StonepotRooms. */}}
{{- define "stonepot.hasOrders" -}}
{{ if eq (.Values.program | default "stonepot") "stonepot" }}true{{ end }}
{{- end }}

{{/* The `job` of this release's metrics. */}}
{{- define "stonepot.job" -}}
stonepot/{{ .Release.Namespace }}/{{ .Release.Name }}
{{- end }}

{{/* Empty if the chart is only rendered, as by Argo CD. Otherwise `lookup` returns a list object, even without items. */}}
{{- define "stonepot.hasLookup" -}}
{{ if lookup "apps/v1" "StatefulSet" .Release.Namespace "" }}true{{ end }}
{{- end }}

{{/* Takes `root`, and optionally a `part`. Selectors are immutable, and use `app` and `part`. */}}
{{- define "stonepot.identity" -}}
{{- $name := .root.Release.Name }}
{{- $labels := dict "app" $name "app.kubernetes.io/name" "stonepot" "app.kubernetes.io/instance" $name }}
{{- with .part }}
{{- $labels = merge $labels (dict "part" . "app.kubernetes.io/component" .) }}
{{- end }}
{{- toYaml $labels }}
{{- end }}

{{/* Takes the same, and optionally `labels`, which win. Pods get no version, so that a new chart alone does not restart them. */}}
{{- define "stonepot.labels" -}}
{{- $chart := .root.Chart }}
{{- $labels := dict "app.kubernetes.io/version" $chart.AppVersion "app.kubernetes.io/managed-by" .root.Release.Service }}
{{- $labels = set $labels "helm.sh/chart" (print $chart.Name "-" $chart.Version | replace "+" "_") -}}
labels:
  {{- merge dict (.labels | default dict) $labels (include "stonepot.identity" . | fromYaml) | toYaml | nindent 2 }}
{{- end }}

{{/* Takes `root`, `part`, and `values` with podLabels and podAnnotations. */}}
{{- define "stonepot.podMetadata" -}}
labels:
  {{- merge (include "stonepot.identity" . | fromYaml) (.values.podLabels | default dict) | toYaml | nindent 2 }}
{{- with .values.podAnnotations }}
annotations: {{ toJson . }}
{{- end }}
{{- end }}
