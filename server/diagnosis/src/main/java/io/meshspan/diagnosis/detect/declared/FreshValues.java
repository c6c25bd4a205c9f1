package io.meshspan.diagnosis.detect.declared;

import static io.meshspan.diagnosis.support.Times.MILLI;
import static io.meshspan.diagnosis.support.Times.MINUTE;

import io.meshspan.diagnosis.detect.declared.CallOrder.Call;
import io.meshspan.diagnosis.support.BoundedMap;
import io.meshspan.diagnosis.support.Times;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Checks {@code never_stale}: no call gets a lower version than one that has ended before it. */
final class FreshValues implements Comparison {
  /** Of each key. Recent calls are kept densely, and older ones sparsely. */
  private static final int MAX_CALLS = 24;

  private final CallOrder order;
  private final BoundedMap<Key, List<Call>> byKey;

  /** Those since the last evaluation. Only a whole batch shows how late its spans are. */
  private final List<Arrival> arrivals = new ArrayList<>();

  /** For each two clients, their clearest violation that a step of a clock may still explain. */
  private final Map<List<ComparedProcess>, Suspect> suspects = new LinkedHashMap<>();

  private record Arrival(Key key, Call call, SpanReport report) {}

  private static final class Suspect {
    final Call earlier;
    final Arrival later;
    boolean isCertain;

    Suspect(Call earlier, Arrival later) {
      this.earlier = earlier;
      this.later = later;
      isCertain = CallOrder.isCertain(earlier, later.call());
    }

    long gap() {
      return CallOrder.gap(earlier, later.call());
    }

    Violation violation() {
      ComparedGroup group = later.key().group();
      Call call = later.call();
      return new Violation(
          group.findingKey,
          group,
          List.of(earlier.value, call.value),
          later.report(),
          call.start - gap(),
          call.start,
          true);
    }
  }

  FreshValues(int maxKeys, Runnable onDropped) {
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
      arrivals.add(new Arrival(key, new Call(value, version, start, report), report));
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
    arrivals.forEach(each -> compare(each, now));
    arrivals.clear();
    List<Violation> found =
        suspects.values().stream().filter(it -> it.isCertain).map(Suspect::violation).toList();
    suspects.values().removeIf(it -> it.isCertain || now - it.later.report().at() > MINUTE);
    return found;
  }

  private void compare(Arrival arrival, long now) {
    Call call = arrival.call();
    ComparedGroup group = arrival.key().group();
    List<Call> earlier = byKey.getOrAdd(arrival.key(), any -> new ArrayList<>(2), now);
    Call missed = null;
    boolean isNews = true;
    for (Call other : earlier) {
      int change = call.version.compareTo(other.version);
      if ((change < 0 || (change == 0 && call.value.isWrite() && other.value.isWrite()))
          && (missed == null || (other.value.isWrite() && !missed.value.isWrite()))
          && order.precedes(other, call)
          && group.isContinuous(other.value, call.value)) {
        missed = other;
      } else if (change >= 0 && other.value.isWrite() && (change > 0 || !call.value.isWrite())) {
        order.onSeen(other, call);
        Suspect suspect = suspects.get(List.of(other.value.sender(), call.value.sender()));
        if (suspect != null) {
          suspect.isCertain |=
              CallOrder.confirms(other, call, suspect.earlier, suspect.later.call());
        }
      }
      isNews &= change > 0 || !other.value.sender().equals(call.value.sender());
    }
    if (missed != null) {
      suspects.merge(
          List.of(missed.value.sender(), call.value.sender()),
          new Suspect(missed, arrival),
          (old, next) -> !old.isCertain && (next.isCertain || next.gap() > old.gap()) ? next : old);
    }
    if (isNews) {
      remember(call, earlier);
    }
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
        double gap =
            (double) (all.get(i + 1).estimatedEnd - from) / (double) (newest - from + MILLI);
        densest = gap < least ? i : densest;
        least = Math.min(least, gap);
      }
      all.remove(densest);
    }
  }
}
