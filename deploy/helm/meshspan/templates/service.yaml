{{- if and (ne .Values.service.type "ClusterIP") (not (include "meshspan.hasTokens" .)) }}
  {{- fail "this service.type lets anyone outside the cluster read and send spans; set insecure to false, or use ClusterIP" }}
{{- end -}}
apiVersion: v1
kind: Service
metadata:
  name: {{ include "meshspan.fullname" . }}
  labels: {{- include "meshspan.labels" . | nindent 4 }}
  annotations: {{ toJson .Values.service.annotations }}
spec:
  type: {{ .Values.service.type }}
  selector: {{- include "meshspan.labels" . | nindent 4 }}
    app.kubernetes.io/component: backend
  ports:
    - {name: page, port: 16686}
    - {name: page-grpc, port: 16685}
    - {name: otlp-grpc, port: 4317}
    - {name: otlp-http, port: 4318}
    - {name: tempo, port: 3200}
    - {name: thrift-http, port: 14268}
    {{- if not (include "meshspan.hasTokens" .) }}
    - {name: thrift-udp, port: 6831, protocol: UDP}
    {{- end }}
    - {name: zipkin, port: 9411}
    - {name: sampling, port: 5778}
    - {name: metrics, port: 8888}
