package io.meshspan.query.replication;

import static io.meshspan.model.names.EnumValues.REPLICATION_BROKER_STATE_ACTIVE;
import static io.meshspan.model.names.EnumValues.REPLICATION_BROKER_STATE_FENCED;
import static io.meshspan.model.names.EnumValues.REPLICATION_BROKER_STATE_SHUTTING_DOWN;
import static io.meshspan.model.names.EnumValues.REPLICATION_BROKER_STATE_STOPPED;

import io.meshspan.store.model.TraceId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The state of one broker over time. A broker that is frozen or cut off does not learn that it is
 * fenced, so committed changes override its own reports.
 */
final class BrokerStates {
  static final String ACTIVE = REPLICATION_BROKER_STATE_ACTIVE;
  static final String SILENT = "silent";
  static final String UNKNOWN = "";

  /** Longer than the delay of an exporter's batch. */
  static final long MAX_REPORT_AGE = Duration.ofSeconds(10).toNanos();

  /** A longer gap between two reports means that the broker was silent. */
  private static final long MAX_GAP = Duration.ofSeconds(4).toNanos();

  private static final long INTERVAL = Duration.ofSeconds(1).toNanos();

  /** Nodes repeat that a broker is fenced every ten seconds. */
  private static final long OVERRIDE_TIMEOUT = Duration.ofSeconds(25).toNanos();

  private static final Set<String> UNRESPONSIVE = Set.of(REPLICATION_BROKER_STATE_FENCED, SILENT);
  private static final Set<String> IN_SERVICE =
      Set.of(ACTIVE, REPLICATION_BROKER_STATE_SHUTTING_DOWN);

  /**
   * A state of the broker, as one span reports it.
   *
   * @param reporter the node that saw a committed change; "" for a status, and for a watcher
   */
  record Observation(long at, String state, String reporter, TraceId trace) {}

  private final NavigableMap<Long, Observation> changes = new TreeMap<>();
  private final Map<String, String> byReporter = new HashMap<>();
  private final NavigableMap<Long, Boolean> isRunning;
  private String state = UNKNOWN;
  private long overriddenUntil = Long.MIN_VALUE;

  private BrokerStates(NavigableMap<Long, Boolean> isRunning) {
    this.isRunning = isRunning;
  }

  /**
   * Merges a broker's reports with the committed changes.
   *
   * @param broker with its reports in order
   * @param reportTimes times at which any broker of the cluster reported, about one a second
   */
  static BrokerStates of(BrokerSpans broker, NavigableSet<Long> reportTimes) {
    List<StatusReport> reports = broker.reports;
    List<Observation> observations = new ArrayList<>(broker.changes);
    for (int i = 0; i < reports.size(); i++) {
      StatusReport report = reports.get(i);
      observations.add(new Observation(report.at(), report.state(), "", report.trace()));
      boolean isLast = i == reports.size() - 1;
      long next = isLast ? reportTimes.last() : reports.get(i + 1).at();
      boolean isWatched = report.watcherPeriod() > 0; // its gaps say nothing about the broker
      if (next - report.at() > (isLast || isWatched ? report.maxAge() : MAX_GAP)) {
        // If no broker reported, the backend was probably down.
        boolean othersReported =
            !reportTimes.subSet(report.at() + INTERVAL, next - INTERVAL).isEmpty();
        observations.add(
            new Observation(
                report.at() + INTERVAL,
                !isWatched && (isLast || othersReported) ? SILENT : UNKNOWN,
                "",
                report.trace()));
      }
    }
    observations.sort(Comparator.comparingLong(Observation::at));
    BrokerStates states = new BrokerStates(broker.isRunning);
    observations.forEach(states::add);
    return states;
  }

  private void add(Observation observation) {
    if (!observation.reporter().isEmpty()) {
      // A node that is cut off keeps repeating a stale state.
      boolean isRepeat =
          observation.state().equals(byReporter.put(observation.reporter(), observation.state()));
      if (!isRepeat || effectiveState(observation).equals(state)) {
        overriddenUntil = observation.at() + OVERRIDE_TIMEOUT;
        change(observation);
      }
    } else if (isGap(observation.state())
        ? state.equals(ACTIVE)
        : isGap(state) || observation.at() > overriddenUntil) {
      change(observation);
    }
  }

  private static boolean isGap(String state) {
    return state.equals(SILENT) || state.equals(UNKNOWN);
  }

  private void change(Observation observation) {
    if (!effectiveState(observation).equals(state)) {
      state = effectiveState(observation);
      changes.put(
          observation.at(),
          new Observation(observation.at(), state, observation.reporter(), observation.trace()));
    }
  }

  /** A broker that leads nothing is fenced at once when it stops, without shutting down first. */
  private String effectiveState(Observation observation) {
    Map.Entry<Long, Boolean> process = isRunning.floorEntry(observation.at() + INTERVAL);
    boolean hasStopped = process != null && !process.getValue();
    return hasStopped && UNRESPONSIVE.contains(observation.state())
        ? REPLICATION_BROKER_STATE_STOPPED
        : observation.state();
  }

  /** The observation with which the last state began. */
  Optional<Observation> last() {
    return Optional.ofNullable(changes.lastEntry()).map(Map.Entry::getValue);
  }

  /** Whether the last state is the only known one. */
  boolean hasOneState() {
    return changes.size() == 1;
  }

  /** Whether it may lead partitions at a time. */
  boolean isInServiceAt(long time) {
    Map.Entry<Long, Observation> change = changes.floorEntry(time);
    return change != null && IN_SERVICE.contains(change.getValue().state());
  }

  /** Whether its state has not changed shortly before a time. */
  boolean isSettledAt(long time) {
    Long since = changes.floorKey(time);
    return since == null || since.equals(changes.firstKey()) || time - since > MAX_REPORT_AGE;
  }

  /** Adds the known states. The last one lasts until the given time. */
  void addTo(Periods periods, long end) {
    changes.forEach(
        (from, observation) -> {
          Long next = changes.higherKey(from);
          if (!observation.state().equals(UNKNOWN)) {
            periods.add(
                observation.state(),
                from,
                next == null ? Math.max(from, end) : next,
                observation.trace());
          }
        });
  }
}
