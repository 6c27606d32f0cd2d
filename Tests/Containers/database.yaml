# PostgreSQL with TLS, for the restricted Pod Security Standard. Its data ends with the pod.
apiVersion: v1
kind: Pod
metadata: {name: database, labels: {app: database}}
spec:
  securityContext: {runAsNonRoot: true, runAsUser: 999, fsGroup: 999, seccompProfile: {type: RuntimeDefault}}
  volumes:
    - {name: tls, secret: {secretName: database, defaultMode: 0440}}
    - {name: data, emptyDir: {}}
  containers:
    - name: database
      image: postgres:15
      args: [postgres, --ssl=on, --ssl_cert_file=/tls/database.pem, --ssl_key_file=/tls/database.key]
      env:
        - {name: POSTGRES_USER, value: stonepot}
        - {name: POSTGRES_DB, value: stonepot}
        - {name: POSTGRES_PASSWORD, valueFrom: {secretKeyRef: {name: database, key: password}}}
        - {name: PGDATA, value: /data/postgres}
      volumeMounts:
        - {name: tls, mountPath: /tls}
        - {name: data, mountPath: /data}
      readinessProbe: {tcpSocket: {port: 5432}, periodSeconds: 2}
      resources: {requests: {cpu: 300m}}
      securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
---
apiVersion: v1
kind: Service
metadata: {name: database}
spec:
  selector: {app: database}
  ports: [{port: 5432}]
