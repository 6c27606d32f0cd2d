{{- if .Values.load.drivers -}}
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ .Release.Name }}-load
  labels: {app: {{ .Release.Name }}, part: test}
spec:
  completions: {{ .Values.load.drivers }}
  parallelism: {{ .Values.load.drivers }}
  # A driver that fails is not repeated, and does not end the others.
  completionMode: Indexed
  backoffLimitPerIndex: 0
  template:
    metadata:
      labels: {app: {{ .Release.Name }}, part: test}
    spec:
      {{- include "stonepot.pod" (dict "root" . "values" .Values.load) | nindent 6 }}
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
          {{- include "stonepot.container" . | nindent 10 }}
{{- end }}
