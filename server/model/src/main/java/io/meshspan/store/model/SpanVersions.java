package io.meshspan.store.model;

import io.meshspan.store.model.SpanFragment.TimeSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** Identifies the fragments of spans, and tells a merged span from its earlier versions. */
public final class SpanVersions {
  private static final long FNV_OFFSET = 0xcbf29ce484222325L;
  private static final long FNV_PRIME = 0x100000001b3L;

  private SpanVersions() {}

  /** Removes the replaced versions from the spans of a trace. */
  public static void removeReplaced(List<Span> trace) {
    trace.removeIf(replacedIn(trace));
  }

  /**
   * Tests whether the trace has a version of a span with the same first fragment and more
   * fragments.
   */
  public static Predicate<Span> replacedIn(List<Span> trace) {
    Map<SpanId, Map<Long, Integer>> mostFragments = new HashMap<>();
    for (Span span : trace) {
      if (SpanFragment.isMerged(span)) {
        List<Long> fragments = fingerprints(span);
        mostFragments
            .computeIfAbsent(span.spanId(), any -> new HashMap<>())
            .merge(fragments.get(0), fragments.size(), Math::max);
      }
    }
    return span -> {
      if (span.fragment().isEmpty() || !mostFragments.containsKey(span.spanId())) {
        return false;
      }
      List<Long> fragments = fingerprints(span);
      return fragments.size() < mostFragments.get(span.spanId()).getOrDefault(fragments.get(0), 0);
    };
  }

  /**
   * Returns one hash for each fragment of a span. Segments store them, so the function must never
   * change.
   */
  static List<Long> fingerprints(Span span) {
    SpanFragment fragment = span.fragment().orElseThrow();
    if (!fragment.merged().isEmpty()) {
      return fragment.merged();
    }
    long start = fragment.start() == TimeSource.NONE ? 0 : span.startEpochNanos();
    long hash =
        hash(
            FNV_OFFSET,
            SpanFragment.codeOf(span),
            start,
            span.durationNanos(),
            span.name(),
            span.kind());
    hash = hash(hash, span.parent().map(SpanId::bits).orElse(0L), span.service());
    hash = hash(hash, span.status().code(), span.status().message());
    hash = hash(hash, span.scope().name(), span.scope().version(), span.attributes().size());
    for (Attribute each : span.attributes()) {
      hash = hash(hash, each.key(), each.value().text());
    }
    for (Event each : span.events()) {
      hash = hash(hash, each.epochNanos(), each.name());
    }
    return List.of(hash);
  }

  private static long hash(long before, Object... values) {
    long hash = before;
    for (Object value : values) {
      String text = value.toString();
      hash = (hash ^ text.length()) * FNV_PRIME;
      for (int i = 0; i < text.length(); i++) {
        hash = (hash ^ text.charAt(i)) * FNV_PRIME;
      }
    }
    return hash;
  }
}
