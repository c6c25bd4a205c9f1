# Tracing backends, one profile each:
#   docker compose --profile jaeger up     Jaeger at http://localhost:16686
#   docker compose --profile tempo up      Tempo, seen through Grafana at http://localhost:3000
#   docker compose --profile meshspan up   Meshspan's own backend at http://localhost:17686
#   docker compose --profile all up        all of them, and the reference mesh that sends its spans to each
# All ports bind to loopback.
name: meshspan

x-service: &service
  restart: unless-stopped
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  logging: {driver: json-file, options: {max-size: 10m, max-file: "3"}}

x-mesh: &mesh
  <<: *service
  profiles: [all]
  image: meshspan-mesh:1 # the service "identity" builds it, once for all
  stdin_open: true # a process of the mesh ends when its standard input does
  volumes: ["mesh:/mesh"]
  mem_limit: 512m

x-node: &node
  <<: *mesh
  # Prometheus scrapes each node at port 9464.
  environment: {OTEL_METRICS_EXPORTER: prometheus, OTEL_EXPORTER_PROMETHEUS_HOST: 0.0.0.0}
  depends_on:
    identity: {condition: service_healthy}

services:
  jaeger:
    <<: *service
    profiles: [jaeger, all]
    image: jaegertracing/jaeger:2.20.0
    command: ["--config", "/etc/jaeger/config.yaml"]
    ports:
      - "127.0.0.1:16686:16686" # page and API
      - "127.0.0.1:16685:16685" # API over gRPC
      - "127.0.0.1:4317:4317" # OTLP over gRPC
      - "127.0.0.1:4318:4318" # OTLP over HTTP
      - "127.0.0.1:14268:14268" # Thrift over HTTP
      - "127.0.0.1:6831:6831/udp" # Thrift over UDP
      - "127.0.0.1:9411:9411" # Zipkin
      - "127.0.0.1:5778:5778" # how much tracers are to sample
      - "127.0.0.1:5779:5779" # the same over gRPC
    volumes:
      - ./jaeger:/etc/jaeger:ro
      - jaeger:/tmp # the one folder of the image that its user may write to
    mem_limit: 2g
    healthcheck:
      test: ["CMD", "wget", "-q", "-O", "/dev/null", "http://127.0.0.1:13133/status"]
      interval: 10s
      timeout: 5s
      retries: 3
      start_period: 30s

  tempo:
    <<: *service
    profiles: [tempo, all]
    image: grafana/tempo:3.0.3
    command: ["-config.file=/etc/tempo/config.yaml"]
    ports:
      - "127.0.0.1:3200:3200" # API
      - "127.0.0.1:4327:4327" # OTLP over gRPC
      - "127.0.0.1:4328:4328" # OTLP over HTTP
      - "127.0.0.1:14278:14278" # Thrift over HTTP
      - "127.0.0.1:6841:6841/udp" # Thrift over UDP
    volumes:
      - ./tempo:/etc/tempo:ro
      - tempo:/var/tempo
    mem_limit: 2g
    stop_grace_period: 15s
    healthcheck:
      test: ["CMD", "/tempo", "-health"]
      interval: 10s
      timeout: 10s
      retries: 3
      start_period: 60s

  prometheus:
    <<: *service
    profiles: [jaeger, tempo, all]
    image: prom/prometheus:v3.12.0
    command:
      - --config.file=/etc/prometheus/prometheus.yml
      - --storage.tsdb.path=/prometheus
      - --storage.tsdb.retention.time=15d
      - --web.enable-remote-write-receiver
      - --enable-feature=exemplar-storage
    ports: ["127.0.0.1:9090:9090"]
    volumes:
      - ./prometheus:/etc/prometheus:ro
      - prometheus:/prometheus
    mem_limit: 1g
    healthcheck:
      test: ["CMD", "promtool", "check", "healthy", "--url=http://127.0.0.1:9090"]
      interval: 10s
      timeout: 5s
      retries: 3
      start_period: 30s

  grafana:
    <<: *service
    profiles: [jaeger, tempo, all]
    image: grafana/grafana:13.0.1
    environment:
      GF_PATHS_PROVISIONING: /etc/meshspan/provisioning
      # No login: the port binds to loopback.
      GF_AUTH_ANONYMOUS_ENABLED: "true"
      GF_AUTH_ANONYMOUS_ORG_ROLE: Admin
      GF_ANALYTICS_REPORTING_ENABLED: "false"
    ports: ["127.0.0.1:3000:3000"]
    volumes:
      - ./grafana:/etc/meshspan:ro
      - grafana:/var/lib/grafana
    mem_limit: 1g
    healthcheck:
      test: ["CMD", "wget", "-q", "-O", "/dev/null", "http://127.0.0.1:3000/api/health"]
      interval: 10s
      timeout: 5s
      retries: 3
      start_period: 60s

  meshspan:
    <<: *service
    profiles: [meshspan, all]
    image: meshspan:1
    build: {context: .., dockerfile: deploy/Dockerfile, target: backend}
    # Other containers use the name "meshspan". Without --host, only localhost and IP addresses are accepted.
    command: ["up", "--data", "/data", "--listen", "0.0.0.0", "--insecure", "--host", "meshspan"]
    ports: # a thousand above Jaeger's and Tempo's, as with --port-offset 1000
      - "127.0.0.1:17686:16686" # page and Jaeger's API
      - "127.0.0.1:4200:3200" # Tempo's API
      - "127.0.0.1:5317:4317" # OTLP over gRPC
      - "127.0.0.1:5318:4318" # OTLP over HTTP
    volumes: ["meshspan:/data"]
    mem_limit: 1g

  collector:
    <<: *service
    profiles: [all]
    image: jaegertracing/jaeger:2.20.0 # which is a Collector too
    command: ["--config", "/etc/collector/config.yaml"]
    volumes: ["./collector:/etc/collector:ro"]
    mem_limit: 512m
    healthcheck:
      test: ["CMD", "wget", "-q", "-O", "/dev/null", "http://127.0.0.1:13133/status"]
      interval: 10s
      timeout: 5s
      retries: 3
      start_period: 30s

  identity:
    <<: *mesh
    build: {context: .., dockerfile: deploy/Dockerfile, target: mesh}
    command: ["identity", "--nodes", "5", "--data", "/mesh/identity"]
    healthcheck:
      test: ["CMD", "test", "-S", "/mesh/identity/node-5.sock"]
      interval: 5s
      timeout: 5s
      retries: 12

  node-1:
    <<: *node
    networks: {default: {aliases: [node-1.mesh]}}
    command: [--id, node-1, --nodes, "5", --domain, mesh, --data, /mesh/node-1, --identity, "unix:/mesh/identity/node-1.sock", --otlp, "http://collector:4318"]
  node-2:
    <<: *node
    networks: {default: {aliases: [node-2.mesh]}}
    command: [--id, node-2, --nodes, "5", --domain, mesh, --data, /mesh/node-2, --identity, "unix:/mesh/identity/node-2.sock", --otlp, "http://collector:4318"]
  node-3:
    <<: *node
    networks: {default: {aliases: [node-3.mesh]}}
    command: [--id, node-3, --nodes, "5", --domain, mesh, --data, /mesh/node-3, --identity, "unix:/mesh/identity/node-3.sock", --otlp, "http://collector:4318"]
  node-4:
    <<: *node
    networks: {default: {aliases: [node-4.mesh]}}
    command: [--id, node-4, --nodes, "5", --domain, mesh, --data, /mesh/node-4, --identity, "unix:/mesh/identity/node-4.sock", --otlp, "http://collector:4318"]
  node-5:
    <<: *node
    networks: {default: {aliases: [node-5.mesh]}}
    command: [--id, node-5, --nodes, "5", --domain, mesh, --data, /mesh/node-5, --identity, "unix:/mesh/identity/node-5.sock", --otlp, "http://collector:4318"]

volumes:
  jaeger:
  tempo:
  prometheus:
  grafana:
  meshspan:
  mesh:
