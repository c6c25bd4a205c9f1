{{- define "meshspan.fullname" -}}
{{ .Release.Name }}{{ if not (contains "meshspan" .Release.Name) }}-meshspan{{ end }}
{{- end }}

{{- define "meshspan.labels" -}}
app.kubernetes.io/name: meshspan
app.kubernetes.io/instance: {{ quote .Release.Name }}
{{- end }}

{{/* Where people open the web UI; empty without an Ingress or externalUrl. */}}
{{- define "meshspan.externalUrl" -}}
{{- if .Values.externalUrl }}{{ .Values.externalUrl }}
{{- else if (.Values.ingress).enabled }}http{{ if .Values.ingress.tlsSecret }}s{{ end }}://{{ .Values.ingress.host }}{{ .Values.basePath }}
{{- end }}
{{- end }}

{{/* Empty if the user names a Secret with a token, or asks for no tokens. */}}
{{- define "meshspan.generatesTokens" -}}
{{ if not (or .Values.insecure (compact (values .Values.tokens))) }}true{{ end }}
{{- end }}

{{/* The values "tokens" as YAML, with the names of the generated Secrets. */}}
{{- define "meshspan.tokens" -}}
{{- $name := include "meshspan.fullname" . }}
{{- $generated := dict "fullSecret" (print $name "-token") "sendSecret" (print $name "-send-token") "readSecret" (print $name "-read-token") }}
{{- empty (include "meshspan.generatesTokens" .) | ternary .Values.tokens $generated | toYaml }}
{{- end }}

{{/* Empty if the backend has no token. */}}
{{- define "meshspan.hasTokens" -}}
{{ if include "meshspan.tokens" . | fromYaml | values | compact }}true{{ end }}
{{- end }}

{{/*
A Deployment with one pod. It ends within the container, so the caller appends that one's other fields.
Takes root, name, component, pod (its values), args, and volumes (their sources by mount path).
*/}}
{{- define "meshspan.deployment" -}}
{{- $image := .root.Values.image }}
{{- $labels := set (include "meshspan.labels" .root | fromYaml) "app.kubernetes.io/component" .component }}
{{- $volumes := .pod.extraVolumes | default list }}
{{- $mounts := .pod.extraVolumeMounts | default list }}
{{- range $path, $source := set .volumes "/tmp" (dict "emptyDir" dict) }}
  {{- $volumes = append $volumes (set $source "name" (base $path)) }}
  {{- $mounts = append $mounts (dict "name" (base $path) "mountPath" $path) }}
{{- end }}
{{- $env := .pod.extraEnv | default list }}
{{- with .pod.javaOptions }}
  {{- $env = append $env (dict "name" "JDK_JAVA_OPTIONS" "value" .) }}
{{- end -}}
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ .name }}
  labels: {{- toYaml $labels | nindent 4 }}
spec:
  replicas: 1
  strategy: {type: Recreate} # the backend's store has one writer
  selector:
    matchLabels: {{- toYaml $labels | nindent 6 }}
  template:
    metadata:
      labels: {{- merge dict $labels (.pod.podLabels | default dict) | toYaml | nindent 8 }}
      annotations: {{ .pod.podAnnotations | default dict | toJson }}
    spec:
      enableServiceLinks: false # MESHSPAN_PORT would look like a setting
      automountServiceAccountToken: false
      securityContext: {{- toYaml .root.Values.podSecurityContext | nindent 8 }}
      imagePullSecrets: {{ toJson .root.Values.imagePullSecrets }}
      {{- range $key, $value := pick .pod "serviceAccountName" "nodeSelector" "tolerations" "affinity" "priorityClassName" "initContainers" }}
      {{- if $value }}
      {{ $key }}: {{- toYaml $value | nindent 8 }}
      {{- end }}
      {{- end }}
      volumes: {{- toYaml $volumes | nindent 8 }}
      containers:
        - name: meshspan
          image: "{{ $image.repository }}:{{ toJson $image.tag | trimAll `"` }}{{ with $image.digest }}@{{ . }}{{ end }}"
          imagePullPolicy: {{ $image.pullPolicy }}
          args: {{- concat .args (.pod.extraArgs | default list) | toYaml | nindent 12 }}
          env: {{- toYaml $env | nindent 12 }}
          resources: {{- toYaml .pod.resources | nindent 12 }}
          volumeMounts: {{- toYaml $mounts | nindent 12 }}
          terminationMessagePolicy: FallbackToLogsOnError
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
{{- end }}

{{/* The volume of a token's Secret. The backend refuses a file that all users can read. */}}
{{- define "meshspan.tokenVolume" -}}
secret: {secretName: {{ quote . }}, defaultMode: 0440, items: [{key: token, path: token}]}
{{- end }}
