{{- define "stonepot.secretName" -}}
{{ .Values.secretName | default .Release.Name }}
{{- end }}

{{/* Takes a workload from `lookup`, which is empty if there is none. */}}
{{- define "stonepot.imageOf" -}}
{{ with .spec }}{{ (first .template.spec.containers).image }}{{ end }}
{{- end }}

{{/* Fields of each pod. Takes `root`, and the values of nodes or gateways as `values`. */}}
{{- define "stonepot.pod" -}}
automountServiceAccountToken: false
enableServiceLinks: false
securityContext: {runAsNonRoot: true, runAsUser: 10001, seccompProfile: {type: RuntimeDefault}}
volumes:
  - {name: secrets, secret: {secretName: {{ include "stonepot.secretName" .root }}}}
{{- with .root.Values.imagePullSecrets }}
imagePullSecrets: {{ toJson . }}
{{- end }}
{{- with .values.nodeSelector }}
nodeSelector: {{ toJson . }}
{{- end }}
{{- with .values.tolerations }}
tolerations: {{ toJson . }}
{{- end }}
{{- end }}

{{/* Fields of each container. Kubernetes only updates a mounted Secret if it has no subPath. */}}
{{- define "stonepot.container" -}}
securityContext: {allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
volumeMounts:
  - {name: secrets, mountPath: /etc/stonepot, readOnly: true}
{{- end }}

{{/* libpq reads the service file for each connection, if the store's URL names a service. */}}
{{- define "stonepot.storeEnv" -}}
- {name: STONEPOT_STORE, valueFrom: {secretKeyRef: {name: {{ include "stonepot.secretName" . }}, key: store}}}
- {name: PGSERVICEFILE, value: /etc/stonepot/pg_service.conf}
{{- range .Values.extraEnv }}
- {{ toJson . }}
{{- end }}
{{- end }}

{{/* The pod template of a node or gateway. Also takes `part`, and the `peerHost` at which others reach it. */}}
{{- define "stonepot.server" -}}
{{- $name := .root.Release.Name }}
{{- $any := ternary "[::]" "0.0.0.0" .root.Values.ipv6 }}
{{- $settings := deepCopy .root.Values.settings }}
{{- with .root.Values.ingress.host }}
{{- $settings = merge $settings (dict "public-url" (print "https://" .)) }}
{{- end }}
{{- $seeds := list }}
{{- range until (int (min 3 .root.Values.nodes.replicas)) }}
{{- $seeds = append $seeds (printf "%s-node-%d.%s-nodes:2991" $name . $name) }}
{{- end -}}
metadata:
  labels: {app: {{ $name }}, part: {{ .part }}}
  {{- with .values.podAnnotations }}
  annotations: {{ toJson . }}
  {{- end }}
spec:
  {{- include "stonepot.pod" . | nindent 2 }}
  # SIGTERM drains the process, which takes up to 55 s.
  terminationGracePeriodSeconds: 90
  topologySpreadConstraints:
    {{- range $key, $action := dict "topology.kubernetes.io/zone" .root.Values.zoneSpread "kubernetes.io/hostname" "ScheduleAnyway" }}
    - topologyKey: {{ $key }}
      maxSkew: 1
      whenUnsatisfiable: {{ $action }}
      labelSelector:
        matchLabels: {app: {{ $name }}, part: {{ $.part }}}
    {{- end }}
  containers:
    - name: stonepot
      image: {{ .values.image | default .root.Values.image }}
      args:
        - {{ .part }}
        - --name=$(POD_NAME)
        - --listen={{ $any }}:1999
        - --peer-listen={{ $any }}:2991
        - --peer-address={{ .peerHost }}:2991
        - --join={{ join "," $seeds }}
      env:
        - {name: POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
        - {name: POD_IP, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
        {{- range $key, $value := $settings }}
        {{- if not (kindIs "invalid" $value) }}
        {{- /* As text, a large number would get an exponent. */}}
        {{- $text := ternary (toJson $value) (join "," $value) (kindIs "float64" $value) }}
        - {name: STONEPOT_{{ upper $key | replace "-" "_" }}, value: {{ quote $text }}}
        {{- end }}
        {{- end }}
        {{- range list "token-secret" "payment-secret" }}
        - name: STONEPOT_{{ upper . | replace "-" "_" }}
          valueFrom: {secretKeyRef: {name: {{ include "stonepot.secretName" $.root }}, key: {{ . }}, optional: true}}
        {{- end }}
        {{- include "stonepot.storeEnv" .root | nindent 8 }}
      ports:
        - {name: http, containerPort: 1999}
        - {name: peers, containerPort: 2991}
      readinessProbe:
        httpGet: {path: /readyz, port: http}
        periodSeconds: 5
        timeoutSeconds: 3
        failureThreshold: 2
      # Responds while the process waits for the store or a node: a restart would bring neither.
      livenessProbe:
        httpGet: {path: /healthz, port: http}
        periodSeconds: 5
        timeoutSeconds: 3
        failureThreshold: 6
      {{- if eq .part "gateway" }}
      # SIGTERM closes all clients, which reconnect at once. By then the Service must not lead here.
      lifecycle:
        preStop:
          sleep: {seconds: 8}
      {{- end }}
      resources:
        {{- toYaml .values.resources | nindent 8 }}
      {{- include "stonepot.container" . | nindent 6 }}
{{- end }}
