apiVersion: batch/v1
kind: Job
metadata:
  name: {{ .Release.Name }}-migration
  annotations:
    helm.sh/hook: pre-upgrade
spec:
  backoffLimit: 2
  template:
    metadata:
      labels: {app: {{ .Release.Name }}, part: migration}
    spec:
      {{- include "stonepot.pod" (dict "root" . "values" .Values.nodes) | nindent 6 }}
      restartPolicy: Never
      containers:
        - name: stonepot
          image: {{ .Values.image }}
          args: [store, migrate, --store=$(STONEPOT_STORE), {{ print "--cluster=" (.Values.settings.cluster | default "stonepot") | quote }}]
          env:
            {{- include "stonepot.storeEnv" . | nindent 12 }}
          resources:
            requests: {cpu: 100m, memory: 128Mi}
            limits: {memory: 1Gi}
          {{- include "stonepot.container" . | nindent 10 }}
