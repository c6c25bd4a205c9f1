package io.meshspan.backend.file;

import io.meshspan.store.model.FragmentMerger;
import io.meshspan.store.model.Span;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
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
  private final AtomicLong count = new AtomicLong();

  /** Takes whole spans. */
  public interface Target {
    void add(Span span);
  }

  private SpanFileSet(SpanFileReader reader, TraceBuffer buffer, Consumer<LocatedSpan> onSpan) {
    this.reader = reader;
    this.buffer = buffer;
    this.onSpan = onSpan.andThen(any -> count.incrementAndGet());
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
   * Passes each span on, once all its pieces are joined. Like a backend, it leaves out those
   * without a start or an end.
   *
   * @param report as for {@link #forImport}
   */
  public static SpanFileSet of(Target spans, FileReport report) {
    TraceBuffer buffer = new TraceBuffer(MAX_BUFFERED_BYTES, trace -> add(trace, spans), report);
    return new SpanFileSet(SpanFileReader.forExport(), buffer, buffer::add);
  }

  private static void add(List<LocatedSpan> trace, Target spans) {
    CalleeIds.separate(
            trace.stream().map(LocatedSpan::span).filter(FragmentMerger::isComplete).toList())
        .forEach(spans::add);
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

  /** The spans that were read so far. Any thread may call this. */
  public long count() {
    return count.get();
  }

  /** Emits the buffered spans. Call it after the last file. */
  public void finish() {
    buffer.flush();
  }
}
