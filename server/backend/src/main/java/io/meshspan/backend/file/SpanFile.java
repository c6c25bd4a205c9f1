package io.meshspan.backend.file;

import io.meshspan.query.QueryService;
import io.meshspan.store.AppendOutcome;
import io.meshspan.store.SpanStore;
import io.meshspan.store.memory.MemoryStore;
import io.meshspan.store.memory.StoreLimits;
import io.meshspan.store.model.Span;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * A file of spans in memory, to be queried apart from the stored ones.
 *
 * @param problems a sentence for each reason why spans of the file are missing
 */
public record SpanFile(QueryService queries, List<String> problems) {
  private static final int MAX_SPANS = 200_000;
  private static final int BATCH_SPANS = 512;

  public static SpanFile read(byte[] file) throws IOException {
    return read(file, new StoreLimits(MAX_SPANS, MAX_SPANS, Runtime.getRuntime().maxMemory() / 8));
  }

  static SpanFile read(byte[] file, StoreLimits limits) throws IOException {
    SpanStore store = new MemoryStore(limits);
    FileReport report = new FileReport();
    List<Span> batch = new ArrayList<>();
    try {
      SpanFileReader.forImport()
          .readSpans(
              new ByteArrayInputStream(file),
              located -> {
                batch.add(located.span());
                if (batch.size() == BATCH_SPANS) {
                  append(batch, store);
                }
              },
              report);
      append(batch, store);
    } catch (FullException e) {
      report.stop("it is too large for the web UI; load it with meshspan import");
    }
    return new SpanFile(QueryService.of(store), problems(report));
  }

  private static void append(List<Span> batch, SpanStore store) {
    boolean isWhole =
        store.append(List.copyOf(batch)) instanceof AppendOutcome.Stored stored
            && stored.beyondTraceLimit() == 0
            && stored.beyondFragmentLimit() == 0
            && store.counts().spansDropped() == 0;
    batch.clear();
    if (!isWhole) {
      throw new FullException();
    }
  }

  private static List<String> problems(FileReport report) {
    List<String> problems = new ArrayList<>();
    report
        .error()
        .ifPresent(error -> problems.add("The file was not read to its end: " + error + "."));
    for (FileReport.Kind kind : List.of(FileReport.Kind.REJECTED, FileReport.Kind.UNKNOWN)) {
      for (FileReport.Problem each : report.problems(kind)) {
        problems.add(
            "Skipped %d, first at %s: %s.".formatted(each.count(), each.place(), each.text()));
      }
    }
    return problems;
  }

  private static final class FullException extends RuntimeException {}
}
