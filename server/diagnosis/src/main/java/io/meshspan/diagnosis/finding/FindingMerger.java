package io.meshspan.diagnosis.finding;

import static io.meshspan.diagnosis.support.Times.SECOND;

import io.meshspan.diagnosis.finding.FindingState.Event;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Merges the findings that another backend has published with the local ones. Both backends have
 * read the same spans.
 *
 * <p>Published findings keep their ids, incidents and times, but a local finding of the same fault
 * may end one. Other local findings get new ids. They are dropped if they have ended and the other
 * backend had time to find them.
 */
final class FindingMerger {
  /** Two backends see a fault begin and end within this time of each other. */
  private static final long TOLERANCE = 2 * SECOND;

  private final Map<Long, Finding> merged = new LinkedHashMap<>();
  private final Map<Long, Long> ownSince = new HashMap<>();
  private final List<Long> addedIds = new ArrayList<>();

  /** The new id of each local finding, by its old id. */
  private final Map<Long, Long> newIds = new HashMap<>();

  /** The local incidents in which a finding was closed without data. */
  private final Set<Long> unproven = new HashSet<>();

  /**
   * @param evaluatedAt when the other backend last evaluated its rules
   */
  FindingMerger(List<Finding> published, List<Finding> own, long evaluatedAt) {
    published.forEach(each -> merged.put(each.id(), each));
    Map<FindingKey, List<Finding>> byKey =
        published.stream()
            .filter(each -> !each.isWithdrawn())
            .collect(Collectors.groupingBy(FindingMerger::keyOf));
    long lastId = published.stream().mapToLong(Finding::id).max().orElse(0);
    own.stream()
        .filter(each -> !each.isOpen() && each.noDataSince().isPresent())
        .forEach(each -> unproven.add(each.incident()));
    List<Finding> added = new ArrayList<>();
    for (Finding each : own) {
      Optional<Finding> same = sameFault(each, byKey.getOrDefault(keyOf(each), List.of()));
      if (same.isPresent()) {
        match(each, same.get());
      } else if (each.isOpen() || each.foundAt() > evaluatedAt - TOLERANCE) {
        newIds.put(each.id(), ++lastId);
        added.add(each);
      }
    }
    Map<Long, Long> incidents = new HashMap<>();
    for (Finding each : own) {
      Optional.ofNullable(newIds.get(each.id()))
          .map(merged::get)
          .ifPresent(same -> incidents.put(each.incident(), same.incident()));
    }
    added.forEach(each -> add(each, incidents));
  }

  private static FindingKey keyOf(Finding finding) {
    return finding.report().findingKey().stable();
  }

  private static Optional<Finding> sameFault(Finding own, List<Finding> withSameKey) {
    return withSameKey.stream()
        .filter(each -> !endsBefore(each, own) && !endsBefore(own, each))
        .max(Comparator.comparingLong(Finding::id));
  }

  private static boolean endsBefore(Finding one, Finding other) {
    return one.until().orElse(Long.MAX_VALUE) < other.report().since() - TOLERANCE;
  }

  /**
   * Local findings come oldest first, so the latest one decides whether an open fault has ended.
   * One that was closed without data shows no recovery, nor does the rest of its incident. Nor does
   * a hint, or one that has not seen all that must recover.
   */
  private void match(Finding own, Finding published) {
    newIds.put(own.id(), published.id());
    ownSince.put(published.id(), own.report().since());
    if (published.isOpen()) {
      boolean hasRecovered =
          !own.isOpen()
              && !unproven.contains(own.incident())
              && (published.report().isHint() || !own.report().isHint())
              && namesOf(own).containsAll(namesOf(published));
      String by = own.state().acceptedBy();
      Event end = by.isEmpty() ? Event.HEALTHY : Event.ACCEPTED;
      merged.put(
          published.id(),
          hasRecovered ? published.after(end, own.until().getAsLong(), by) : published);
    }
  }

  private static List<Criterion> namesOf(Finding finding) {
    return finding.report().criteria().stream()
        .map(it -> Criterion.of(it.node(), it.name()))
        .toList();
  }

  /**
   * @param incidents the new id of each local incident, by its old id
   */
  private void add(Finding own, Map<Long, Long> incidents) {
    long id = newIds.get(own.id());
    Long cause = own.cause().isPresent() ? newIds.get(own.cause().getAsLong()) : null;
    addedIds.add(id);
    merged.put(
        id,
        new Finding(
            id,
            own.report(),
            own.foundAt(),
            own.state(),
            incidents.computeIfAbsent(own.incident(), first -> newIds.getOrDefault(first, id)),
            cause == null ? OptionalLong.empty() : OptionalLong.of(cause),
            own.changes()));
  }

  /** Oldest first. */
  List<Finding> findings() {
    return List.copyOf(merged.values());
  }

  /** Returns when the matching local finding began, by the id of the published one. */
  Map<Long, Long> ownSince() {
    return Collections.unmodifiableMap(ownSince);
  }

  List<Long> addedIds() {
    return List.copyOf(addedIds);
  }
}
