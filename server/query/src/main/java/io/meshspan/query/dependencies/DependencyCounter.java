package io.meshspan.query.dependencies;

import io.meshspan.query.limits.Completeness;
import io.meshspan.query.limits.Deadline;
import io.meshspan.store.ServiceCallObserver;
import io.meshspan.store.TraceVisitor.Next;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Counts calls between services within a time limit. */
final class DependencyCounter implements ServiceCallObserver {
  private static final int CALLS_BETWEEN_CHECKS = 256;

  private final Map<String, Map<String, long[]>> calls = new HashMap<>();
  private final Deadline deadline;
  private int counted;
  private boolean isOutOfTime;

  DependencyCounter(Deadline deadline) {
    this.deadline = deadline;
  }

  @Override
  public Next accept(String caller, String callee, long count) {
    calls.computeIfAbsent(caller, any -> new HashMap<>())
            .computeIfAbsent(callee, any -> new long[1])[0] +=
        count;
    counted++;
    isOutOfTime = counted % CALLS_BETWEEN_CHECKS == 1 && deadline.isExpired();
    return isOutOfTime ? Next.STOP : Next.CONTINUE;
  }

  Dependencies result() {
    List<Dependency> all = new ArrayList<>();
    new TreeMap<>(calls)
        .forEach(
            (caller, callees) ->
                new TreeMap<>(callees)
                    .forEach((callee, count) -> all.add(new Dependency(caller, callee, count[0]))));
    return new Dependencies(all, isOutOfTime ? Completeness.OUT_OF_TIME : Completeness.COMPLETE);
  }
}
