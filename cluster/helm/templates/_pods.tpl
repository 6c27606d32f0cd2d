{{/* Takes a list of two maps. Each field of the second replaces that of the first, or removes it if it is null. */}}
{{- define "stonepot.override" -}}
{{- $fields := first . }}
{{- range $name, $value := last . }}
{{- $fields = ternary (omit $fields $name) (set $fields $name $value) (kindIs "invalid" $value) }}
{{- end }}
{{- toJson $fields }}
{{- end }}

{{/* Fields of each pod. Takes `root`, its `part`, and the `values` of nodes or gateways. */}}
{{- define "stonepot.pod" -}}
{{- $extras := ternary dict .root.Values (eq .part "test") -}}
{{- with .account | default (include "stonepot.serviceAccountName" .root) -}}
serviceAccountName: {{ quote . }}
# The API server would fill in this alias, and keep the account when a rollback removes only the name.
serviceAccount: {{ quote . }}
{{ end -}}
automountServiceAccountToken: {{ ($extras.serviceAccount).automountToken | default false }}
enableServiceLinks: false
{{- $security := dict "runAsNonRoot" true "runAsUser" 10001 "fsGroup" 10001 "seccompProfile" (dict "type" "RuntimeDefault") }}
securityContext: {{ include "stonepot.override" (list $security .root.Values.podSecurityContext) }}
volumes:
  # libpq refuses a client key that everybody may read.
  - {name: secrets, secret: {secretName: {{ include "stonepot.secretName" .root }}, defaultMode: 0440}}
  {{- range $extras.extraVolumes }}
  - {{ toJson . }}
  {{- end }}
{{- if or $extras.sidecars $extras.initContainers }}
initContainers:
  {{- range $extras.sidecars }}
  - {{ toJson (merge (dict "restartPolicy" "Always") .) }}
  {{- end }}
  {{- range $extras.initContainers }}
  - {{ toJson . }}
  {{- end }}
{{- end }}
{{- with .root.Values.imagePullSecrets }}
imagePullSecrets: {{ toJson . }}
{{- end }}
{{- with .values.priorityClassName }}
priorityClassName: {{ quote . }}
{{- end }}
{{- if .values.shareProcessNamespace }}
shareProcessNamespace: true
{{- end }}
{{- with .values.nodeSelector }}
nodeSelector: {{ toJson . }}
{{- end }}
{{- with .values.tolerations }}
tolerations: {{ toJson . }}
{{- end }}
{{- /* An anti-affinity that gives each server a machine would leave none for a hook's pod. */}}
{{- with ternary .values.affinity (pick (.values.affinity | default dict) "nodeAffinity") (has .part (list "node" "gateway")) }}
affinity: {{ toJson . }}
{{- end }}
{{- end }}

{{/* Fields of each container. Takes the same. Kubernetes only updates a mounted Secret if it has no subPath. */}}
{{- define "stonepot.container" -}}
{{- $security := dict "allowPrivilegeEscalation" false "readOnlyRootFilesystem" true "capabilities" (dict "drop" (list "ALL")) -}}
securityContext: {{ include "stonepot.override" (list $security .root.Values.securityContext) }}
{{- with .root.Values.imagePullPolicy }}
imagePullPolicy: {{ . }}
{{- end }}
volumeMounts:
  - {name: secrets, mountPath: /etc/stonepot, readOnly: true}
  {{- range ternary list .root.Values.extraVolumeMounts (eq .part "test") }}
  - {{ toJson . }}
  {{- end }}
{{- end }}

{{/* libpq reads the service file for each connection, if the store's URL names a service. */}}
{{- define "stonepot.storeEnv" -}}
- {name: STONEPOT_STORE, valueFrom: {secretKeyRef: {name: {{ include "stonepot.secretName" . }}, key: store}}}
- {name: PGSERVICEFILE, value: /etc/stonepot/pg_service.conf}
{{- range .Values.extraEnv }}
- {{ toJson . }}
{{- end }}
{{- end }}

{{/* The pod template of a node or gateway. */}}
{{- define "stonepot.server" -}}
{{- $name := .root.Release.Name }}
{{- $any := ternary "[::]" "0.0.0.0" .root.Values.ipv6 }}
{{- $settings := deepCopy .root.Values.settings }}
{{- with .root.Values.ingress.host | default (.root.Values.httpRoute).host }}
{{- $settings = merge $settings (dict "public-url" (print "https://" .)) }}
{{- end }}
{{- with .root.Values.metricsTokenKey }}
{{- $settings = merge $settings (dict "metrics-token-file" (print "/etc/stonepot/" .)) }}
{{- end }}
{{- /* Otherwise an outage of the store empties the Service, and guests get the ingress's error page. */}}
{{- if and (eq .part "gateway") (not (hasKey $settings "ready-in-store-outage")) }}
{{- $settings = set $settings "ready-in-store-outage" true }}
{{- end }}
{{- if not (include "stonepot.hasOrders" .root) }}
{{- $settings = unset $settings "payment-key-file" }}
{{- end }}
{{- /* The program counts the machine's processors, or those of a limit, and knows nothing of a request. */}}
{{- $resources := .values.resources | default dict }}
{{- $hasRequest := regexMatch "[1-9]" (toString ($resources.requests).cpu) }}
{{- $needsLoops := and $hasRequest (not (or ($resources.limits).cpu $settings.loops $settings.config)) }}
{{- range .root.Values.extraEnv }}
{{- $needsLoops = and $needsLoops (ne (toString .name) "STONEPOT_LOOPS") }}
{{- end }}
{{- $seeds := list }}
{{- range until (int (min 3 .root.Values.nodes.replicas)) }}
{{- $seeds = append $seeds (printf "%s-node-%d.%s-nodes:2991" $name . $name) }}
{{- end -}}
metadata:
  {{- include "stonepot.podMetadata" . | nindent 2 }}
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
        # Not the pod's DNS name: after a restart, caches return the old address for up to 30 s.
        - --peer-address={{ ternary "[$(POD_IP)]" "$(POD_IP)" .root.Values.ipv6 }}:2991
        - --join={{ join "," $seeds }}
      env:
        - {name: POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
        - {name: POD_IP, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
        {{- if $needsLoops }}
        - {name: STONEPOT_LOOPS, valueFrom: {resourceFieldRef: {resource: requests.cpu, divisor: "1"}}}
        {{- end }}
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
      startupProbe:
        httpGet: {path: /healthz, port: http}
        periodSeconds: 1
        timeoutSeconds: 3
        failureThreshold: {{ .root.Values.startupTimeoutSeconds | default 600 | int }}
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
