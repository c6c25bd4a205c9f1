package io.meshspan.backend.api.metrics;

import com.linecorp.armeria.common.HttpHeaderNames;
import com.linecorp.armeria.common.MediaType;
import com.linecorp.armeria.common.RequestHeaders;
import com.linecorp.armeria.server.ServerBuilder;
import io.meshspan.backend.api.endpoint.ApiRequest;
import io.meshspan.backend.api.endpoint.Endpoint;
import io.meshspan.backend.api.endpoint.ResponseBody;
import io.meshspan.backend.http.PlainText;
import io.prometheus.metrics.expositionformats.ExpositionFormatWriter;
import io.prometheus.metrics.expositionformats.OpenMetricsTextFormatWriter;
import io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.util.function.Supplier;
import java.util.zip.GZIPOutputStream;

/** The {@code /metrics} endpoint for Prometheus. */
public final class MetricsApi {
  private static final int GZIP_BUFFER_BYTES = 8 << 10;
  private static final MediaType TEXT = MediaType.parse(PrometheusTextFormatWriter.CONTENT_TYPE);
  private static final MediaType OPEN_METRICS =
      MediaType.parse(OpenMetricsTextFormatWriter.CONTENT_TYPE);

  private final Supplier<MetricSnapshots> metrics;
  private final ExpositionFormatWriter text = PrometheusTextFormatWriter.builder().build();
  private final ExpositionFormatWriter openMetrics = OpenMetricsTextFormatWriter.builder().build();

  public MetricsApi(Supplier<MetricSnapshots> metrics) {
    this.metrics = metrics;
  }

  public void mount(ServerBuilder server) {
    server.service("/metrics", Endpoint.get(PlainText::of, this::respond));
  }

  private ResponseBody respond(ApiRequest request) {
    RequestHeaders headers = request.context().request().headers();
    boolean isOpenMetrics = prefersOpenMetrics(headers);
    ExpositionFormatWriter writer = isOpenMetrics ? openMetrics : text;
    boolean acceptsGzip = headers.get(HttpHeaderNames.ACCEPT_ENCODING, "").contains("gzip");
    return new ResponseBody(
        isOpenMetrics ? OPEN_METRICS : TEXT,
        out -> {
          MetricSnapshots snapshots = metrics.get();
          if (acceptsGzip) {
            // Armeria's EncodingService would need a Brotli library.
            request.context().setAdditionalResponseHeader(HttpHeaderNames.CONTENT_ENCODING, "gzip");
            GZIPOutputStream gzip = new GZIPOutputStream(out, GZIP_BUFFER_BYTES);
            writer.write(gzip, snapshots);
            gzip.finish();
          } else {
            writer.write(out, snapshots);
          }
        });
  }

  /** Compares types without parameters, which differ by version. */
  private static boolean prefersOpenMetrics(RequestHeaders headers) {
    for (MediaType accepted : headers.accept()) {
      if (accepted.is(OPEN_METRICS.withoutParameters())) {
        return true;
      }
      if (TEXT.withoutParameters().belongsTo(accepted.withoutParameters())) {
        return false;
      }
    }
    return false;
  }
}
