{{- $name := include "meshspan.fullname" . }}
{{- $args := list "up" "--listen=0.0.0.0" }}
{{- $volumes := dict }}
{{- $tokens := include "meshspan.tokens" . | fromYaml }}

{{- if and $tokens.sendSecret (not (or $tokens.fullSecret $tokens.readSecret .Values.sso)) }}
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

{{- with .Values.basePath }}
  {{- $args = append $args (print "--base-path=" .) }}
{{- end }}
{{- with include "meshspan.externalUrl" . }}
  {{- $args = append $args (print "--external-url=" .) }}
{{- end }}

{{- with .Values.sso }}
  {{- if not (include "meshspan.hasTokens" $) }}
    {{- fail "sso covers only the web UI's port; set insecure to false, so that the other ports need a token" }}
  {{- else if eq (empty .issuer) (empty .proxies) }}
    {{- fail "set either sso.issuer or sso.proxies, so that the backend can verify an identity" }}
  {{- else if not (or .readGroups .fullGroups) }}
    {{- fail "nobody who signs in has a right; set sso.readGroups or sso.fullGroups" }}
  {{- end }}
  {{- range $key, $value := omit . "proxies" "readGroups" "fullGroups" }}
    {{- $args = append $args (printf "--sso-%s=%s" (kebabcase $key) $value) }}
  {{- end }}
  {{- $hosts := append ($.Values.extraHosts | default list) ($.Values.ingress).host | compact }}
  {{- range $flag, $values := dict "sso-proxy" .proxies "sso-read-group" .readGroups "sso-full-group" .fullGroups "host" (and .proxies $hosts) }}
    {{- range $values }}
      {{- $args = append $args (printf "--%s=%s" $flag .) }}
    {{- end }}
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
{{- else if not (regexMatch "--(data|store|in-memory)\\b" (join " " .Values.extraArgs)) }}
  {{- $args = append $args "--in-memory" }}
{{- end }}

{{- if .Values.diagnosis }}
  {{- $args = append $args "--diagnosis-settings=/etc/meshspan/diagnosis/diagnosis.yaml" }}
  {{- $_ := set $volumes "/etc/meshspan/diagnosis" (dict "configMap" (dict "name" $name)) }}
{{- end }}

{{- $pod := deepCopy .Values }}
{{- range (.Values.alerts).alertmanagers }}
  {{- $args = append $args (print "--alertmanager=" .) }}
{{- end }}
{{- with (.Values.alerts).webhookSecret }}
  {{- $args = append $args "--webhook=${WEBHOOK_URL}" }}
  {{- $variable := dict "name" "WEBHOOK_URL" "valueFrom" (dict "secretKeyRef" (dict "name" . "key" "url")) }}
  {{- $_ := set $pod "extraEnv" (append ($pod.extraEnv | default list) $variable) }}
{{- end }}
{{- with .Values.model }}
  {{- range $flag, $value := dict "model-endpoint" .endpoint "model" .name "model-requests-per-hour" .requestsPerHour }}
    {{- if $value }}
      {{- $args = append $args (printf "--%s=%v" $flag $value) }}
    {{- end }}
  {{- end }}
  {{- with .keySecret }}
    {{- $args = append $args "--model-key-file=/etc/meshspan/model/token" }}
    {{- $_ := set $volumes "/etc/meshspan/model" (include "meshspan.tokenVolume" . | fromYaml) }}
  {{- end }}
{{- end }}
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
