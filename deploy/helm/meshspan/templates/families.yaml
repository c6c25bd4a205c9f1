{{- if .Values.families -}}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "meshspan.fullname" . }}-families
  labels: {{- include "meshspan.labels" . | nindent 4 }}
binaryData: # keeps each file's encoding
  {{- range $family, $text := .Values.families }}
  {{ $family }}.yaml: {{ b64enc $text | quote }}
  {{- end }}
{{- end }}
