package io.meshspan.bench.diagnosis;

import io.meshspan.demo.load.mesh.SyntheticMesh;
import io.opentelemetry.exporter.internal.otlp.traces.TraceRequestMarshaler;
import io.opentelemetry.proto.collector.trace.v1.ExportTraceServiceRequest;
import io.opentelemetry.sdk.common.CompletableResultCode;
import io.opentelemetry.sdk.trace.data.SpanData;
import io.opentelemetry.sdk.trace.export.SpanExporter;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;

/** The OTLP requests of many synthetic meshes, each in a namespace of its own. */
final class MeshTraffic implements SpanExporter {
  private static final int NODES_OF_A_MESH = 5;

  /** The delay of OpenTelemetry's exporters. */
  private static final int SECONDS_OF_A_BATCH = 5;

  private final List<Export> requests = new ArrayList<>();
  private String namespace = "";
  private long elapsed;

  private MeshTraffic() {}

  /** In the order of their times. */
  static List<Export> of(int nodes, int spansPerSecond, long startEpochNanos, Duration time) {
    MeshTraffic traffic = new MeshTraffic();
    int meshes = nodes / NODES_OF_A_MESH;
    long nanosPerSpan = 1_000_000_000L * meshes / spansPerSecond;
    int batchSize = Math.min(512, Math.max(1, SECONDS_OF_A_BATCH * spansPerSecond / nodes));
    for (int i = 0; i < meshes; i++) {
      traffic.namespace = "mesh-" + i;
      traffic.elapsed = 0;
      try (SyntheticMesh mesh = SyntheticMesh.seeded(i).exportingTo(traffic, batchSize)) {
        while (traffic.elapsed < time.toNanos()) {
          traffic.elapsed += mesh.play(startEpochNanos + traffic.elapsed) * nanosPerSpan;
        }
      }
    }
    traffic.requests.removeIf(request -> request.at() >= time.toNanos());
    traffic.requests.sort(Comparator.comparingLong(Export::at));
    return traffic.requests;
  }

  @Override
  public CompletableResultCode export(Collection<SpanData> batch) {
    try {
      ByteArrayOutputStream bytes = new ByteArrayOutputStream();
      TraceRequestMarshaler.create(batch).writeBinaryTo(bytes);
      var request = ExportTraceServiceRequest.parseFrom(bytes.toByteArray()).toBuilder();
      var resource = request.getResourceSpansBuilder(0).getResourceBuilder();
      var attribute =
          resource.getAttributesBuilderList().stream()
              .filter(each -> each.getKey().equals("service.namespace"))
              .findFirst()
              .orElseGet(() -> resource.addAttributesBuilder().setKey("service.namespace"));
      attribute.getValueBuilder().setStringValue(namespace);
      requests.add(new Export(elapsed, batch.size(), request.build().toByteString()));
      return CompletableResultCode.ofSuccess();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public CompletableResultCode flush() {
    return CompletableResultCode.ofSuccess();
  }

  @Override
  public CompletableResultCode shutdown() {
    return CompletableResultCode.ofSuccess();
  }
}
