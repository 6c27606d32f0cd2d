{{- if include "stonepot.hasOrders" . -}}
{{- $test := dict "root" . "values" .Values.gateways "part" "test" -}}
apiVersion: v1
kind: Pod
metadata:
  name: {{ .Release.Name }}-test
  {{- include "stonepot.labels" $test | nindent 2 }}
  annotations:
    helm.sh/hook: test
spec:
  {{- include "stonepot.pod" $test | nindent 2 }}
  restartPolicy: Never
  containers:
    - name: stonepot
      image: {{ .Values.gateways.image | default .Values.image }}
      args:
        - load
        - orders
        - --url=http://{{ .Release.Name }}
        - --api-key-file=/etc/stonepot/admin-token
        - --set=roomPrefix=helm-test
        - --set=ordersPerSecond=1
        - --set=measuredSeconds=5
        - --set=tableShare=0
      resources:
        requests: {cpu: 100m, memory: 128Mi}
        limits: {memory: 1Gi}
      {{- include "stonepot.container" $test | nindent 6 }}
{{- end }}
