# Two Meshspan processes on two ClickHouse servers, each a shard without replicas:
#   export MESHSPAN_PASSWORD=$(openssl rand -hex 16)
#   docker compose up
# The web UI is at http://localhost:16686 and http://localhost:17686. All ports bind to loopback.
name: meshspan-clickhouse

x-service: &service
  restart: unless-stopped
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  logging: {driver: json-file, options: {max-size: 10m, max-file: "3"}}

x-clickhouse: &clickhouse
  <<: *service
  image: clickhouse/clickhouse-server:26.3.33.24
  user: "101:101"
  ulimits: {nofile: 262144}
  mem_limit: 4g
  environment:
    CLICKHOUSE_SKIP_USER_SETUP: "1" # users.xml defines the users
    MESHSPAN_PASSWORD: ${MESHSPAN_PASSWORD:?set it to a password of letters and digits}
  healthcheck:
    test: ["CMD", "clickhouse-client", "--query=SELECT 1"]
    interval: 10s
    timeout: 10s
    retries: 6
    start_period: 60s
x-server-config: &server-config ./config/server.xml:/etc/clickhouse-server/config.d/meshspan.xml:ro
x-users-config: &users-config ./config/users.xml:/etc/clickhouse-server/users.d/meshspan.xml:ro

x-meshspan: &meshspan
  <<: *service
  image: meshspan:1
  command:
    - up
    - --store=clickhouse=http://clickhouse-0.clickhouse:8123,http://clickhouse-1.clickhouse:8123
    - --store-user=meshspan
    - --store-password-file=/run/secrets/password
    - --listen=0.0.0.0
    - --insecure
    - --host=meshspan
  secrets: [{source: password, uid: "10001", gid: "10001", mode: 0440}]
  tmpfs: [/data] # in place of the image's volume
  networks: {default: {aliases: [meshspan]}}
  mem_limit: 1g
  depends_on:
    clickhouse-0: {condition: service_healthy}
    clickhouse-1: {condition: service_healthy}

services:
  meshspan-0:
    <<: *meshspan
    build: {context: ../.., dockerfile: deploy/Dockerfile, target: backend}
    ports: ["127.0.0.1:16686:16686", "127.0.0.1:4317:4317", "127.0.0.1:4318:4318"]
  meshspan-1:
    <<: *meshspan
    pull_policy: never # meshspan-0 builds the image
    ports: ["127.0.0.1:17686:16686", "127.0.0.1:5317:4317", "127.0.0.1:5318:4318"]

  clickhouse-0:
    <<: *clickhouse
    networks: {default: {aliases: [clickhouse-0.clickhouse]}}
    volumes: [*server-config, *users-config, "clickhouse-0:/var/lib/clickhouse"]
  clickhouse-1:
    <<: *clickhouse
    networks: {default: {aliases: [clickhouse-1.clickhouse]}}
    volumes: [*server-config, *users-config, "clickhouse-1:/var/lib/clickhouse"]

secrets:
  password: {environment: MESHSPAN_PASSWORD}

volumes:
  clickhouse-0:
  clickhouse-1:
