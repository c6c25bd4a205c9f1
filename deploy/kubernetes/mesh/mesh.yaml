# Five nodes of the reference mesh: node-1.mesh to node-5.mesh. Each pod has its own identity service. They share the
# root certificate in the secret "mesh-root"; see demo/mesh/README.md.
apiVersion: v1
kind: Service
metadata: {name: mesh}
spec:
  clusterIP: None
  publishNotReadyAddresses: true # nodes look for each other before they are ready
  ports:
    - {name: metrics, port: 9464}
---
# Gossip is neither encrypted nor signed, so only nodes may connect.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: mesh}
spec:
  podSelector: {matchLabels: {app.kubernetes.io/name: mesh}}
  policyTypes: [Ingress]
  ingress:
    - from: [{podSelector: {matchLabels: {app.kubernetes.io/name: mesh}}}]
    - ports: [{port: 9464}]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: node}
spec:
  serviceName: mesh
  replicas: 5
  ordinals: {start: 1} # a pod's name is its node's
  podManagementPolicy: Parallel
  minReadySeconds: 20 # the time to join, before an update takes the next one away
  template:
    spec:
      enableServiceLinks: false
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: {type: RuntimeDefault}
      initContainers:
        - name: identity
          restartPolicy: Always # it runs beside the node
          image: meshspan-mesh:1
          imagePullPolicy: IfNotPresent
          args: [identity, --nodes, "5", --data, /run/mesh/identity, --root, /etc/mesh-root]
          stdin: true # a process of the mesh ends when its standard input does
          startupProbe:
            exec: {command: [test, -S, /run/mesh/identity/node-5.sock]}
            periodSeconds: 1
            failureThreshold: 60
          resources:
            requests: {cpu: 10m, memory: 256Mi}
            limits: {memory: 256Mi}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: root, mountPath: /etc/mesh-root}
            - {name: run, mountPath: /run/mesh}
            - {name: identity-tmp, mountPath: /tmp}
      containers:
        - name: node
          image: meshspan-mesh:1
          imagePullPolicy: IfNotPresent
          args: [--id, $(POD_NAME), --nodes, "5", --domain, mesh, --data, /data/node, --identity, "unix:/run/mesh/identity/$(POD_NAME).sock"]
          stdin: true
          env:
            # The endpoint and the pod's resource attributes. Use the same in your applications.
            - {name: POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
            - {name: POD_NAMESPACE, valueFrom: {fieldRef: {fieldPath: metadata.namespace}}}
            - {name: HOST_NAME, valueFrom: {fieldRef: {fieldPath: spec.nodeName}}}
            - name: OTEL_RESOURCE_ATTRIBUTES
              value: "service.instance.id=$(POD_NAMESPACE).$(POD_NAME).node,k8s.namespace.name=$(POD_NAMESPACE),\
                k8s.pod.name=$(POD_NAME),k8s.container.name=node,k8s.node.name=$(HOST_NAME)"
            - {name: OTEL_EXPORTER_OTLP_ENDPOINT, value: "http://meshspan:4318"}
            - {name: MESHSPAN_TOKEN_FILE, value: /mnt/meshspan/token}
            # Metrics for Prometheus.
            - {name: OTEL_METRICS_EXPORTER, value: prometheus}
            - {name: OTEL_EXPORTER_PROMETHEUS_HOST, value: 0.0.0.0}
          ports: [{name: metrics, containerPort: 9464}]
          readinessProbe:
            httpGet: {path: /metrics, port: metrics}
            timeoutSeconds: 5
          resources:
            requests: {cpu: 250m, memory: 512Mi}
            limits: {memory: 512Mi}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: data, mountPath: /data}
            - {name: run, mountPath: /run/mesh, readOnly: true}
            - {name: meshspan-token, mountPath: /mnt/meshspan, readOnly: true}
            - {name: tmp, mountPath: /tmp}
      volumes:
        - {name: root, secret: {secretName: mesh-root, defaultMode: 0440}}
        - {name: meshspan-token, secret: {secretName: meshspan-send-token, optional: true}}
        - {name: run, emptyDir: {}}
        - {name: tmp, emptyDir: {}} # not one for both: each JVM is process 1 to itself, and says so there
        - {name: identity-tmp, emptyDir: {}}
  volumeClaimTemplates:
    - metadata: {name: data}
      spec:
        accessModes: [ReadWriteOnce]
        resources: {requests: {storage: 1Gi}}
