# A release's chart names that release's image. In a clone, build one from deploy/Dockerfile.
image:
  repository: meshspan
  tag: "1"
  digest: "" # sha256:…; pins the tag
  pullPolicy: IfNotPresent
imagePullSecrets: []

# Names of existing Secrets with the key "token". Without any, the chart generates all three, once.
# Argo CD and "helm template" would generate new ones each time, so name your own there.
tokens:
  fullSecret: ""
  sendSecret: "" # watchers use this token, or else the full one
  readSecret: "" # the ServiceMonitor uses this token, or else the full one
insecure: false # true generates no tokens: everybody in the cluster can read and send spans

service:
  type: ClusterIP # NodePort and LoadBalancer need a token
  annotations: {}
# Without a token, the backend accepts only the Service's host names and these.
extraHosts: []
clusterDomain: cluster.local

# The web UI's path prefix, such as /tracing.
basePath: ""
# For the links in alerts. By default it is the address of the Ingress.
externalUrl: ""

ingress:
  enabled: false # needs a token
  host: ""
  className: ""
  annotations: {}
  tlsSecret: "" # a Secret of the type kubernetes.io/tls
  proxyService: {} # {name: oauth2-proxy, port: 4180} sends browsers to a sign-on proxy first
  otlp: false # also routes /v1/traces and /v1/logs, for senders outside the cluster

# Single sign-on, as in docs/operate/sign-on.md. It needs tokens.
sso: {}
#  issuer, audience, keys, jwtHeader, groupsClaim   verify a JWT
#  proxies, userHeader, groupsHeader                or trust the headers from these addresses
#  readGroups, fullGroups, logoutUrl

alerts:
  alertmanagers: [] # URLs
  webhookSecret: "" # the name of a Secret with the key "url"

model: {} # a language model that suggests root causes; see docs/diagnosis/changes.md
#  endpoint, name, requestsPerHour
#  keySecret   the name of a Secret with the API key as "token"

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
podLabels: {}
priorityClassName: ""
affinity: {}
nodeSelector: {}
tolerations: []

# One Deployment of "meshspan watch kafka" for each entry.
watchers: []
#  - name: orders
#    bootstrapServers: kafka-1:9092,kafka-2:9092
#    configSecret: orders-client # has the key client.properties; mounted at /etc/meshspan/client
#    loginJars: [/login/login.jar] # paths in extraVolumeMounts
#    includeTopics: [orders.*] # also excludeTopics, includeGroups and excludeGroups
#    skip: [disks]
#    restartTime: 20m

# A watcher's own key replaces the one here.
watcherDefaults:
  resources:
    requests: {cpu: 50m, memory: 256Mi}
    limits: {memory: 512Mi}
  javaOptions: -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -Xms32m -Xmn16m -XX:MinHeapFreeRatio=20

# For all pods. On OpenShift, set runAsUser, runAsGroup and fsGroup to null.
podSecurityContext:
  runAsNonRoot: true
  runAsUser: 10001
  runAsGroup: 10001
  fsGroup: 10001
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile: {type: RuntimeDefault}
