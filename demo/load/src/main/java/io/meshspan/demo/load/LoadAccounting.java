package io.meshspan.demo.load;

import io.meshspan.sdk.export.BatchExport;
import io.meshspan.sdk.export.ExporterHealth;
import io.meshspan.sdk.export.SpanCounts;
import io.meshspan.sdk.export.SpanPlace;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/**
 * Where the spans of a load test ended up, over all nodes.
 *
 * @param found spans that an earlier run left in the spool
 * @param exported spans that the backend acknowledged
 * @param spooled spans left on disk for the next run
 * @param dropped lost spans by reason, without zeros
 */
record LoadAccounting(
    long created, long found, long exported, long spooled, Map<SpanPlace, Long> dropped) {

  /** Sums up the counts of exporters that have been shut down. */
  static LoadAccounting of(long created, List<BatchExport> nodes) {
    Map<SpanPlace, Long> places = new EnumMap<>(SpanPlace.class);
    long found = 0;
    for (BatchExport node : nodes) {
      for (ExporterHealth exporter : node.health()) {
        SpanCounts spans = exporter.spans();
        found += spans.found();
        spans.places().forEach((place, count) -> places.merge(place, count, Long::sum));
      }
    }
    long exported = places.getOrDefault(SpanPlace.EXPORTED, 0L);
    long spooled = places.getOrDefault(SpanPlace.SPOOLED, 0L);
    places.entrySet().removeIf(each -> !each.getKey().isLost() || each.getValue() == 0);
    return new LoadAccounting(created, found, exported, spooled, places);
  }

  long droppedSpans() {
    return dropped.values().stream().mapToLong(Long::longValue).sum();
  }

  /** Spans that are not accounted for; other than zero only because of a bug. */
  long missing() {
    return created + found - exported - spooled - droppedSpans();
  }

  boolean isDelivered() {
    return missing() == 0 && spooled == 0 && droppedSpans() == 0;
  }
}
