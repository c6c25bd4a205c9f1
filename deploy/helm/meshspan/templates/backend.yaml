{{- $name := include "meshspan.fullname" . }}
{{- $args := list "up" "--listen=0.0.0.0" }}
{{- $volumes := dict }}
{{- $tokens := .Values.tokens }}

{{- if and $tokens.sendSecret (not (or $tokens.fullSecret $tokens.readSecret)) }}
  {{- fail "with only tokens.sendSecret, nobody can read; set tokens.fullSecret or tokens.readSecret too" }}
{{- end }}
{{- range $kind, $secret := dict "token" $tokens.fullSecret "send-token" $tokens.sendSecret "read-token" $tokens.readSecret }}
  {{- if $secret }}
    {{- $args = append $args (printf "--%s-file=/etc/meshspan/%s/token" $kind $kind) }}
    {{- $_ := set $volumes (print "/etc/meshspan/" $kind) (include "meshspan.tokenVolume" $secret | fromYaml) }}
  {{- end }}
{{- end }}

{{- if not (include "meshspan.hasTokens" .) }}
  {{- $args = append $args "--insecure" }}
  {{- $host := print $name "." .Release.Namespace }}
  {{- range concat (list $name $host (print $host ".svc") (print $host ".svc." .Values.clusterDomain)) (.Values.extraHosts | default list) }}
    {{- $args = append $args (print "--host=" .) }}
  {{- end }}
{{- end }}

{{- if .Values.persistence.enabled }}
  {{- $args = append $args "--data=/data" }}
  {{- $_ := set $volumes "/data" (dict "persistentVolumeClaim" (dict "claimName" (.Values.persistence.existingClaim | default $name))) }}
  {{- if not (contains "--keep-bytes" (join " " .Values.extraArgs)) }}
    {{- $size := .Values.persistence.size }}
    {{- $mebibytes := mul (regexFind "[0-9]+" $size) (hasSuffix "Ti" $size | ternary 1048576 1024) }}
    {{- $args = append $args (printf "--keep-bytes=%dm" (div (mul $mebibytes 80) 100)) }}
  {{- end }}
{{- end }}

{{- if .Values.diagnosis }}
  {{- $args = append $args "--diagnosis-settings=/etc/meshspan/diagnosis/diagnosis.yaml" }}
  {{- $_ := set $volumes "/etc/meshspan/diagnosis" (dict "configMap" (dict "name" $name)) }}
{{- end }}

{{- $pod := deepCopy .Values }}
{{- with .Values.families }}
  {{- $args = append $args "--families=/etc/meshspan/families" }}
  {{- $_ := set $volumes "/etc/meshspan/families" (dict "configMap" (dict "name" (print $name "-families"))) }}
  {{- /* The backend reads families only at its start, so a change must replace the pod. */}}
  {{- $_ := set $pod "podAnnotations" (merge (dict "checksum/families" (toJson . | sha256sum)) ($pod.podAnnotations | default dict)) }}
{{- end }}

{{- include "meshspan.deployment" (dict "root" . "name" $name "component" "backend" "pod" $pod "args" $args "volumes" $volumes) }}
          ports:
            - {name: health, containerPort: 8888}
          startupProbe: # after a kill, the backend first reads its write-ahead log
            httpGet: {path: /health/live, port: health}
            periodSeconds: 2
            failureThreshold: 150
          livenessProbe:
            httpGet: {path: /health/live, port: health}
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe:
            httpGet: {path: /health/ready, port: health}
            timeoutSeconds: 5
