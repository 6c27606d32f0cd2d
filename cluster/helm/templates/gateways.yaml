{{- $name := .Release.Name }}
{{- $gateways := dict "root" . "values" .Values.gateways "part" "gateway" "kind" "Deployment" "peerHost" (ternary "[$(POD_IP)]" "$(POD_IP)" .Values.ipv6) }}
{{- $live := lookup "apps/v1" "Deployment" .Release.Namespace (print $name "-gateway") }}
{{- $liveImage := include "stonepot.imageOf" $live }}
{{- $image := .Values.gateways.image | default .Values.image }}
{{- /* Helm rolls both workloads at once, but an older node does not understand a newer gateway. */}}
{{- if and (dig "status" "readyReplicas" 0 $live) (ne $liveImage $image) }}
{{- $nodes := lookup "apps/v1" "StatefulSet" .Release.Namespace (print $name "-node") }}
{{- $isRolling := ne (dig "status" "currentRevision" "" $nodes) (dig "status" "updateRevision" "" $nodes) }}
{{- if or $isRolling (ne (include "stonepot.imageOf" $nodes) $image) }}
{{- fail (printf "upgrade all nodes first: add --wait --set gateways.image=%s, then upgrade again with --set gateways.image=" $liveImage) }}
{{- end }}
{{- end -}}
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}
  labels: {app: {{ $name }}, part: gateway}
spec:
  selector: {app: {{ $name }}, part: gateway}
  ports:
    - {name: http, port: 80, targetPort: http}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ $name }}-gateway
  labels: {app: {{ $name }}, part: gateway}
spec:
  replicas: {{ include "stonepot.replicas" $gateways }}
  strategy:
    rollingUpdate: {maxUnavailable: 0, maxSurge: 1}
  selector:
    matchLabels: {app: {{ $name }}, part: gateway}
  template:
    {{- if and (eq $image $liveImage) (ne $image .Values.image) }}
    {{- /* Any change would start pods of the previous image, which refuse the migrated store. */}}
    {{- toYaml $live.spec.template | nindent 4 }}
    {{- else }}
    {{- include "stonepot.server" $gateways | nindent 4 }}
    {{- end }}
---
{{ include "stonepot.scaling" $gateways }}
