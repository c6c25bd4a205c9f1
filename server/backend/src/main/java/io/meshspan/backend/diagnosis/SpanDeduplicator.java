package io.meshspan.backend.diagnosis;

import static io.meshspan.diagnosis.support.Times.MINUTE;
import static io.meshspan.diagnosis.support.Times.NEVER;

import io.meshspan.store.bytes.LongSet;
import io.meshspan.store.model.FragmentMerger;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanHeapUsage;
import io.meshspan.store.model.SpanId;
import io.meshspan.store.model.TraceId;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Drops duplicate spans of a feed, and buffers Zipkin fragments until their span has a start and an
 * end. An embedded store does the same when spans arrive. Not thread-safe.
 */
final class SpanDeduplicator {
  /** A duplicate that arrives later than this is ignored by the rules as too old. */
  private static final long GENERATION = MINUTE;

  /** Limits a generation to 16 MB. */
  private static final int MAX_IDS = 1 << 20;

  private static final long MAX_FRAGMENT_BYTES = 16L << 20;

  /** The maximum number of spans that share an id: a client and its servers. */
  private static final int MAX_SIDES = 16;

  private LongSet current = new LongSet();
  private LongSet previous = new LongSet();
  private long rotatedAt = NEVER;

  /** Least recently changed first. */
  private final Map<Key, List<Span>> fragments = new LinkedHashMap<>();

  private long fragmentBytes;

  private record Key(TraceId trace, SpanId span) {}

  /** Returns the complete spans of a batch that were not returned before. */
  List<Span> filter(List<Span> batch, long now) {
    if (Math.abs(now - rotatedAt) > GENERATION || current.size() + batch.size() > MAX_IDS) {
      previous = current;
      current = new LongSet();
      rotatedAt = now;
    }
    List<Span> fresh = new ArrayList<>(batch.size());
    for (Span span : batch) {
      if (span.fragment().isEmpty()) {
        addIfNew(span, fresh);
      } else {
        merge(span).forEach(completed -> addIfNew(completed, fresh));
      }
    }
    return fresh;
  }

  private void addIfNew(Span span, List<Span> fresh) {
    long id = span.traceId().low();
    id = mix(id) ^ span.traceId().high();
    id = mix(id) ^ span.spanId().bits();
    id =
        mix(id)
            ^ ((long) span.kind().name().hashCode() << 32)
            ^ span.resource().service().hashCode();
    if (!previous.contains(id) && current.add(id)) {
      fresh.add(span);
    }
  }

  private static long mix(long bits) {
    long product = bits * 0x9E3779B97F4A7C15L;
    return (product ^ (product >>> 32)) * 0x9E3779B97F4A7C15L;
  }

  /** Returns the spans that a fragment completes. */
  private List<Span> merge(Span fragment) {
    Key key = new Key(fragment.traceId(), fragment.spanId());
    List<Span> sides = new ArrayList<>(fragments.getOrDefault(key, List.of()));
    fragmentBytes -= bytesOf(sides);
    FragmentMerger merger = new FragmentMerger();
    FragmentMerger.Change change = merger.merge(sides, List.of(fragment), MAX_SIDES - sides.size());
    sides.removeAll(change.replaced());
    sides.addAll(change.written());
    fragments.remove(key);
    fragments.put(key, sides);
    fragmentBytes += bytesOf(sides);
    Iterator<List<Span>> oldest = fragments.values().iterator();
    while (fragmentBytes > MAX_FRAGMENT_BYTES) {
      fragmentBytes -= bytesOf(oldest.next());
      oldest.remove();
    }
    return merger.completed();
  }

  private static long bytesOf(List<Span> spans) {
    return spans.stream().mapToLong(SpanHeapUsage::of).sum();
  }
}
