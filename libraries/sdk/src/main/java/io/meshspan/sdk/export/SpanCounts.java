package io.meshspan.sdk.export;

import java.util.Collections;
import java.util.EnumMap;
import java.util.Map;

/**
 * The number of spans by place. Their sum is always {@code ended + found}.
 *
 * @param ended spans that ended in this process
 * @param found spans that an earlier process left in the spool
 * @param places places without spans may be missing
 */
public record SpanCounts(long ended, long found, Map<SpanPlace, Long> places) {
  /** Copies the map. */
  public SpanCounts {
    Map<SpanPlace, Long> copy = new EnumMap<>(SpanPlace.class);
    copy.putAll(places);
    places = Collections.unmodifiableMap(copy);
  }

  /** The number of spans in this place. */
  public long at(SpanPlace place) {
    return places.getOrDefault(place, 0L);
  }

  /** The number of spans that the backend accepted. */
  public long exported() {
    return at(SpanPlace.EXPORTED);
  }

  /** The number of lost spans, for any reason. */
  public long lost() {
    return places.entrySet().stream()
        .filter(each -> each.getKey().isLost())
        .mapToLong(Map.Entry::getValue)
        .sum();
  }

  /** The number of spans in the queue and the spool. */
  public long pending() {
    return at(SpanPlace.WAITING) + at(SpanPlace.SPOOLED);
  }
}
