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

/** The operations that suffer from a fault, from its culprit up to the entry points. */
final class Impact {
  /** The culprit, the callers whose calls show the fault, and the services that suffer. */
  private final Set<Component> reached = new LinkedHashSet<>();

  private final List<Harm> harmed = new ArrayList<>();

  /** Follows the symptoms of a fault from callee to caller. */
  Impact(Fault fault, Map<Harm.Symptom, List<Harm>> harms) {
    Set<Harm.Symptom> seen = new LinkedHashSet<>(symptomsOf(fault));
    Deque<Harm> next = new ArrayDeque<>();
    seen.forEach(each -> next.addAll(harms.getOrDefault(each, List.of())));
    // The requests of a caller that is at fault suffer in its calls.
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

  /** The harm to operations of entry points, that with most requests first. */
  List<Harm> atEntries(long now) {
    return worstFirst()
        .filter(each -> each.signal().operation().orElseThrow().isEntry(now))
        .toList();
  }

  /** The worst harm to each service that suffers beyond doubt. */
  Collection<Harm> worstOfEachService() {
    Map<TracedService, Harm> worst = new LinkedHashMap<>();
    worstFirst()
        .filter(each -> each.signal().test.isChanged())
        .forEach(each -> worst.putIfAbsent(each.signal().service, each));
    return worst.values();
  }

  /** An operation that suffers from one fault by several ways counts once. */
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
