package io.meshspan.diagnosis.detect.declared;

import static io.meshspan.diagnosis.detect.declared.RisingValues.RESTART_CONFIRMED_AFTER;
import static io.meshspan.diagnosis.support.Times.MINUTE;
import static io.meshspan.diagnosis.support.Times.NEVER;

import io.meshspan.diagnosis.finding.Limit;
import io.meshspan.diagnosis.report.Reporter;
import io.meshspan.diagnosis.support.BoundedMap;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Checks {@code unique}: all spans with one key have the same value. */
final class UniqueValues implements Comparison {
  /** Late spans may confirm a conflict for this long. It is reported throughout. */
  static final long CONFIRMATION = MINUTE;

  // A sentence has no room for more.
  private static final int MAX_SIDES = 4;
  private static final int MAX_SENDERS = 8;

  private final Reporter reporter;
  private final boolean isPerNode;
  private final int maxKeys;
  private final BoundedMap<Key, List<Side>> byKey;
  private final Map<Key, Conflict> conflicts = new LinkedHashMap<>();

  /** One value, with the latest span of each process that has reported it. */
  private static final class Side {
    final List<ReportedValue> values = new ArrayList<>(1);
    long lastAt = NEVER;
    int spans;

    /** Whether the sender has reported this value earlier. */
    boolean isRepeatedBy(ReportedValue value) {
      return values.stream()
          .anyMatch(each -> each.sender().equals(value.sender()) && each.end() < value.end());
    }

    void add(ReportedValue value) {
      boolean isKnown =
          values.stream()
              .anyMatch(each -> each.sender().equals(value.sender()) && each.end() >= value.end());
      if (!isKnown) {
        values.removeIf(each -> each.sender().equals(value.sender()));
        if (values.size() == MAX_SENDERS) {
          values.remove(0);
        }
        values.add(value);
        spans++;
        lastAt = value.at();
      }
    }
  }

  /** The time {@code at} is when the sides last took turns, by the backend's clock. */
  private record Conflict(List<Side> sides, SpanReport example, long since, long at) {
    boolean hasEnded(long now) {
      return now - at > CONFIRMATION;
    }
  }

  /**
   * @param isPerNode whether the key names the node. Two of its processes are then compared only if
   *     one has replaced the other, since a second cluster may use the same IDs.
   */
  UniqueValues(Reporter reporter, boolean isPerNode, int maxKeys, Runnable onDropped) {
    this.reporter = reporter;
    this.isPerNode = isPerNode;
    this.maxKeys = maxKeys;
    this.byKey = new BoundedMap<>(maxKeys, sides -> sides.get(sides.size() - 1).lastAt, onDropped);
  }

  @Override
  public void add(Key key, ReportedValue value, SpanReport report) {
    List<Side> sides = byKey.getOrAdd(key, any -> new ArrayList<>(1), value.at());
    key.group().keys += sides.isEmpty() ? 1 : 0;
    boolean isSecond = sides.size() == 1 && sides.get(0).values.size() == 1;
    key.group().sharedKeys +=
        isSecond && !sides.get(0).values.get(0).node().equals(value.node()) ? 1 : 0;
    Side side =
        sides.stream()
            .filter(each -> each.values.get(0).value().equals(value.value()))
            .findFirst()
            .orElseGet(Side::new);
    side.values.forEach(each -> key.group().onAgreement(each, value));
    boolean isKnown = side.spans > 0;
    boolean isRepeated = side.isRepeatedBy(value);
    side.add(value);
    if (sides.isEmpty() || !sides.get(sides.size() - 1).equals(side)) {
      sides.remove(side);
      sides.add(side);
      if (sides.size() > MAX_SIDES) {
        sides.remove(1);
      }
      // A violation that has ended is not revived by a restarted node that replays its log, nor by
      // a new value that contradicts neither side.
      boolean isNews =
          conflicts.containsKey(key)
              || (isKnown
                  ? isRepeated
                  : sides.size() == 2
                      || sides.stream().anyMatch(it -> contradict(key.group(), side, it)));
      if (isNews && reporter.admits(conflicts.size(), maxKeys)) {
        long since = conflicts.containsKey(key) ? conflicts.get(key).since() : value.end();
        conflicts.put(key, new Conflict(sides, report, since, value.at()));
      }
    }
  }

  @Override
  public List<Violation> violations(long now) {
    conflicts.forEach(
        (key, conflict) -> {
          if (conflict.hasEnded(now)) {
            retire(key, conflict);
          }
        });
    conflicts.values().removeIf(each -> each.hasEnded(now));
    // The oldest conflict of a group stands for all.
    Map<ComparedGroup, Violation> found = new LinkedHashMap<>();
    conflicts.forEach(
        (key, conflict) -> {
          boolean isDue = !isPerNode || now - conflict.at() >= RESTART_CONFIRMED_AFTER;
          if (isDue && (!found.containsKey(key.group()) || !found.get(key.group()).isRepeated())) {
            violationOf(key.group(), conflict).forEach(each -> found.put(key.group(), each));
          }
        });
    return List.copyOf(found.values());
  }

  /** The sides of a confirmed violation stay, so that a replay can be told from a third value. */
  private void retire(Key key, Conflict conflict) {
    Optional<Violation> violation = violationOf(key.group(), conflict).findAny();
    if (violation.isEmpty()) {
      conflict.sides().subList(0, conflict.sides().size() - 1).clear();
    } else if (!violation.get().isRepeated()) {
      byKey.remove(key); // any of its values may be the wrong one
    }
  }

  private Stream<Violation> violationOf(ComparedGroup group, Conflict conflict) {
    List<Side> sides =
        conflict.sides().stream()
            .filter(one -> conflict.sides().stream().anyMatch(it -> contradict(group, one, it)))
            .toList();
    if (sides.isEmpty()) {
      return Stream.empty();
    }
    double needed = reporter.limits(group.findingKey).value(Limit.REPORTS);
    return Stream.of(
        new Violation(
            group.findingKey,
            group,
            sides.stream().flatMap(each -> each.values.stream()).toList(),
            conflict.example(),
            conflict.since(),
            Math.max(conflict.since(), conflict.example().span().endEpochNanos()),
            sides.stream().filter(each -> each.spans >= needed).count() > 1));
  }

  private boolean contradict(ComparedGroup group, Side one, Side other) {
    return one.values.stream()
        .anyMatch(
            first ->
                other.values.stream()
                    .filter(
                        it -> group.memberships.clusterOf(it) == group.memberships.clusterOf(first))
                    .filter(it -> !it.node().isRetired() && !first.node().isRetired())
                    .filter(it -> !isPerNode || !it.sender().runsBeside(first.sender()))
                    .anyMatch(it -> group.differ(first, it) && group.isContinuous(first, it)));
  }
}
