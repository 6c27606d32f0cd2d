{{- $values := .Values.migration | default dict }}
{{- $pod := dict "root" . "values" .Values.nodes "part" "migration" }}
{{- $hasLookup := include "stonepot.hasLookup" . }}
{{- /* The upgrade that creates the service account does so after its hooks, which take the default account that once. */}}
{{- if and .Release.IsUpgrade $hasLookup (.Values.serviceAccount).create }}
{{- if not (lookup "v1" "ServiceAccount" .Release.Namespace (include "stonepot.serviceAccountName" .)) }}
{{- $pod = set $pod "account" "default" }}
{{- end }}
{{- end }}

{{- /*
`migrate` fails if the image cannot use the store, and so refuses a rollback that comes too late.
Argo CD would run a pre-upgrade hook on its first sync too, before the store exists. So there it runs beside the pods, and retries.
*/}}
{{- $jobs := list (dict "name" "migration" "command" "migrate" "helm" "pre-upgrade,pre-rollback" "argo" "Sync") }}
{{- /* 0.4 has neither command, and needs neither. */}}
{{- if not (and (include "stonepot.hasOrders" .) (regexMatch `:0\.4\.\d` (toString .Values.image))) }}
{{- if eq (toString .Values.featureLevel) "hold" }}
{{- $jobs = append $jobs (dict "name" "hold" "command" "hold" "helm" "pre-upgrade" "argo" "Sync") }}
{{- else if eq (toString .Values.featureLevel) "finalize" }}
{{- $jobs = append $jobs (dict "name" "finalize" "command" "finalize" "helm" "post-upgrade" "argo" "PostSync") }}
{{- end }}
{{- end }}

{{- range $jobs }}
{{- $annotations := dict "helm.sh/hook" .helm "argocd.argoproj.io/hook" .argo }}
{{- if ne .name "finalize" }}
{{- $annotations = merge dict ($values.annotations | default dict) $annotations }}
{{- end }}
---
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ $.Release.Name }}-{{ .name }}
  {{- include "stonepot.labels" $pod | nindent 2 }}
  annotations: {{ toJson $annotations }}
spec:
  {{- /* A library program's finalize fails for a minute after the last old pod has stopped. */}}
  backoffLimit: {{ if and $hasLookup (ne .name "finalize") }}2{{ else }}6{{ end }}
  template:
    metadata:
      {{- include "stonepot.podMetadata" (dict "root" $ "values" $values "part" "migration") | nindent 6 }}
    spec:
      {{- include "stonepot.pod" $pod | nindent 6 }}
      restartPolicy: Never
      containers:
        - name: stonepot
          image: {{ $.Values.image }}
          {{- /* Before 0.6.0 these commands do not read the variable. */}}
          args: [store, {{ .command }}, --store=$(STONEPOT_STORE), {{ print "--cluster=" ($.Values.settings.cluster | default "stonepot") | quote }}]
          env:
            {{- include "stonepot.storeEnv" $ | nindent 12 }}
          resources:
            requests: {cpu: 100m, memory: 128Mi}
            limits: {memory: 1Gi}
          {{- include "stonepot.container" $pod | nindent 10 }}
{{- end }}
