package io.meshspan.testing;

import io.opentelemetry.sdk.trace.data.SpanData;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.IntPredicate;
import java.util.function.Supplier;

/**
 * The recorded spans, and how long to wait for further ones. Immutable.
 *
 * @param ended supplies the spans that have ended
 * @param limit the maximum time to wait; zero for none
 */
record Recorded(Supplier<? extends Collection<SpanData>> ended, Duration limit) {
  private static final long INTERVAL_MILLIS = 5;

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

  private List<SpanData> await(
      String name,
      List<Condition> conditions,
      IntPredicate isEnough,
      BiFunction<List<SpanData>, List<SpanData>, String> report) {
    long end = System.nanoTime() + limit.toNanos();
    while (true) {
      List<SpanData> all = now();
      List<SpanData> found =
          all.stream()
              .filter(span -> span.getName().equals(name))
              .filter(span -> conditions.stream().allMatch(each -> each.holds(span)))
              .toList();
      if (isEnough.test(found.size())) {
        return found;
      }
      if (System.nanoTime() - end >= 0) {
        String waited = limit.isZero() ? "" : "\nWaited for " + limit.toMillis() + " ms.";
        throw new AssertionError(report.apply(all, found) + waited);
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
