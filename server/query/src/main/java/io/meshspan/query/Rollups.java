package io.meshspan.query;

import io.meshspan.model.requests.SpanOutcome;
import io.meshspan.model.requests.StatusCodes;
import io.meshspan.query.limits.Deadline;
import io.meshspan.store.SpanCursor;
import io.meshspan.store.SpanGrouping;
import io.meshspan.store.SpanObserver;
import io.meshspan.store.SpanPredicate;
import io.meshspan.store.SpanProjection;
import io.meshspan.store.SpanRollup;
import io.meshspan.store.SpanRollups;
import io.meshspan.store.TimeRange;
import io.meshspan.store.TraceVisitor;
import io.meshspan.store.model.Status;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;
import java.util.function.Predicate;

/** Sums by minute, within the mesh of the queries. */
public record Rollups(QueryService queries) {
  Optional<List<SpanRollup>> upTo(int most, TimeRange range) {
    return queries.mesh().isEmpty()
        ? queries.store().rollups(range, most)
        : Optional.of(sumSpans(range, name -> true, SpanRollups.upTo(most + 1)))
            .filter(all -> all.size() <= most);
  }

  /** See {@link SpanStore#forEachRollupByService}. */
  public void forEachByService(
      TimeRange range, Predicate<String> names, Consumer<SpanRollup> consumer) {
    if (queries.mesh().isEmpty()) {
      queries.store().forEachRollupByService(range, names, consumer);
    } else {
      sumSpans(range, names, SpanRollups.byService(name -> true)).forEach(consumer);
    }
  }

  /** See {@link SpanStore#forEachRollupByName}. */
  public void forEachByName(
      TimeRange range, Predicate<String> names, Consumer<SpanRollup> consumer) {
    if (queries.mesh().isEmpty()) {
      queries.store().forEachRollupByName(range, names, consumer);
    } else {
      sumSpans(range, names, SpanRollups.byName()).forEach(consumer);
    }
  }

  /**
   * The rollups count errors by status. Passes the groups of spans, by series and minute, whose
   * status code says otherwise, with the number to add to those errors.
   */
  public void correctErrors(
      TimeRange range, Predicate<String> names, ObjLongConsumer<SpanCursor> consumer) {
    Deadline deadline = queries.deadline(4);
    queries.sum(
        new SpanProjection(
            range,
            new SpanPredicate.OnName(names).and(SpanPredicate.hasErrorCode()),
            StatusCodes.KEYS),
        new SpanGrouping(1, SpanRollup.MINUTE_NANOS, true, false, false),
        SpanObserver.asLongAs(
            () -> !deadline.isExpired(),
            spans -> {
              consumer.accept(spans, correctionOf(spans));
              return TraceVisitor.Next.CONTINUE;
            }));
    if (deadline.isExpired()) {
      queries.warnOfTimeLimit("Some errors are counted by a span's status, not by its code.");
    }
  }

  /** Failures minus spans with the status ERROR. The group must start with the status codes. */
  static long correctionOf(SpanCursor spans) {
    Status.Code status = spans.series().status();
    return (SpanOutcome.isFailure(status, spans::attribute) ? spans.count() : 0)
        - (status == Status.Code.ERROR ? spans.count() : 0);
  }

  /** Aggregates spans, because the store's rollups do not distinguish meshes. */
  private List<SpanRollup> sumSpans(TimeRange range, Predicate<String> names, SpanRollups sums) {
    queries.sum(
        SpanProjection.of(range, new SpanPredicate.OnName(names)),
        SpanGrouping.AS_ROLLUPS,
        spans -> {
          sums.add(spans);
          return TraceVisitor.Next.CONTINUE;
        });
    return sums.toList();
  }
}
