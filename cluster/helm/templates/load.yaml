{{- if and .Values.load.drivers (include "stonepot.hasOrders" .) -}}
{{- $load := dict "root" . "values" .Values.load "part" "test" -}}
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ .Release.Name }}-load
  {{- include "stonepot.labels" $load | nindent 2 }}
spec:
  completions: {{ .Values.load.drivers }}
  parallelism: {{ .Values.load.drivers }}
  # A driver that fails is not repeated, and does not end the others.
  completionMode: Indexed
  backoffLimitPerIndex: 0
  template:
    metadata:
      {{- include "stonepot.podMetadata" $load | nindent 6 }}
    spec:
      {{- include "stonepot.pod" $load | nindent 6 }}
      restartPolicy: Never
      containers:
        - name: stonepot
          image: {{ .Values.image }}
          # The pod's log is its report.
          args:
            - load
            - orders
            - --url=http://{{ .Release.Name }}
            - --api-key-file=/etc/stonepot/admin-token
            - --quiet
            - --json=-
            - --set=roomPrefix=load-$(POD_UID)
            {{- range $name, $value := .Values.load.parameters }}
            - {{ print "--set=" $name "=" $value | quote }}
            {{- end }}
          env:
            - {name: POD_UID, valueFrom: {fieldRef: {fieldPath: metadata.uid}}}
          resources:
            {{- toYaml .Values.load.resources | nindent 12 }}
          {{- include "stonepot.container" $load | nindent 10 }}
{{- end }}
