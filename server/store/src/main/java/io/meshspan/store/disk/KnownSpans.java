package io.meshspan.store.disk;

import io.meshspan.store.bytes.LongSet;
import io.meshspan.store.memtable.Row;
import io.meshspan.store.memtable.SpanRows;
import io.meshspan.store.model.LogSpans;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.TraceId;
import io.meshspan.store.segment.BlockCache;
import io.meshspan.store.segment.TraceSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Tells a memtable's writer which spans a trace already has, in the memtable and in other sources.
 */
final class KnownSpans {
  /** In larger traces, a linear search for each id is slower than a hash table. */
  private static final int MAX_SEARCHED_SPANS = 16;

  /** The heap usage of remembering the identity of a span in another source. */
  private static final long IDENTITY_BYTES = 64;

  private final SpanRows rows;
  private final Map<TraceId, List<Span.Identity>> elsewhere = new ConcurrentHashMap<>();
  private final Map<TraceId, LongSet> idsOfLargeTraces = new HashMap<>();
  private final Map<TraceId, Integer> replaced = new HashMap<>();
  private final Map<TraceId, Integer> records = new HashMap<>();
  private long heapBytes;

  KnownSpans(SpanRows rows) {
    this.rows = rows;
  }

  /** Looks up the new traces of a batch in the other sources. */
  void lookUp(List<Span> batch, Collection<? extends TraceSource> otherSources) {
    Set<TraceId> ids = new HashSet<>(2 * batch.size());
    for (Span span : batch) {
      if (rows.countOf(span.traceId()) == 0 && beganHere(span.traceId())) {
        ids.add(span.traceId());
      }
    }
    List<TraceSource> holders = TraceParts.withAnyOf(otherSources, ids.toArray(TraceId[]::new));
    BlockCache cache = new BlockCache();
    for (TraceId id : holders.isEmpty() ? Set.<TraceId>of() : ids) {
      List<Span.Identity> spans = new ArrayList<>();
      holders.forEach(source -> source.identitiesOf(id, cache, spans::add));
      if (!spans.isEmpty()) {
        elsewhere.put(id, List.copyOf(spans));
        heapBytes += spans.size() * IDENTITY_BYTES;
        spans.stream()
            .filter(Span.Identity::isLog)
            .forEach(any -> records.merge(id, 1, Integer::sum));
      }
    }
  }

  /** A trace's spans in other sources, when its first span arrived here. */
  List<Span.Identity> elsewhere(TraceId id) {
    return elsewhere.getOrDefault(id, List.of());
  }

  /** Thread-safe. */
  boolean beganHere(TraceId id) {
    return !elsewhere.containsKey(id);
  }

  /** The traces that began in another source, and have rows. Thread-safe. */
  List<TraceId> continuedTraces() {
    return elsewhere.keySet().stream().filter(id -> rows.countOf(id) > 0).toList();
  }

  /** The number of a trace's spans in all sources. */
  int countOf(TraceId id) {
    return rows.countOf(id) + elsewhere(id).size() - replaced.getOrDefault(id, 0);
  }

  /** The number of a trace's log records, or of its other spans. */
  int countOf(TraceId id, boolean ofRecords) {
    int count = records.isEmpty() ? 0 : records.getOrDefault(id, 0);
    return ofRecords ? count : countOf(id) - count;
  }

  boolean contains(Span span) {
    if (!mayHaveIdOf(span)) {
      return false;
    }
    Row row = rows.written();
    for (int each : row.rowsOf(span.traceId())) {
      if (row.at(each).spanId().bits() == span.spanId().bits()
          && row.identity().equals(span.identity())) {
        return true;
      }
    }
    return elsewhere(span.traceId()).contains(span.identity());
  }

  /** False if no span of its trace has the same id. */
  boolean mayHaveIdOf(Span span) {
    int count = countOf(span.traceId());
    return count <= MAX_SEARCHED_SPANS
        ? count > 0
        : idsOfLargeTraces
            .computeIfAbsent(span.traceId(), this::idsOf)
            .contains(span.spanId().bits());
  }

  private LongSet idsOf(TraceId id) {
    LongSet ids = new LongSet();
    elsewhere(id).forEach(span -> ids.add(span.id().bits()));
    rows.written().forEachOf(id, row -> ids.add(row.spanId().bits()));
    return ids;
  }

  /** Must be called before the span gets a row. */
  void onAdding(Span span) {
    if (LogSpans.isLog(span)) {
      records.merge(span.traceId(), 1, Integer::sum);
    }
    LongSet ids = idsOfLargeTraces.get(span.traceId());
    if (ids != null) {
      ids.add(span.spanId().bits());
    }
  }

  /** Records that new rows of a trace are versions of this many known spans. */
  void onReplaced(TraceId id, int spans) {
    if (spans > 0) {
      replaced.merge(id, spans, Integer::sum);
    }
  }

  long heapBytes() {
    return heapBytes;
  }
}
