package io.meshspan.query.heatmap;

import io.meshspan.store.TraceIdSample;
import io.meshspan.store.model.TraceId;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;

/**
 * The traces with the highest scores. A trace has the highest score that it was offered with. The
 * result does not depend on the order of the offers. Not thread-safe.
 */
public final class TopTraces {
  private record Ranked(long score, TraceId id) {}

  private static final Comparator<Ranked> LOWEST_FIRST =
      Comparator.comparingLong(Ranked::score)
          .thenComparingLong(each -> each.id().high())
          .thenComparingLong(each -> each.id().low());

  private final int capacity;
  private final NavigableSet<Ranked> ranking = new TreeSet<>(LOWEST_FIRST);
  private final Map<TraceId, Ranked> byId = new HashMap<>();
  private long minScore = Long.MIN_VALUE;

  public TopTraces(int capacity) {
    this.capacity = capacity;
  }

  /** Whether an offer could change the result. Saves decoding the trace id of most spans. */
  boolean accepts(long score) {
    return score >= minScore;
  }

  public void offer(long score, TraceId id) {
    if (!accepts(score)) {
      return;
    }
    Ranked known = byId.get(id);
    if (known != null) {
      if (known.score() >= score) {
        return;
      }
      ranking.remove(known);
    }
    Ranked added = new Ranked(score, id);
    ranking.add(added);
    byId.put(id, added);
    if (ranking.size() > capacity) {
      byId.remove(ranking.pollFirst().id());
      minScore = ranking.first().score();
    }
  }

  public List<TraceId> highestFirst() {
    return ranking.descendingSet().stream().map(Ranked::id).toList();
  }

  /** A score that prefers the smallest {@link TraceIdSample}, so all stores choose the same. */
  public static long samplePriority(TraceId id) {
    return -((id.low() * TraceIdSample.MULTIPLIER) >>> 1);
  }
}
