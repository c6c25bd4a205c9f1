{{- if .Values.diagnosis -}}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "meshspan.fullname" . }}
  labels: {{- include "meshspan.labels" . | nindent 4 }}
data:
  diagnosis.yaml: | {{- toYaml .Values.diagnosis | nindent 4 }}
{{- end }}
