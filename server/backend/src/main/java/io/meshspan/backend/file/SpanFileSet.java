package io.meshspan.backend.file;

import io.meshspan.backend.family.Families;
import io.meshspan.backend.family.RecordingLint;
import io.meshspan.diagnosis.Replay;
import io.meshspan.store.model.FragmentMerger;
import io.meshspan.store.model.Span;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.function.Consumer;

/**
 * Reads several files as one recording. The fragments of a span, and the two sides of a call, may
 * be in different files. Spans that wait for them take up to an eighth of the heap. Not
 * thread-safe.
 */
public final class SpanFileSet {
  private static final long MAX_BUFFERED_BYTES = Runtime.getRuntime().maxMemory() / 8;

  private final SpanFileReader reader;
  private final TraceBuffer buffer;
  private final Consumer<LocatedSpan> onSpan;

  private SpanFileSet(SpanFileReader reader, TraceBuffer buffer, Consumer<LocatedSpan> onSpan) {
    this.reader = reader;
    this.buffer = buffer;
    this.onSpan = onSpan;
  }

  /**
   * Converts the spans to OTLP, which has no fragments. Ids stay as they are.
   *
   * @param report receives the problems of merged spans; their places name the file
   */
  public static SpanFileSet forImport(Consumer<SpanInFile> spans, FileReport report) {
    Consumer<LocatedSpan> converter = SpanFileReader.toOtlp(spans);
    TraceBuffer buffer =
        new TraceBuffer(MAX_BUFFERED_BYTES, trace -> trace.forEach(converter), report);
    return new SpanFileSet(
        SpanFileReader.forImport(),
        buffer,
        each -> {
          if (each.span().fragment().isPresent()) {
            buffer.add(each);
          } else {
            converter.accept(each);
          }
        });
  }

  /**
   * Adds the spans to a diagnosis. Like a backend, it leaves out those without a start or an end.
   *
   * @param report as for {@link #forImport}
   */
  public static SpanFileSet forReplay(Replay replay, Families families, FileReport report) {
    return of(span -> replay.add(families.withOutcomeStatus(span)), report);
  }

  /** Checks the same spans against the registry. */
  public static SpanFileSet forLint(RecordingLint lint, FileReport report) {
    return of(lint::add, report);
  }

  /** Passes each span on, once all its pieces are joined. */
  public static SpanFileSet of(Consumer<Span> spans, FileReport report) {
    TraceBuffer buffer = new TraceBuffer(MAX_BUFFERED_BYTES, trace -> add(trace, spans), report);
    return new SpanFileSet(SpanFileReader.forExport(), buffer, buffer::add);
  }

  private static void add(List<LocatedSpan> trace, Consumer<Span> spans) {
    CalleeIds.separate(
            trace.stream().map(LocatedSpan::span).filter(FragmentMerger::isComplete).toList())
        .forEach(spans);
  }

  /**
   * Reads and closes a file.
   *
   * @throws IOException only if the stream fails; problems of the content are in the report
   */
  public FileReport read(String name, InputStream file) throws IOException {
    FileReport report = new FileReport();
    reader.readSpans(
        file,
        each -> onSpan.accept(new LocatedSpan(each.span(), () -> name + ", " + each.place().get())),
        report);
    return report;
  }

  /** Emits the buffered spans. Call it after the last file. */
  public void finish() {
    buffer.flush();
  }
}
