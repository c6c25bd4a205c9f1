# A backend for a team: docs/operate/team.md. Replace each example.com, and the names of groups.
image:
  repository: example.com/tools/meshspan
  tag: "1"
tokens: {sendSecret: meshspan-send-token, fullSecret: meshspan-token}

basePath: /tracing
ingress:
  enabled: true
  host: ops.example.com
  tlsSecret: meshspan-tls
  proxyService: {name: oauth2-proxy, port: 4180}

sso:
  issuer: https://login.example.com/realms/staff
  audience: meshspan
  keys: https://login.example.com/realms/staff/protocol/openid-connect/certs
  readGroups: [dev]
  fullGroups: [sre]
  logoutUrl: /tracing/oauth2/sign_out?rd=/tracing/

alerts:
  webhookSecret: meshspan-webhook

watchers:
  - name: orders
    bootstrapServers: kafka.example.com:9093
    configSecret: orders-client
    excludeGroups: [console-consumer-*]
    restartTime: 15m
