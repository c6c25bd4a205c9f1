# Signs people in, and passes their ID token to the backend: docs/operate/team.md. Replace each example.com.
apiVersion: apps/v1
kind: Deployment
metadata: {name: oauth2-proxy}
spec:
  selector:
    matchLabels: {app.kubernetes.io/name: oauth2-proxy}
  template:
    metadata:
      labels: {app.kubernetes.io/name: oauth2-proxy}
    spec:
      enableServiceLinks: false # OAUTH2_PROXY_PORT would look like a setting
      automountServiceAccountToken: false
      securityContext: {runAsNonRoot: true, runAsUser: 10001, seccompProfile: {type: RuntimeDefault}}
      containers:
        - name: oauth2-proxy
          image: example.com/oauth2-proxy/oauth2-proxy:v7.15.1 # its makers' image, or your mirror of it
          args:
            - --http-address=0.0.0.0:4180
            - --upstream=http://meshspan:16686
            - --provider=oidc
            - --oidc-issuer-url=https://login.example.com/realms/staff
            - --client-id=meshspan
            - --scope=openid email profile # Dex and Okta also need "groups"
            - --code-challenge-method=S256
            - --email-domain=*
            - --proxy-prefix=/tracing/oauth2
            - --redirect-url=https://ops.example.com/tracing/oauth2/callback
            - --pass-authorization-header=true
            - --cookie-refresh=2m # shorter than the lifetime of an ID token
          envFrom:
            - secretRef: {name: oauth2-proxy}
          readinessProbe:
            httpGet: {path: /ping, port: 4180}
          resources:
            requests: {cpu: 10m, memory: 32Mi}
            limits: {memory: 128Mi}
          securityContext: {allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
---
apiVersion: v1
kind: Service
metadata: {name: oauth2-proxy}
spec:
  selector: {app.kubernetes.io/name: oauth2-proxy}
  ports:
    - {name: http, port: 4180}
