package io.meshspan.backend.page;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.backend.Backend;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanBuilder;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.api.trace.TraceFlags;
import io.opentelemetry.api.trace.TraceState;
import io.opentelemetry.context.Context;
import io.opentelemetry.exporter.otlp.trace.OtlpGrpcSpanExporter;
import io.opentelemetry.sdk.resources.Resource;
import io.opentelemetry.sdk.testing.exporter.InMemorySpanExporter;
import io.opentelemetry.sdk.trace.IdGenerator;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.data.SpanData;
import io.opentelemetry.sdk.trace.export.SimpleSpanProcessor;
import io.opentelemetry.sdk.trace.export.SpanExporter;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Nodes that send to a backend what scripts say, each by an OpenTelemetry SDK and exporter of its
 * own.
 */
final class Mesh implements AutoCloseable {
  /** Gives the ids that the script says. */
  private static final class ScriptedIds implements IdGenerator {
    private String traceId = "";
    private String spanId = "";

    @Override
    public String generateSpanId() {
      return spanId;
    }

    @Override
    public String generateTraceId() {
      return traceId;
    }
  }

  private static final int BATCH_SIZE = 2_000;

  private final SpanExporter exporter;
  private final InMemorySpanExporter ended = InMemorySpanExporter.create();
  private final ScriptedIds ids = new ScriptedIds();
  private final Map<String, SdkTracerProvider> nodes = new HashMap<>();

  Mesh(Backend backend) {
    String endpoint = "http://localhost:" + backend.otlpGrpcPort();
    this.exporter = OtlpGrpcSpanExporter.builder().setEndpoint(endpoint).build();
  }

  void send(TraceScript trace) {
    for (TraceScript.Line line : trace.lines()) {
      ids.traceId = trace.id();
      ids.spanId = TraceScript.spanId(line.row);
      send(trace, line);
    }
  }

  /**
   * Exports the spans so far, and waits until the backend has them. Not by a batch processor, whose
   * flush can return the result of the one just before it.
   */
  void arrives() {
    List<SpanData> spans = ended.getFinishedSpanItems();
    ended.reset();
    for (int from = 0; from < spans.size(); from += BATCH_SIZE) {
      List<SpanData> batch = spans.subList(from, Math.min(from + BATCH_SIZE, spans.size()));
      assertThat(exporter.export(batch).join(30, TimeUnit.SECONDS).isSuccess())
          .as("the backend took the spans")
          .isTrue();
    }
  }

  @Override
  public void close() {
    exporter.close();
    nodes.values().forEach(SdkTracerProvider::close);
  }

  private void send(TraceScript trace, TraceScript.Line line) {
    SpanBuilder builder =
        node(line.node)
            .get("io.meshspan", "0.1.0")
            .spanBuilder(line.name)
            .setSpanKind(line.kind)
            .setStartTimestamp(nanos(trace, line.startMicros), TimeUnit.NANOSECONDS)
            .setAllAttributes(line.attributes.build());
    if (line.parentId.isEmpty()) {
      builder.setNoParent();
    } else {
      builder.setParent(Context.root().with(Span.wrap(context(trace.id(), line.parentId))));
    }
    for (TraceScript.Target target : line.links) {
      builder.addLink(context(target.traceId(), TraceScript.spanId(target.row())));
    }
    Span span = builder.startSpan();
    for (TraceScript.Moment event : line.events) {
      long at = nanos(trace, event.atMicros());
      span.addEvent(event.name(), event.attributes(), at, TimeUnit.NANOSECONDS);
    }
    if (!line.error.isEmpty()) {
      span.setStatus(StatusCode.ERROR, line.error);
    }
    span.end(nanos(trace, line.startMicros + line.lengthMicros), TimeUnit.NANOSECONDS);
  }

  private SdkTracerProvider node(String name) {
    return nodes.computeIfAbsent(
        name,
        any ->
            SdkTracerProvider.builder()
                .setResource(resource(name))
                .setIdGenerator(ids)
                .addSpanProcessor(SimpleSpanProcessor.create(ended))
                .build());
  }

  /**
   * A node of a mesh by its name, or an instance of a service by "service/instance"; an instance
   * may end in "#version", and each in "@mesh".
   */
  private static Resource resource(String name) {
    int at = name.lastIndexOf('@');
    if (at >= 0) {
      return resource(name.substring(0, at)).toBuilder()
          .put("service.namespace", name.substring(at + 1))
          .build();
    }
    int hash = name.lastIndexOf('#');
    if (hash >= 0) {
      return resource(name.substring(0, hash)).toBuilder()
          .put("service.version", name.substring(hash + 1))
          .build();
    }
    int slash = name.indexOf('/');
    return slash < 0
        ? Resource.builder().put("service.name", name).put("mesh.node.id", name).build()
        : Resource.builder()
            .put("service.name", name.substring(0, slash))
            .put("service.instance.id", name.substring(slash + 1))
            .build();
  }

  private static SpanContext context(String traceId, String spanId) {
    return SpanContext.createFromRemoteParent(
        traceId, spanId, TraceFlags.getSampled(), TraceState.getDefault());
  }

  private static long nanos(TraceScript trace, long micros) {
    return (trace.startMillis() * 1000 + micros) * 1000;
  }
}
