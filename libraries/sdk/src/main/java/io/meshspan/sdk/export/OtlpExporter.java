package io.meshspan.sdk.export;

import io.meshspan.sdk.otlp.OtlpRequests;
import io.opentelemetry.common.ComponentLoader;
import io.opentelemetry.exporter.otlp.http.trace.OtlpHttpSpanExporter;
import io.opentelemetry.exporter.otlp.http.trace.OtlpHttpSpanExporterBuilder;
import io.opentelemetry.exporter.otlp.trace.OtlpGrpcSpanExporter;
import io.opentelemetry.exporter.otlp.trace.OtlpGrpcSpanExporterBuilder;
import io.opentelemetry.sdk.common.CompletableResultCode;
import io.opentelemetry.sdk.common.export.RetryPolicy;
import io.opentelemetry.sdk.trace.data.SpanData;
import io.opentelemetry.sdk.trace.export.SpanExporter;
import java.util.Collection;

/**
 * OpenTelemetry's OTLP exporter with a faster encoder and full access to the response: a {@code
 * partial_success} is a failure that names the number of rejected spans. Thread-safe.
 */
public final class OtlpExporter implements SpanExporter {
  private final SpanExporter configured; // owns the connection
  private final OtlpTransport transport;
  private final OtlpRequests requests = new OtlpRequests();

  private OtlpExporter(SpanExporter configured, OtlpTransport transport) {
    this.configured = configured;
    this.transport = transport;
  }

  /** Creates an exporter with the builder's configuration. */
  public static SpanExporter of(OtlpHttpSpanExporterBuilder builder) {
    OtlpTransportCapture capture = new OtlpTransportCapture(components());
    return over(builder.setComponentLoader(capture).build(), capture);
  }

  /** Creates an exporter with the builder's configuration. */
  public static SpanExporter of(OtlpGrpcSpanExporterBuilder builder) {
    OtlpTransportCapture capture = new OtlpTransportCapture(components());
    return over(builder.setComponentLoader(capture).build(), capture);
  }

  /**
   * Replaces an OTLP exporter by one with the same configuration, except for its executor, and
   * shuts the original down. Returns any other exporter as it is.
   */
  public static SpanExporter of(SpanExporter exporter) {
    return of(exporter, components());
  }

  private static ComponentLoader components() {
    return ComponentLoader.forClassLoader(SpanExporter.class.getClassLoader());
  }

  static SpanExporter over(SpanExporter configured, OtlpTransportCapture capture) {
    return capture
        .transport()
        .<SpanExporter>map(transport -> new OtlpExporter(configured, transport))
        .orElse(configured);
  }

  /**
   * Like {@link #of(SpanExporter)}.
   *
   * @param components provides the exporter's HTTP or gRPC sender
   */
  public static SpanExporter of(SpanExporter exporter, ComponentLoader components) {
    OtlpTransportCapture capture = new OtlpTransportCapture(components);
    // toBuilder() restores the default retry policy where retries were turned off.
    RetryPolicy retries =
        exporter.toString().contains("retryPolicy=") ? RetryPolicy.getDefault() : null;
    SpanExporter configured = exporter;
    if (exporter instanceof OtlpHttpSpanExporter http) {
      configured = http.toBuilder().setComponentLoader(capture).setRetryPolicy(retries).build();
    } else if (exporter instanceof OtlpGrpcSpanExporter grpc) {
      configured = grpc.toBuilder().setComponentLoader(capture).setRetryPolicy(retries).build();
    }
    if (configured == exporter) {
      return exporter;
    }
    exporter.shutdown();
    return over(configured, capture);
  }

  /** Replaces an OTLP exporter by one without retries, for a caller that retries itself. */
  public static SpanExporter sendingOnce(SpanExporter exporter) {
    SpanExporter once = exporter;
    if (exporter instanceof OtlpHttpSpanExporter http) {
      once = http.toBuilder().setRetryPolicy(null).build();
    } else if (exporter instanceof OtlpGrpcSpanExporter grpc) {
      once = grpc.toBuilder().setRetryPolicy(null).build();
    }
    if (once != exporter) {
      exporter.shutdown();
    }
    return once;
  }

  @Override
  public CompletableResultCode export(Collection<SpanData> spans) {
    CompletableResultCode result = new CompletableResultCode();
    OtlpRequests.Request request = requests.of(spans);
    result.whenComplete(request::close);
    transport.send(request, result);
    return result;
  }

  @Override
  public CompletableResultCode flush() {
    return CompletableResultCode.ofSuccess();
  }

  @Override
  public CompletableResultCode shutdown() {
    return configured.shutdown();
  }

  @Override
  public String toString() {
    return configured.toString();
  }
}
