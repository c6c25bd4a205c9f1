# syntax=docker/dockerfile:1
# Builds two images from the sources: the backend (default) and the reference mesh (--target mesh).
#   docker build -f deploy/Dockerfile -t meshspan:1 .
# Behind a mirror, add --build-arg MVNW_REPOURL=URL for Maven itself, and --secret id=maven-settings,src=settings.xml for the libraries.

FROM eclipse-temurin:17.0.17_10-jdk-jammy AS build
ARG MVNW_REPOURL
WORKDIR /src
COPY . .
RUN --mount=type=cache,target=/root/.m2 --mount=type=secret,id=maven-settings \
    ./mvnw $(test -f /run/secrets/maven-settings && echo --settings /run/secrets/maven-settings) \
    --batch-mode --no-transfer-progress -pl agent,cli,demo/mesh -am package -DskipTests

FROM eclipse-temurin:17.0.17_10-jre-jammy AS runtime
# The folders belong to the user, and so do volumes that are mounted there first.
RUN groupadd --gid 10001 meshspan \
 && useradd --uid 10001 --gid 10001 --no-create-home --home-dir /data --shell /usr/sbin/nologin meshspan \
 && install -d -o meshspan -g meshspan -m 0700 /data /mesh
WORKDIR /opt/meshspan
USER 10001:10001

FROM runtime AS mesh
COPY --from=build /src/demo/mesh/target/meshspan-mesh.jar ./
ENTRYPOINT ["java", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Xmx256m", "-jar", "meshspan-mesh.jar"]
CMD ["--help"]

FROM runtime AS backend
COPY --from=build /src/cli/target/meshspan.jar ./
# For other images to copy: docs/servers/containers.md.
COPY --from=build /src/agent/target/meshspan-agent.jar ./
# Page and Jaeger's API (over gRPC too), OTLP over gRPC and HTTP, Tempo's API, Jaeger's Thrift and sampling, Zipkin, metrics and health.
EXPOSE 16686 16685 4317 4318 3200 14268 6831/udp 5778 9411 8888
VOLUME /data
# Arguments without --data also store on the volume.
ENV XDG_DATA_HOME=/data
# The JVM exits when it runs out of memory, so that it is restarted instead of looking alive. Acknowledged spans survive.
ENTRYPOINT ["java", "-XX:MaxRAMPercentage=70", "-XX:+ExitOnOutOfMemoryError", "-jar", "meshspan.jar"]
# Mount a token here, or pass arguments with --insecure: docs/operate/backend.md.
CMD ["up", "--data", "/data", "--listen", "0.0.0.0", "--token-file", "/run/secrets/meshspan-token"]
# With --tls-cert the port speaks only TLS. The certificate is not checked: it need not name 127.0.0.1, and no secret is sent.
HEALTHCHECK --interval=10s --timeout=5s --start-period=30s --retries=3 \
  CMD for scheme in http https; do curl -fsk --noproxy '*' --max-time 2 -o /dev/null $scheme://127.0.0.1:8888/health/ready && exit 0; done; exit 1
