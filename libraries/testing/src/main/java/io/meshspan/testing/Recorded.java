package io.meshspan.testing;

import io.opentelemetry.sdk.trace.data.SpanData;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * The recorded spans, and how long to wait for further ones. Immutable.
 *
 * @param ended supplies the spans that have ended
 * @param operations has the clients' calls that are still open, if these are known
 * @param limit the maximum time to wait; zero for none
 * @param isNew whether a notice has not been logged yet
 * @param writesFiles whether a failure writes its diagram
 */
record Recorded(
    Supplier<? extends Collection<SpanData>> ended,
    Optional<StartedOperations> operations,
    Duration limit,
    Predicate<String> isNew,
    boolean writesFiles) {
  private static final long INTERVAL_MILLIS = 5;

  Recorded within(Duration time) {
    return new Recorded(ended, operations, time, isNew, writesFiles);
  }

  Recorded withOpenOperations() {
    return new Recorded(
        () -> operations.map(it -> it.addTo(ended.get())).orElseGet(this::now),
        operations,
        limit,
        isNew,
        writesFiles);
  }

  /** The spans with this name that meet all conditions; at least one. */
  List<SpanData> anyOf(String name, List<Condition> conditions) {
    return await(
        name,
        conditions,
        found -> found > 0,
        (all, found) -> Report.missing(all, name, conditions));
  }

  /** Like {@link #anyOf}, with an exact count. */
  List<SpanData> exactly(int count, String name, List<Condition> conditions) {
    return await(
        name,
        conditions,
        found -> found == count,
        (all, found) -> Report.wrongCount(found, name, count));
  }

  /** Requires that none is violated, and that one has values. Logs those that have none. */
  void satisfy(List<Invariant> invariants) {
    List<Invariant> skipped = new ArrayList<>();
    await(
        all -> {
          OrderedSpans spans = new OrderedSpans(all);
          skipped.clear();
          return invariants.stream()
              .flatMap(each -> each.violationIn(spans, skipped::add).stream())
              .findFirst()
              .or(
                  () ->
                      skipped.size() < invariants.size()
                          ? Optional.empty()
                          : Optional.of(new Failure(Report.nothingToCompare(all, skipped))));
        });
    if (!skipped.isEmpty() && isNew.test(Report.skipped(skipped))) {
      System.getLogger(Invariant.class.getName()).log(Level.INFO, Report.skipped(skipped));
    }
  }

  private List<SpanData> await(
      String name,
      List<Condition> conditions,
      IntPredicate isEnough,
      BiFunction<List<SpanData>, List<SpanData>, String> report) {
    UnaryOperator<List<SpanData>> matching =
        all ->
            all.stream()
                .filter(span -> span.getName().equals(name))
                .filter(span -> conditions.stream().allMatch(each -> each.holds(span)))
                .toList();
    return matching.apply(
        await(
            all ->
                Optional.of(matching.apply(all))
                    .filter(found -> !isEnough.test(found.size()))
                    .map(found -> new Failure(report.apply(all, found)))));
  }

  /** Returns the spans once they give no failure. */
  List<SpanData> await(Function<List<SpanData>, Optional<Failure>> check) {
    long end = System.nanoTime() + limit.toNanos();
    while (true) {
      List<SpanData> all = now();
      Optional<Failure> failure = check.apply(all);
      if (failure.isEmpty()) {
        return all;
      }
      if (System.nanoTime() - end >= 0) {
        String waited = limit.isZero() ? "" : "\nWaited for " + limit.toMillis() + " ms.";
        String files = writesFiles ? FailureFiles.write(all, failure.get()) : "";
        throw new AssertionError(failure.get().message() + waited + files);
      }
      pause();
    }
  }

  private List<SpanData> now() {
    return List.copyOf(ended.get());
  }

  private static void pause() {
    try {
      TimeUnit.MILLISECONDS.sleep(INTERVAL_MILLIS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new AssertionError("interrupted while waiting for spans", e);
    }
  }

  void hasNone(String name) {
    requireNone(now().stream().filter(span -> span.getName().equals(name)).toList(), name);
  }

  void isEmpty() {
    requireNone(now(), "span");
  }

  private static void requireNone(List<SpanData> found, String name) {
    if (!found.isEmpty()) {
      throw new AssertionError(Report.unexpected(found, name));
    }
  }
}
