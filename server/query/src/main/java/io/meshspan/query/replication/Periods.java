package io.meshspan.query.replication;

import io.meshspan.query.replication.Broker.Period;
import io.meshspan.store.model.TraceId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Collects the periods of one broker, and joins those that a chart could not tell apart. */
final class Periods {
  private final long bridged;
  private final List<Period> periods = new ArrayList<>();
  private final Map<String, Integer> newest = new HashMap<>();

  Periods(TimeSteps steps) {
    this.bridged = steps.nanos() / 2;
  }

  /** The periods of one state must come in order. */
  void add(String state, long from, long to, TraceId trace) {
    Integer index = newest.get(state);
    if (index != null && from - periods.get(index).to() <= bridged) {
      Period before = periods.get(index);
      periods.set(index, new Period(state, before.from(), to, before.trace()));
    } else {
      newest.put(state, periods.size());
      periods.add(new Period(state, from, to, trace));
    }
  }

  List<Period> toList() {
    return List.copyOf(periods);
  }
}
