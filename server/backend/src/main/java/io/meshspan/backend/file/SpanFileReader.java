package io.meshspan.backend.file;

import io.meshspan.backend.api.otlp.OtlpTraces;
import io.meshspan.backend.receive.ingest.JsonInput;
import io.meshspan.backend.receive.ingest.JsonInput.Place;
import io.meshspan.backend.receive.ingest.MalformedJsonException;
import io.meshspan.backend.receive.ingest.ReceiveLimits;
import io.meshspan.backend.receive.json.SpanJsonReader;
import io.meshspan.backend.receive.json.SpanRejection;
import io.meshspan.backend.receive.json.SpanSink;
import io.meshspan.backend.receive.otlp.OtlpDecoder;
import io.meshspan.diagnosis.Replay;
import io.meshspan.log.text.NotTextException;
import io.meshspan.store.model.Span;
import io.opentelemetry.proto.common.v1.InstrumentationScope;
import io.opentelemetry.proto.resource.v1.Resource;
import java.io.IOException;
import java.io.InputStream;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** Streams the spans of files in the JSON of OTLP, Jaeger or Tempo. */
public final class SpanFileReader {
  private final SpanJsonReader.Options options;

  SpanFileReader(int maxSpanBytes, long maxBufferedChars) {
    this.options =
        new OtlpDecoder(ReceiveLimits.standard()).jsonOptions(maxSpanBytes, maxBufferedChars);
  }

  /**
   * Rejects the spans that a receiver would. Spans that come before their resource may take an
   * eighth of the heap, measured as text.
   */
  public static SpanFileReader forImport() {
    return new SpanFileReader(
        ReceiveLimits.standard().spanBytes(), Runtime.getRuntime().maxMemory() / 8);
  }

  /** For a backend's responses, in which spans of other protocols may exceed OTLP's size limit. */
  public static SpanFileReader forExport() {
    return new SpanFileReader(Integer.MAX_VALUE, Long.MAX_VALUE);
  }

  /**
   * Reads and closes a file.
   *
   * @throws IOException only if the stream fails; problems of the content are in the report
   */
  public void read(InputStream file, Consumer<SpanInFile> spans, FileReport report)
      throws IOException {
    readSpans(file, new OtlpConverter(spans), report);
  }

  /** Reads and closes a file, and adds its spans to a diagnosis. Throws like {@link #read}. */
  public void replay(InputStream file, Replay replay, FileReport report) throws IOException {
    readSpans(file, (span, place) -> replay.add(span), report);
  }

  void readSpans(InputStream file, BiConsumer<Span, Place> spans, FileReport report)
      throws IOException {
    try {
      JsonInput.readFile(file, in -> SpanJsonReader.read(in, new Sink(spans, report), options));
    } catch (MalformedJsonException | NotTextException e) {
      report.stop(e.getMessage());
    }
  }

  private static final class OtlpConverter implements BiConsumer<Span, Place> {
    private final Consumer<SpanInFile> spans;
    private Span previous; // null before the first
    private Resource resource;
    private InstrumentationScope scope;

    OtlpConverter(Consumer<SpanInFile> spans) {
      this.spans = spans;
    }

    @Override
    public void accept(Span span, Place place) {
      if (previous == null || !previous.resource().equals(span.resource())) {
        resource = OtlpTraces.resource(span.resource());
      }
      if (previous == null || !previous.scope().equals(span.scope())) {
        scope = OtlpTraces.scope(span.scope());
      }
      previous = span;
      spans.accept(new SpanInFile(resource, scope, OtlpTraces.span(span), place.toString()));
    }
  }

  private record Sink(BiConsumer<Span, Place> spans, FileReport report) implements SpanSink {
    @Override
    public void accept(Span span, Place place) {
      spans.accept(span, place);
    }

    @Override
    public void reject(SpanRejection rejection, Place place) {
      report.add(FileReport.Kind.REJECTED, rejection.text(), 1, place.toString());
    }

    @Override
    public void warn(String warning, Place place) {
      report.add(FileReport.Kind.WARNING, warning, 1, place.toString());
    }

    @Override
    public void skipUnknown(String problem, Place place) {
      report.add(FileReport.Kind.UNKNOWN, problem, 1, place.toString());
    }

    @Override
    public void skipSignal(String signal, String field, Place place) {
      report.add(FileReport.Kind.OTHER_SIGNAL, signal, 1, place.toString());
    }
  }
}
