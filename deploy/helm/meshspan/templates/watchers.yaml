{{- $backend := include "meshspan.fullname" . }}
{{- $tokens := include "meshspan.tokens" . | fromYaml }}
{{- $names := list }}
{{- range .Values.watchers }}
  {{- if has .name $names }}
    {{- fail (printf "two watchers are named %q; give each its own name" .name) }}
  {{- end }}
  {{- $names = append $names .name }}
  {{- $args := list "watch" "kafka" (print "--bootstrap-server=" .bootstrapServers) (printf "--endpoint=http://%s:4318" $backend) }}
  {{- $volumes := dict }}

  {{- if include "meshspan.hasTokens" $ }}
    {{- $secret := or $tokens.sendSecret $tokens.fullSecret | required "watchers need a token that can send; set tokens.sendSecret" }}
    {{- $args = append $args "--token-file=/etc/meshspan/token/token" }}
    {{- $_ := set $volumes "/etc/meshspan/token" (include "meshspan.tokenVolume" $secret | fromYaml) }}
  {{- end }}
  {{- with .configSecret }}
    {{- $args = append $args "--command-config=/etc/meshspan/client/client.properties" }}
    {{- $_ := set $volumes "/etc/meshspan/client" (dict "secret" (dict "secretName" . "defaultMode" 0440)) }}
  {{- end }}
  {{- range $key, $value := pick . "includeTopics" "excludeTopics" "includeGroups" "excludeGroups" "skip" "restartTime" }}
    {{- if $value }}
      {{- $args = append $args (printf "--%s=%s" (kebabcase $key) (join "," $value)) }}
    {{- end }}
  {{- end }}
  {{- range .loginJars }}
    {{- $args = append $args (print "--login-jar=" .) }}
  {{- end }}

  {{- $pod := deepCopy $.Values.watcherDefaults }}
  {{- range $key, $value := . }}
    {{- $_ := set $pod $key $value }}
  {{- end }}
  {{- $component := print "watcher-" .name }}
---
{{ include "meshspan.deployment" (dict "root" $ "name" (print $backend "-" $component) "component" $component "pod" $pod "args" $args "volumes" $volumes) }}
{{- end }}
