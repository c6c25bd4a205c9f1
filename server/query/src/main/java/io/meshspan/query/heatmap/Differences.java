package io.meshspan.query.heatmap;

import java.util.List;

/**
 * The attribute values that are more common in an area of the heatmap than in the rest of it.
 *
 * @param differences the clearest first, and those that describe a failure last
 * @param isSampled whether a side has more traces than were compared
 * @param isPartial whether the time limit was reached
 */
public record Differences(
    MatchingSpans.Subset spans,
    Side selection,
    Side rest,
    List<Difference> differences,
    boolean isSampled,
    boolean isPartial) {
  /**
   * The spans inside or outside of the area.
   *
   * @param spanCount an estimate if the store has sampled
   */
  public record Side(long spanCount, long comparedSpans, int comparedTraces) {}

  /** A field of TraceQL, such as {@code name} or {@code span.http.route}, and a value as text. */
  public record FieldValue(String field, String value) {}

  /**
   * A value, and the shares of the compared traces that have it.
   *
   * @param equivalents other values that exactly the same traces have, such as the host of a pod
   */
  public record Difference(
      String field,
      String value,
      double selectionShare,
      double restShare,
      List<FieldValue> equivalents) {}

  public static Differences of(MatchingSpans spans, Area area) {
    ValueCounts counts = new ValueCounts(spans.queries().operationNames());
    TraceSample selection =
        TraceSample.read(spans.in(area), (trace, own) -> counts.addSelected(own));
    TraceSample rest =
        TraceSample.read(spans.having(area.outside()), (trace, own) -> counts.addOther(own));
    return new Differences(
        spans.subset(),
        selection.side(),
        rest.side(),
        counts.differences(),
        selection.isSampled() || rest.isSampled(),
        !selection.isComplete() || !rest.isComplete());
  }
}
