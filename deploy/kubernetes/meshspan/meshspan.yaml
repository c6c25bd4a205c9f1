# Meshspan's backend, with its spans on a volume. It needs three secrets with tokens: see docs/operate/kubernetes.md.
apiVersion: v1
kind: Service
metadata: {name: meshspan}
spec:
  ports:
    - {name: page, port: 16686} # and Jaeger's API
    - {name: page-grpc, port: 16685} # its API over gRPC
    - {name: otlp-grpc, port: 4317}
    - {name: otlp-http, port: 4318}
    - {name: tempo, port: 3200} # Tempo's API
    - {name: thrift-http, port: 14268}
    - {name: thrift-udp, port: 6831, protocol: UDP}
    - {name: zipkin, port: 9411}
    - {name: sampling, port: 5778}
    - {name: metrics, port: 8888}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: meshspan}
spec:
  serviceName: meshspan
  replicas: 1 # the store has one writer
  template:
    spec:
      enableServiceLinks: false # its MESHSPAN_PORT would look like a setting
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: meshspan
          image: meshspan:1
          imagePullPolicy: IfNotPresent
          args:
            - up
            - --data=/data
            - --listen=0.0.0.0
            - --token-file=/etc/meshspan/token
            - --send-token-file=/etc/meshspan/send-token
            - --read-token-file=/etc/meshspan/read-token
          ports:
            - {name: health, containerPort: 8888}
          startupProbe: # what it had not written in order before a kill is read again first
            httpGet: {path: /health/live, port: health}
            periodSeconds: 2
            failureThreshold: 150
          livenessProbe:
            httpGet: {path: /health/live, port: health}
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe:
            httpGet: {path: /health/ready, port: health}
            timeoutSeconds: 5
          resources:
            requests: {cpu: 250m, memory: 1Gi}
            limits: {memory: 1Gi}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: data, mountPath: /data}
            - {name: token, mountPath: /etc/meshspan, readOnly: true}
            - {name: tmp, mountPath: /tmp}
      volumes:
        - {name: tmp, emptyDir: {}}
        - name: token
          projected:
            defaultMode: 0440
            sources:
              - secret: {name: meshspan-token}
              - secret: {name: meshspan-send-token, items: [{key: token, path: send-token}]}
              - secret: {name: meshspan-read-token, items: [{key: token, path: read-token}]}
  volumeClaimTemplates:
    - metadata: {name: data}
      spec:
        accessModes: [ReadWriteOnce]
        resources: {requests: {storage: 25Gi}} # more than the 20 that spans may take
