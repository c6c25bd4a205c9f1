package io.meshspan.sdk.export;

import io.opentelemetry.sdk.trace.data.SpanData;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Batches that failed repeatedly without a clear reason, identified by their first span. A batch
 * that still fails after the backend has accepted others is at fault. Not thread-safe.
 */
final class SuspectBatches {
  private static final int MAX_FAILURES = 3;
  private static final int MAX_BATCHES = 1_000; // the spool may drop some without notice

  private final Map<String, Suspicion> suspicions =
      new LinkedHashMap<>() {
        @Override
        protected boolean removeEldestEntry(Map.Entry<String, Suspicion> eldest) {
          return size() > MAX_BATCHES;
        }
      };
  private long accepted;

  /**
   * A batch's failures.
   *
   * @param failures the number of failures after other batches were accepted
   * @param accepted the number of accepted batches at its last failure
   */
  private record Suspicion(int failures, long accepted) {}

  boolean contains(List<SpanData> spans) {
    return !suspicions.isEmpty() && suspicions.containsKey(key(spans));
  }

  void accepted(List<SpanData> spans) {
    accepted++;
    if (!suspicions.isEmpty()) {
      suspicions.remove(key(spans));
    }
  }

  /** Records a failure; returns whether the batch is at fault, and forgets it then. */
  boolean isAtFault(List<SpanData> spans) {
    Suspicion previous = suspicions.remove(key(spans));
    int failures =
        previous == null ? 0 : previous.failures() + (accepted > previous.accepted() ? 1 : 0);
    if (failures >= MAX_FAILURES) {
      return true;
    }
    suspicions.put(key(spans), new Suspicion(failures, accepted));
    return false;
  }

  private static String key(List<SpanData> spans) {
    SpanData first = spans.get(0);
    return first.getTraceId() + first.getSpanId();
  }
}
