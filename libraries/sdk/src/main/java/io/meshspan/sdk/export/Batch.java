package io.meshspan.sdk.export;

import io.meshspan.sdk.spool.SpooledBatch;
import io.opentelemetry.sdk.trace.data.SpanData;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Spans that are sent in one request.
 *
 * @param counts the number of spans by name
 * @param onDisk the batch's records in the spool, in order; empty if it is only in memory
 */
record Batch(List<SpanData> spans, Map<String, Integer> counts, List<SpooledBatch> onDisk) {

  static Batch of(List<SpanData> spans, SpanAccounting accounting) {
    return new Batch(spans, count(spans, accounting), List.of());
  }

  static Map<String, Integer> count(List<SpanData> spans, SpanAccounting accounting) {
    Map<String, Integer> counts = new HashMap<>();
    for (SpanData span : spans) {
      counts.merge(accounting.name(span.getName()), 1, Integer::sum);
    }
    return counts;
  }

  boolean isOnDisk() {
    return !onDisk.isEmpty();
  }
}
