package io.meshspan.diagnosis.requests.faults;

import io.meshspan.diagnosis.changepoint.ChangeTest;
import io.meshspan.diagnosis.requests.graph.BadRequest;
import io.meshspan.diagnosis.requests.graph.Component;
import io.meshspan.diagnosis.requests.graph.Measure;
import io.meshspan.diagnosis.requests.graph.Signal;
import io.meshspan.diagnosis.requests.graph.TracedService;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** The operations that suffer from a fault, from its culprit up to the entry points. */
final class Impact {
  private static final int MIN_EXAMPLES = 3;

  /** The culprit, the callers whose calls show the fault, and the services that suffer. */
  private final Set<Component> reached = new LinkedHashSet<>();

  private final Set<Signal> harmed = new LinkedHashSet<>();

  /**
   * Follows the bad requests of callers to where they fail or spend their time.
   *
   * @param harms the suspicious signals of {@link Measure#HARM}, by what they blame
   */
  Impact(Fault fault, Map<Component, List<Signal>> harms) {
    Deque<Component> next = new ArrayDeque<>(List.of(fault.culprit));
    // The requests of a caller that is at fault are slow in its calls.
    List<Signal> ofCaller =
        fault.edges().stream()
            .filter(edge -> edge.caller.equals(fault.culprit))
            .flatMap(edge -> harms.getOrDefault(edge.callee, List.of()).stream())
            .filter(each -> each.service.equals(fault.culprit))
            .toList();
    if (fault.kind != FaultKind.QUEUE_DELAY && fault.kind != FaultKind.INCOMPLETE_REQUESTS) {
      reached.add(fault.culprit);
      ofCaller.forEach(each -> add(each, fault, next));
      while (!next.isEmpty()) {
        harms.getOrDefault(next.removeFirst(), List.of()).forEach(each -> add(each, fault, next));
      }
    }
    fault.edges().forEach(edge -> reached.add(edge.caller));
  }

  /** Groups signals of harm by what most of their bad requests blame. */
  static Map<Component, List<Signal>> byBlamed(List<Signal> suspicious) {
    Map<Component, List<Signal>> harms = new HashMap<>();
    for (Signal each : suspicious) {
      List<BadRequest> most =
          each.measure == Measure.HARM && each.shift().evidence() >= ChangeTest.ALARM / 2
              ? Examples.mostFrequent(each.examples(), BadRequest::blamed)
              : List.of();
      if (most.size() >= MIN_EXAMPLES) {
        harms.computeIfAbsent(most.get(0).blamed(), any -> new ArrayList<>()).add(each);
      }
    }
    return harms;
  }

  private void add(Signal harm, Fault fault, Deque<Component> next) {
    if (harm.shift().lastBad() >= fault.since && harmed.add(harm) && reached.add(harm.service)) {
      next.add(harm.service);
    }
  }

  boolean reaches(Component component) {
    return reached.contains(component);
  }

  Set<Component> reached() {
    return reached;
  }

  boolean isHarmful() {
    return !harmed.isEmpty();
  }

  /** The harmed operations of entry points, those with most bad requests first. */
  List<Signal> atEntries(long now) {
    return worstFirst().filter(each -> each.operation().orElseThrow().isEntry(now)).toList();
  }

  /** The worst operation of each service that suffers beyond doubt. */
  Collection<Signal> worstOfEachService() {
    Map<TracedService, Signal> worst = new LinkedHashMap<>();
    worstFirst()
        .filter(each -> each.test.isChanged())
        .forEach(each -> worst.putIfAbsent(each.service, each));
    return worst.values();
  }

  private Stream<Signal> worstFirst() {
    return harmed.stream().sorted(Comparator.comparingLong(each -> -each.shift().badVotes()));
  }
}
