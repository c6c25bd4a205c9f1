{{- if .Values.serviceMonitor.enabled -}}
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: {{ include "meshspan.fullname" . }}
  labels: {{- mergeOverwrite (include "meshspan.labels" . | fromYaml) .Values.serviceMonitor.labels | toYaml | nindent 4 }}
spec:
  selector:
    matchLabels: {{- include "meshspan.labels" . | nindent 6 }}
  endpoints:
    - port: metrics
      path: /metrics
      interval: {{ .Values.serviceMonitor.interval }}
      honorLabels: true # the label "service" names the traced service
      {{- if include "meshspan.hasTokens" . }}
      {{- $tokens := include "meshspan.tokens" . | fromYaml }}
      {{- $secret := or $tokens.readSecret $tokens.fullSecret | required "Prometheus needs a token that can read; set tokens.readSecret" }}
      authorization:
        credentials: {name: {{ quote $secret }}, key: token}
      {{- end }}
{{- end }}
