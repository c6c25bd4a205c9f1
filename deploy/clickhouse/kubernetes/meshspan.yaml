# Meshspan's backend without a disk. Any pod takes any span and answers any query.
apiVersion: v1
kind: Service
metadata: {name: meshspan}
spec:
  selector: {app.kubernetes.io/name: meshspan}
  ports:
    - {name: page, port: 16686}
    - {name: page-grpc, port: 16685}
    - {name: otlp-grpc, port: 4317}
    - {name: otlp-http, port: 4318}
    - {name: tempo, port: 3200}
    - {name: thrift-http, port: 14268}
    - {name: thrift-udp, port: 6831, protocol: UDP}
    - {name: zipkin, port: 9411}
    - {name: sampling, port: 5778}
    - {name: metrics, port: 8888}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: meshspan}
spec:
  replicas: 2
  selector: {matchLabels: {app.kubernetes.io/name: meshspan}}
  template:
    metadata: {labels: {app.kubernetes.io/name: meshspan}}
    spec:
      enableServiceLinks: false # its MESHSPAN_PORT would look like a setting
      automountServiceAccountToken: false
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector: {matchLabels: {app.kubernetes.io/name: meshspan}}
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: meshspan # exits, and is restarted, until a ClickHouse server answers
          image: meshspan:1
          imagePullPolicy: IfNotPresent
          args:
            - up
            - --store=clickhouse=http://clickhouse-0.clickhouse:8123,http://clickhouse-1.clickhouse:8123
            - --store-user=meshspan
            - --store-password-file=/run/secrets/clickhouse/password
            - --listen=0.0.0.0
            - --token-file=/etc/meshspan/token
            - --send-token-file=/etc/meshspan/send-token
            - --read-token-file=/etc/meshspan/read-token
          ports:
            - {name: health, containerPort: 8888}
          startupProbe:
            httpGet: {path: /health/live, port: health}
            periodSeconds: 2
            failureThreshold: 60
          livenessProbe:
            httpGet: {path: /health/live, port: health}
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe:
            httpGet: {path: /health/ready, port: health}
            timeoutSeconds: 5
          resources:
            requests: {cpu: 500m, memory: 1Gi}
            limits: {memory: 1Gi}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: password, mountPath: /run/secrets/clickhouse, readOnly: true}
            - {name: token, mountPath: /etc/meshspan, readOnly: true}
            - {name: tmp, mountPath: /tmp}
      volumes:
        - {name: password, secret: {secretName: clickhouse, defaultMode: 0440}}
        - {name: tmp, emptyDir: {}}
        - name: token
          projected:
            defaultMode: 0440
            sources:
              - secret: {name: meshspan-token}
              - secret: {name: meshspan-send-token, items: [{key: token, path: send-token}]}
              - secret: {name: meshspan-read-token, items: [{key: token, path: read-token}]}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: meshspan}
spec:
  maxUnavailable: 1
  selector: {matchLabels: {app.kubernetes.io/name: meshspan}}
