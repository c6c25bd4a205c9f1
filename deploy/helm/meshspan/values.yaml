# No image is published. Build it from deploy/Dockerfile.
image:
  repository: meshspan
  tag: "1"
  pullPolicy: IfNotPresent
imagePullSecrets: []

# Names of existing Secrets with the key "token". Without any, everybody in the cluster can read and send spans.
tokens:
  fullSecret: ""
  sendSecret: "" # watchers use this token, or else the full one
  readSecret: "" # the ServiceMonitor uses this token, or else the full one

service:
  type: ClusterIP # NodePort and LoadBalancer need a token
  annotations: {}
# Without a token, the backend accepts only the Service's host names and these.
extraHosts: []
clusterDomain: cluster.local

persistence:
  enabled: true # false keeps spans in memory
  size: 25Gi # also of an existing claim; spans may take 80 %, unless extraArgs has --keep-bytes
  storageClass: ""
  existingClaim: ""

# The content of a settings file: docs/diagnosis/rules.md.
diagnosis: {}

# The YAML text of your own families, by name: --set-file families.paxos=families/paxos.yaml
families: {}

serviceMonitor:
  enabled: false # needs the Prometheus Operator
  interval: 30s
  labels: {}

# The backend's pod. Each watcher has these keys too, and inherits none of their values.
resources:
  requests: {cpu: 250m, memory: 1Gi}
  limits: {memory: 1Gi}
javaOptions: ""
extraArgs: []
extraEnv: []
extraVolumes: []
extraVolumeMounts: []
initContainers: []
serviceAccountName: ""
podAnnotations: {}
nodeSelector: {}
tolerations: []

# One Deployment of "meshspan watch kafka" for each entry.
watchers: []
#  - name: orders
#    bootstrapServers: kafka-1:9092,kafka-2:9092
#    configSecret: orders-client # has the key client.properties; mounted at /etc/meshspan/client
#    loginJars: [/login/login.jar] # paths in extraVolumeMounts

# A watcher's own key replaces the one here.
watcherDefaults:
  resources:
    requests: {cpu: 50m, memory: 256Mi}
    limits: {memory: 512Mi}
  javaOptions: -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -Xms32m -Xmn16m -XX:MinHeapFreeRatio=20

# For all pods.
podSecurityContext:
  runAsNonRoot: true
  runAsUser: 10001
  runAsGroup: 10001
  fsGroup: 10001
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile: {type: RuntimeDefault}
