package io.meshspan.sdk.settings;

import java.time.Duration;
import java.util.List;

/**
 * Settings that OpenTelemetry's SDK reads itself. A test records what it reads, so that none is
 * missing here.
 */
final class OpenTelemetrySettings {
  private static final SettingFormat<Integer> LIMIT = SettingFormat.integer(0, Integer.MAX_VALUE);
  private static final SettingFormat<Integer> COUNT = SettingFormat.integer(1, Integer.MAX_VALUE);
  private static final SettingFormat<Integer> CAPACITY =
      SettingFormat.integer(1, Settings.MAX_QUEUE_SIZE);
  private static final SettingFormat<String> BOOLEAN = SettingFormat.oneOf("true", "false");
  private static final SettingFormat<String> CERTIFICATES =
      SettingFormat.tlsFile("a readable file with X.509 certificates", TlsFiles::hasCertificates);
  private static final String PROMETHEUS = "prometheus";

  static final Setting<String> ENTITIES =
      text("otel.entities", "entities such as service{service.name=shop}")
          .describedAs("resource attributes, grouped by what they describe");
  static final Setting<List<String>> METRICS_EXPORTER =
      Setting.of(
              "otel.metrics.exporter",
              SettingFormat.names("none, otlp, prometheus or the name of another exporter"))
          .describedAs("metrics exporter")
          .withDefault(List.of("none"));
  static final Setting<List<String>> LOGS_EXPORTER =
      Setting.of(
              "otel.logs.exporter",
              SettingFormat.names("none, otlp or the name of another exporter"))
          .describedAs("log exporter")
          .withDefault(List.of("none"));
  // As specified; OpenTelemetry's Java SDK binds to all interfaces.
  static final Setting<String> PROMETHEUS_HOST =
      text("otel.exporter.prometheus.host", "an address or a host name")
          .describedAs("address that Prometheus scrapes; 0.0.0.0 binds to all interfaces")
          .withDefault("localhost")
          .onlyWith(METRICS_EXPORTER, PROMETHEUS);
  static final Setting<String> NO_RETRY =
      Setting.of("otel.java.exporter.otlp.retry.disabled", BOOLEAN)
          .describedAs(
              "turns off retries in OpenTelemetry's exporter; Meshspan's queue retries instead")
          .withDefault("true");

  static final Setting<String> HEADERS =
      Setting.of(
              "otel.exporter.otlp.headers",
              SettingFormat.headers("headers such as Authorization=Bearer%20TOKEN"))
          .describedAs("headers of each OTLP request, such as a token");
  static final Setting<String> CERTIFICATE =
      Setting.of("otel.exporter.otlp.certificate", CERTIFICATES)
          .describedAs("trusted certificates for the backend, in PEM format")
          .describeDefault("the JVM's trust store");
  static final Setting<String> CLIENT_KEY =
      Setting.of(
              "otel.exporter.otlp.client.key",
              SettingFormat.tlsFile(
                  "a readable file with an unencrypted RSA or EC key (PKCS #8)",
                  TlsFiles::hasPrivateKey))
          .describedAs("private key for mutual TLS, in PEM format");
  static final Setting<String> CLIENT_CERTIFICATE =
      Setting.of("otel.exporter.otlp.client.certificate", CERTIFICATES)
          .describedAs("client certificate for mutual TLS, in PEM format");
  static final Setting<Duration> TIMEOUT =
      Setting.of("otel.exporter.otlp.timeout", SettingFormat.durationOrZero("no limit"))
          .describedAs("timeout of an OTLP request")
          .withDefault(Duration.ofSeconds(10));
  static final Setting<String> COMPRESSION =
      Setting.of("otel.exporter.otlp.compression", SettingFormat.name("gzip or none"))
          .describedAs("compression of OTLP requests")
          .withDefault("none");
  static final Setting<List<String>> PROPAGATORS =
      Setting.of(
              "otel.propagators",
              SettingFormat.names(
                  "tracecontext, baggage or the names of other propagators, or none"))
          .describedAs("formats of the headers that carry the trace context")
          .withDefault(List.of("tracecontext", "baggage"));

