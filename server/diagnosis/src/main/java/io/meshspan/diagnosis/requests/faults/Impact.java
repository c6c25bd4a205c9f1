package io.meshspan.diagnosis.requests.faults;

import io.meshspan.diagnosis.requests.graph.Component;
import io.meshspan.diagnosis.requests.graph.TracedService;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** The operations that a fault affects, from the faulty component up to the entry points. */
final class Impact {
  /** The faulty component, the callers whose calls show the fault, and the affected services. */
  private final Set<Component> reached = new LinkedHashSet<>();

  private final List<Harm> harmed = new ArrayList<>();

  /** Follows the symptoms of a fault from callee to caller. */
  Impact(Fault fault, Map<Harm.Symptom, List<Harm>> harms) {
    Set<Harm.Symptom> seen = new LinkedHashSet<>(symptomsOf(fault));
    Deque<Harm> next = new ArrayDeque<>();
    seen.forEach(each -> next.addAll(harms.getOrDefault(each, List.of())));
    // If the caller is at fault, its own requests are slow in the calls that it makes.
    fault.edges().stream()
        .filter(edge -> edge.caller.equals(fault.culprit))
        .flatMap(
            edge -> harms.getOrDefault(new Harm.Symptom(edge.callee, false), List.of()).stream())
        .filter(each -> each.signal().service.equals(fault.culprit))
        .forEach(next::add);
    reached.add(fault.culprit);
    while (!next.isEmpty()) {
      Harm harm = next.removeFirst();
      if (harm.signal().shift().lastBad() >= fault.since) {
        harmed.add(harm);
        reached.add(harm.signal().service);
        if (seen.add(harm.effect())) {
          next.addAll(harms.getOrDefault(harm.effect(), List.of()));
        }
      }
    }
    fault.edges().forEach(edge -> reached.add(edge.caller));
  }

  private static List<Harm.Symptom> symptomsOf(Fault fault) {
    Harm.Symptom errors = new Harm.Symptom(fault.culprit, true);
    Harm.Symptom waiting = new Harm.Symptom(fault.culprit, false);
    return switch (fault.kind) {
      case SLOW_DEPENDENCY, SLOW_SERVICE, SLOW_CALLS -> List.of(waiting);
      case FAILING_DEPENDENCY, FAILING_REQUESTS -> List.of(errors);
      case UNANSWERED_CALLS -> List.of(waiting, errors);
      case QUEUE_DELAY, INCOMPLETE_REQUESTS -> List.of();
    };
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

  /** Returns the affected operations of entry points, most affected requests first. */
  List<Harm> atEntries(long now) {
    return worstFirst()
        .filter(each -> each.signal().operation().orElseThrow().isEntry(now))
        .toList();
  }

  /** Returns the worst degradation of each service, among those with a confirmed change. */
  Collection<Harm> worstOfEachService() {
    Map<TracedService, Harm> worst = new LinkedHashMap<>();
    worstFirst()
        .filter(each -> each.signal().test.isChanged())
        .forEach(each -> worst.putIfAbsent(each.signal().service, each));
    return worst.values();
  }

  /** Sorts by affected requests. An operation that is affected along several paths counts once. */
  private Stream<Harm> worstFirst() {
    Map<List<Object>, Harm> merged = new LinkedHashMap<>();
    for (Harm each : harmed) {
      merged.merge(
          List.of(each.signal(), each.isFailure()),
          each,
          (one, other) ->
              new Harm(
                  one.signal(),
                  (one.share() >= other.share() ? one : other).examples(),
                  one.share() + other.share()));
    }
    return merged.values().stream().sorted(Comparator.comparingDouble(each -> -each.requests()));
  }
}
