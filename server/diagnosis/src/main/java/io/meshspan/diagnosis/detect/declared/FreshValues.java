package io.meshspan.diagnosis.detect.declared;

import static io.meshspan.diagnosis.support.Times.MILLI;
import static io.meshspan.diagnosis.support.Times.MINUTE;

import io.meshspan.diagnosis.detect.declared.CallOrder.Call;
import io.meshspan.diagnosis.finding.Invariant;
import io.meshspan.diagnosis.support.BoundedMap;
import io.meshspan.diagnosis.support.Times;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Checks {@code never_stale}: no call gets a lower version than one that has ended before it. */
final class FreshValues implements Comparison {
  /** Of each key. Recent calls are kept densely, and older ones sparsely. */
  private static final int MAX_CALLS = 24;

  private final Invariant invariant;
  private final CallOrder order;
  private final BoundedMap<Key, List<Call>> byKey;

  /** Those since the last evaluation. Only a whole batch shows how late its spans are. */
  private final List<Arrival> arrivals = new ArrayList<>();

  private record Arrival(Key key, Call call, SpanReport report) {}

  FreshValues(Invariant invariant, int maxKeys, Runnable onDropped) {
    this.invariant = invariant;
    this.order = new CallOrder(maxKeys);
    this.byKey = new BoundedMap<>(maxKeys, all -> all.get(all.size() - 1).value.at(), onDropped);
  }

  @Override
  public void add(Key key, ReportedValue value, SpanReport report) {
    BigDecimal version;
    try {
      version = new BigDecimal(value.value()); // a double cannot tell nanosecond timestamps apart
    } catch (NumberFormatException e) {
      return;
    }
    long start = Times.bounded(report.span().startEpochNanos());
    if (start <= value.end()) {
      boolean isWrite = invariant.writes().stream().anyMatch(it -> it.test(report::get));
      arrivals.add(new Arrival(key, new Call(value, version, start, isWrite, report), report));
    }
  }

  @Override
  public List<Violation> violations(long now) {
    Map<ComparedProcess, ReportedValue> lastOfBatch = new HashMap<>();
    for (int i = arrivals.size() - 1; i >= 0; i--) {
      Call call = arrivals.get(i).call();
      call.dateBy(
          lastOfBatch.merge(
              call.value.sender(), call.value, (last, own) -> last.at() == own.at() ? last : own));
    }
    arrivals.sort(Comparator.comparingLong(it -> it.call().estimatedEnd));
    Map<ComparedGroup, Violation> found = new HashMap<>();
    for (Arrival each : arrivals) {
      Call call = each.call();
      List<Call> earlier = byKey.getOrAdd(each.key(), any -> new ArrayList<>(2), now);
      Call missed = null;
      boolean isNews = true;
      for (Call other : earlier) {
        int change = call.version.compareTo(other.version);
        if ((change < 0 || (change == 0 && call.isWrite && other.isWrite))
            && (missed == null || (other.isWrite && !missed.isWrite))
            && !other.value.span().equals(call.value.span())
            && order.precedes(other, call)) {
          missed = other;
        } else if (change >= 0 && other.isWrite && !call.isWrite) {
          order.onSeen(other, call);
        }
        isNews &= change > 0 || !other.value.sender().equals(call.value.sender());
      }
      if (missed != null) {
        found.putIfAbsent(each.key().group(), violationOf(missed, each));
      }
      if (isNews) {
        remember(call, earlier);
      }
    }
    arrivals.clear();
    return List.copyOf(found.values());
  }

  private static Violation violationOf(Call missed, Arrival stale) {
    ComparedGroup group = stale.key().group();
    Call call = stale.call();
    return new Violation(
        group.findingKey,
        group,
        List.of(missed.value, call.value),
        stale.report(),
        call.start - CallOrder.gap(missed, call),
        call.start,
        true,
        missed.isWrite);
  }

  private static void remember(Call call, List<Call> all) {
    all.add(call);
    all.sort(Comparator.comparingLong(it -> it.estimatedEnd));
    long newest = all.get(all.size() - 1).estimatedEnd;
    while (all.size() > 2 && newest - all.get(1).estimatedEnd > MINUTE) {
      all.remove(0);
    }
    if (all.size() > MAX_CALLS) {
      int densest = 1;
      double least = Double.MAX_VALUE;
      for (int i = 1; i < all.size() - 1; i++) {
        long from = all.get(i - 1).estimatedEnd;
        double gap = (double) (all.get(i + 1).estimatedEnd - from) / (double) (newest - from + MILLI);
        densest = gap < least ? i : densest;
        least = Math.min(least, gap);
      }
      all.remove(densest);
    }
  }
}
