package io.meshspan.query;

import io.meshspan.model.requests.StatusCodes;
import io.meshspan.query.limits.Deadline;
import io.meshspan.query.names.FamilyClassifier;
import io.meshspan.store.AttributeKey;
import io.meshspan.store.NameCount;
import io.meshspan.store.SpanCursor;
import io.meshspan.store.SpanGrouping;
import io.meshspan.store.SpanPredicate;
import io.meshspan.store.SpanPredicate.OnAttribute;
import io.meshspan.store.SpanPredicate.Place;
import io.meshspan.store.SpanProjection;
import io.meshspan.store.TimeRange;
import io.meshspan.store.TraceVisitor.Next;
import io.meshspan.store.model.Status;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Span counts, sorted by family. Families of the registry are counted from the store's rollups by
 * span name, the others from the attributes of single spans.
 *
 * @param isPartial whether time ran out, so that the remaining spans count as other
 */
public record FamilyCounts(List<Family> families, boolean isPartial) {
  /** The spans of one family. The share is from 0 to 1. */
  public record Family(
      String name, long spanCount, long errorCount, double errorShare, double spansPerSecond) {}

  /** Counts the spans of all meshes. */
  public static FamilyCounts of(QueryService any, TimeRange range) {
    QueryService queries = any.inAllMeshes();
    Map<String, NameCount> sums = new TreeMap<>();
    for (NameCount each : queries.store().countByName(range)) {
      String family = queries.classifier().ofName(each.name()).orElse(FamilyClassifier.OTHER);
      add(sums, family, each.spans(), each.errors());
    }
    boolean isPartial =
        sums.containsKey(FamilyClassifier.OTHER) && !splitOthers(queries, range, sums);
    double seconds = ((double) range.endEpochNanos() - range.startEpochNanos() + 1) / 1e9;
    return new FamilyCounts(
        sums.values().stream()
            .filter(it -> it.spans() > 0) // new spans may have come between the two reads
            .map(
                it ->
                    new Family(
                        it.name(),
                        it.spans(),
                        it.errors(),
                        (double) it.errors() / it.spans(),
                        it.spans() / seconds))
            .toList(),
        isPartial);
  }

  /** Moves untyped spans to the family of their attributes. Returns false if time ran out. */
  private static boolean splitOthers(
      QueryService queries, TimeRange range, Map<String, NameCount> sums) {
    List<String> familyKeys =
        FamilyClassifier.familyKeys(
            queries.keys(range).stream()
                .filter(key -> key.place() == Place.SPAN)
                .map(AttributeKey::key)
                .collect(Collectors.toSet()));
    List<SpanPredicate> signs = new ArrayList<>(List.of(SpanPredicate.hasErrorCode()));
    familyKeys.forEach(key -> signs.add(new OnAttribute(Set.of(Place.SPAN), key, any -> true)));
    Deadline deadline = queries.deadline(1);
    queries.sum(
        new SpanProjection(
            range,
            new SpanPredicate.OnName(queries.classifier()::isUntyped)
                .and(new SpanPredicate.Any(signs)),
            Stream.concat(StatusCodes.KEYS.stream(), familyKeys.stream()).toList()),
        SpanGrouping.WHOLE_RANGE,
        spans -> {
          long errors = spans.series().status() == Status.Code.ERROR ? spans.count() : 0;
          add(sums, FamilyClassifier.OTHER, -spans.count(), -errors);
          add(
              sums,
              familyOf(spans, familyKeys),
              spans.count(),
              errors + Rollups.correctionOf(spans));
          return deadline.isExpired() ? Next.STOP : Next.CONTINUE;
        });
    return !deadline.isExpired();
  }

  private static String familyOf(SpanCursor span, List<String> familyKeys) {
    for (int i = 0; i < familyKeys.size(); i++) {
      if (span.attribute(StatusCodes.KEYS.size() + i).isPresent()) {
        return FamilyClassifier.ofKey(familyKeys.get(i));
      }
    }
    return FamilyClassifier.OTHER;
  }

  private static void add(Map<String, NameCount> sums, String family, long spans, long errors) {
    NameCount sum = sums.getOrDefault(family, new NameCount(family, 0, 0));
    sums.put(
        family, new NameCount(family, sum.spans() + spans, Math.max(0, sum.errors() + errors)));
  }
}
