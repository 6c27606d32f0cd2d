{{- if (.Values.prometheusRule).enabled -}}
{{- $job := include "stonepot.job" . -}}
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ .Release.Name }}
  {{- include "stonepot.labels" (dict "root" . "labels" .Values.prometheusRule.labels) | nindent 2 }}
spec:
  groups:
    - name: {{ $job }}
      rules:
        {{- range $part, $values := dict "node" .Values.nodes "gateway" .Values.gateways }}
        - record: stonepot:processes_wanted
          expr: vector({{ int $values.replicas }})
          labels: {job: {{ $job }}, part: {{ $part }}}
        {{- end }}
        {{- /* Each release alerts for its own job only. The two alerts that are left out have none. */}}
        {{- range (.Files.Get "files/alerts.yml" | fromYaml).groups }}
        {{- range .rules }}
        {{- if not (has .alert (list "StonepotDiskNearlyFull" "StonepotNotMonitored")) }}
        - {{ set . "expr" (printf "(%s) and on (job) stonepot:processes_wanted{job=%q}" (trim .expr) $job) | toYaml | indent 10 | trim }}
        {{- end }}
        {{- end }}
        {{- end }}
{{- end }}
