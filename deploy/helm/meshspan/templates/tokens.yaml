{{- /* Hooks are no part of the release, so no upgrade, rollback or uninstall changes a token. */}}
{{- if include "meshspan.generatesTokens" . }}
{{- range include "meshspan.tokens" . | fromYaml }}
{{- if not (lookup "v1" "Secret" $.Release.Namespace .) }}
---
apiVersion: v1
kind: Secret
metadata:
  name: {{ . }}
  labels: {{- include "meshspan.labels" $ | nindent 4 }}
  annotations: {helm.sh/hook: "pre-install,pre-upgrade"}
data:
  token: {{ randAlphaNum 43 | b64enc }}
{{- end }}
{{- end }}
{{- end }}