  static final List<Setting<?>> RECORDING =
      List.of(
          Settings.ENGINE,
          Setting.of("otel.span.attribute.count.limit", LIMIT)
              .describedAs("maximum number of attributes per span")
              .withDefault(128),
          Setting.of("otel.span.attribute.value.length.limit", LIMIT)
              .describedAs("maximum length of a span's attribute values, in characters")
              .describeDefault("no limit"),
          Setting.of("otel.span.event.count.limit", LIMIT)
              .describedAs("maximum number of events per span")
              .withDefault(128),
          Setting.of("otel.span.link.count.limit", LIMIT)
              .describedAs("maximum number of links per span")
              .withDefault(128),
          Setting.of("otel.attribute.count.limit", LIMIT)
              .describedAs("maximum number of attributes per span, event or link")
              .withDefault(128),
          Setting.of("otel.attribute.value.length.limit", LIMIT)
              .describedAs("maximum length of attribute values, in characters")
              .describeDefault("no limit"),
          PROPAGATORS,
          Setting.of("otel.java.global.autoconfigure.enabled", BOOLEAN)
              .describedAs("lets OpenTelemetry start an SDK of its own, without Meshspan")
              .withDefault("false"),
          text("otel.resource.disabled.keys", "comma-separated names")
              .describedAs("resource attributes to omit"),
          text("otel.java.enabled.resource.providers", "comma-separated class names")
              .describedAs("the only resource providers to use"),
          text("otel.java.disabled.resource.providers", "comma-separated class names")
              .describedAs("resource providers to skip"),
          Setting.of(
                  "otel.java.exporter.memory_mode",
                  SettingFormat.oneOf("reusable_data", "immutable_data"))
              .describedAs("whether OpenTelemetry's OTLP exporters reuse their buffers")
              .withDefault("reusable_data"),
          NO_RETRY,
          Setting.of(
                  "otel.experimental.sdk.telemetry.version",
                  SettingFormat.oneOf("legacy", "latest"))
              .describedAs(
                  "metrics about the SDK itself; latest selects OpenTelemetry's span engine")
              .withDefault("legacy"));

  /** Meshspan's backend accepts spans only: metrics and logs need another one. */
  static final List<Setting<?>> METRICS_AND_LOGS =
      List.of(
          METRICS_EXPORTER,
          LOGS_EXPORTER,
          Setting.of("otel.metric.export.interval", SettingFormat.duration())
              .describedAs("interval between exports of metrics")
              .withDefault(Duration.ofSeconds(60))
              .onlyWith(METRICS_EXPORTER, "otlp"),
          Setting.of("otel.metric.export.max.batch.size", CAPACITY)
              .describedAs("maximum number of data points per request"),
          Setting.of(
                  "otel.metrics.exemplar.filter",
                  SettingFormat.oneOf("trace_based", "always_on", "always_off"))
              .describedAs("which measurements keep their trace ID (exemplars)")
              .describeDefault("trace_based"),
          Setting.of("otel.java.metrics.cardinality.limit", COUNT)
              .describedAs("maximum number of attribute combinations per metric")
              .describeDefault("2000"),
          Setting.of(
                  "otel.exporter.otlp.metrics.temporality.preference",
                  SettingFormat.oneOf("cumulative", "delta", "lowmemory"))
              .describedAs("whether metrics report totals or changes")
              .withDefault("cumulative")
              .onlyWith(METRICS_EXPORTER, "otlp"),
          Setting.of(
                  "otel.exporter.otlp.metrics.default.histogram.aggregation",
                  SettingFormat.oneOf(
                      "explicit_bucket_histogram", "base2_exponential_bucket_histogram"))
              .describedAs("type of histograms")
              .withDefault("explicit_bucket_histogram")
              .onlyWith(METRICS_EXPORTER, "otlp"),
          PROMETHEUS_HOST,
          Setting.of("otel.exporter.prometheus.port", SettingFormat.integer(0, Settings.MAX_PORT))
              .describedAs("port that Prometheus scrapes")
              .withDefault(9464)
              .onlyWith(METRICS_EXPORTER, PROMETHEUS),
          Setting.of("otel.blrp.max.queue.size", CAPACITY)
              .describedAs("maximum number of queued log records")
              .withDefault(2048)
              .onlyWith(LOGS_EXPORTER, "otlp"),
          Setting.of("otel.blrp.max.export.batch.size", CAPACITY)
              .describedAs("maximum number of log records per request")
              .withDefault(512)
              .onlyWith(LOGS_EXPORTER, "otlp"),
          Setting.of("otel.blrp.schedule.delay", SettingFormat.durationOrZero("send at once"))
              .describedAs("maximum delay before log records are sent")
              .withDefault(Duration.ofSeconds(1))
              .onlyWith(LOGS_EXPORTER, "otlp"),
          Setting.of("otel.blrp.export.timeout", SettingFormat.durationOrZero("no limit"))
              .describedAs("timeout of an export of log records")
              .withDefault(Duration.ofSeconds(30))
              .onlyWith(LOGS_EXPORTER, "otlp"));

  /** Settings whose default differs from OpenTelemetry's. */
  static final List<Setting<?>> PRESET = List.of(METRICS_EXPORTER, LOGS_EXPORTER, PROMETHEUS_HOST);

  private OpenTelemetrySettings() {}

  private static Setting<String> text(String property, String allowed) {
    return Setting.of(property, SettingFormat.text(allowed));
  }
}
