# Two tiers of Collectors in front of a distributed backend. Choose the storage:
#   docker compose --profile opensearch up     Jaeger on OpenSearch, its page at http://localhost:16686
#   docker compose --profile cassandra up      the same on Cassandra
#   S3_ENDPOINT=... S3_ACCESS_KEY=... S3_SECRET_KEY=... docker compose --profile tempo up
#                                              Tempo on object storage, seen through Grafana at http://localhost:3000
# On one machine this shows how the parts fit; on many, each service is a deployment of its own with the same files.
name: meshspan-scale-out

x-service: &service
  restart: unless-stopped
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  logging: {driver: json-file, options: {max-size: 10m, max-file: "3"}}

# These start as root to take ownership of their volume, then drop privileges.
x-store: &store
  restart: unless-stopped
  logging: {driver: json-file, options: {max-size: 10m, max-file: "3"}}

x-collector: &collector
  <<: *service
  image: otel/opentelemetry-collector-contrib:0.164.1
  volumes: ["./collector:/etc/collector:ro"]

x-jaeger: &jaeger
  <<: *service
  image: jaegertracing/jaeger:2.20.0
  ports: ["127.0.0.1:16686:16686"] # page and API
  volumes: ["./jaeger:/etc/jaeger:ro"]
  mem_limit: 2g
  networks: {default: {aliases: [jaeger, backend]}}

services:
  gateway:
    <<: *collector
    command: ["--config=/etc/collector/gateway.yaml"]
    ports:
      - "127.0.0.1:4317:4317" # OTLP over gRPC
      - "127.0.0.1:4318:4318" # OTLP over HTTP
    mem_limit: 512m

  sampler:
    <<: *collector
    command:
      - --config=/etc/collector/sampler.yaml
      - --feature-gates=processor.tailsamplingprocessor.usetracestate
    scale: 3
    stop_grace_period: 30s # it decides about all that it holds before it ends
    mem_limit: 1g

  jaeger-opensearch:
    <<: *jaeger
    profiles: [opensearch]
    command: ["--config=/etc/jaeger/common.yaml", "--config=/etc/jaeger/opensearch.yaml"]
    depends_on: {opensearch: {condition: service_healthy}}
  jaeger-cassandra:
    <<: *jaeger
    profiles: [cassandra]
    command: ["--config=/etc/jaeger/common.yaml", "--config=/etc/jaeger/cassandra.yaml"]
    depends_on: {cassandra: {condition: service_healthy}}

  opensearch:
    <<: *store
    profiles: [opensearch]
    image: opensearchproject/opensearch:2.19.6
    environment:
      discovery.type: single-node
      DISABLE_SECURITY_PLUGIN: "true" # nobody but Jaeger reaches it here
      DISABLE_INSTALL_DEMO_CONFIG: "true"
      OPENSEARCH_JAVA_OPTS: -Xms1g -Xmx1g
    volumes: ["opensearch:/usr/share/opensearch/data"]
    mem_limit: 2g
    healthcheck: &healthcheck
      test: ["CMD", "curl", "-fs", "http://127.0.0.1:9200/_cluster/health"]
      interval: 10s
      timeout: 10s
      retries: 12
      start_period: 60s

  cassandra:
    <<: *store
    profiles: [cassandra]
    image: cassandra:5.0.9
    environment: {MAX_HEAP_SIZE: 1g, HEAP_NEWSIZE: 256m}
    volumes: ["cassandra:/var/lib/cassandra"]
    mem_limit: 3g
    healthcheck:
      <<: *healthcheck
      test: ["CMD", "cqlsh", "-e", "DESCRIBE KEYSPACES"]

  tempo:
    <<: *service
    profiles: [tempo]
    image: grafana/tempo:3.0.3
    command: ["-config.file=/etc/tempo/config.yaml", "-config.expand-env=true"]
    ports: ["127.0.0.1:3200:3200"]
    volumes: ["./tempo:/etc/tempo:ro", "tempo:/var/tempo"]
    stop_grace_period: 15s
    mem_limit: 2g
    networks: {default: {aliases: [backend]}}
    environment: # of the bucket that you have
      S3_ENDPOINT: ${S3_ENDPOINT:-}
      S3_BUCKET: ${S3_BUCKET:-tempo}
      S3_ACCESS_KEY: ${S3_ACCESS_KEY:-}
      S3_SECRET_KEY: ${S3_SECRET_KEY:-}
      S3_INSECURE: ${S3_INSECURE:-false}

  # The services of the single-machine setup; they keep its profile "tempo".
  prometheus:
    extends: {file: ../compose.yaml, service: prometheus}
    profiles: [opensearch, cassandra]
  grafana:
    extends: {file: ../compose.yaml, service: grafana}
    profiles: [opensearch, cassandra]

volumes:
  prometheus:
  grafana:
  opensearch:
  cassandra:
  tempo:
