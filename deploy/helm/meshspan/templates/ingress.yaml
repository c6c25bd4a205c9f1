{{- if (.Values.ingress).enabled }}
{{- $ingress := .Values.ingress }}
{{- $name := include "meshspan.fullname" . }}
{{- if not (include "meshspan.hasTokens" .) }}
  {{- fail "an Ingress lets anyone outside the cluster read spans; set insecure to false" }}
{{- end }}
{{- $page := $ingress.proxyService | default (dict "name" $name "port" 16686) -}}
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: {{ $name }}
  labels: {{- include "meshspan.labels" . | nindent 4 }}
  annotations: {{ toJson $ingress.annotations }}
spec:
  {{- with $ingress.className }}
  ingressClassName: {{ quote . }}
  {{- end }}
  {{- with $ingress.tlsSecret }}
  tls:
    - {hosts: [{{ quote $ingress.host }}], secretName: {{ quote . }}}
  {{- end }}
  rules:
    - host: {{ $ingress.host | required "set ingress.host to the name at which people open the web UI" | quote }}
      http:
        paths:
          - path: {{ .Values.basePath | default "/" }}
            pathType: Prefix
            backend: {service: {name: {{ $page.name }}, port: {number: {{ $page.port }}}}}
          {{- if $ingress.otlp }}
          {{- range list "traces" "logs" }}
          - path: /v1/{{ . }}
            pathType: Exact
            backend: {service: {name: {{ $name }}, port: {number: 4318}}}
          {{- end }}
          {{- end }}
{{- end }}
