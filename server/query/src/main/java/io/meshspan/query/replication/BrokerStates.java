package io.meshspan.query.replication;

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
 * fenced, so committed changes overrule its own reports.
 */
final class BrokerStates {
  static final String ACTIVE = "active";
  static final String SILENT = "silent";
  static final String UNKNOWN = "";

  /** A report counts this long. It covers the time that exporters wait with a batch. */
  static final long CURRENT = Duration.ofSeconds(10).toNanos();

  /** Between two reports. */
  private static final long SILENCE = Duration.ofSeconds(4).toNanos();

  private static final long INTERVAL = Duration.ofSeconds(1).toNanos();

  /** Nodes repeat that a broker is fenced every ten seconds. */
  private static final long OVERRULING = Duration.ofSeconds(25).toNanos();

  private static final Set<String> MISSED = Set.of("fenced", SILENT);
  private static final Set<String> IN_SERVICE = Set.of(ACTIVE, "shutting_down");

  /**
   * A statement about the broker.
   *
   * @param reporter the node that saw a committed change; "" for the broker's own status
   */
  record Claim(long at, String state, String reporter, TraceId trace) {}

  private final NavigableMap<Long, Claim> changes = new TreeMap<>();
  private final Map<String, String> byReporter = new HashMap<>();
  private final NavigableMap<Long, Boolean> isRunning;
  private String state = UNKNOWN;
  private long overruledUntil = Long.MIN_VALUE;

  private BrokerStates(NavigableMap<Long, Boolean> isRunning) {
    this.isRunning = isRunning;
  }

  /**
   * Merges a broker's reports with the committed changes.
   *
   * @param broker with its reports in order
   * @param heard times at which any broker of the cluster reported, about one a second
   */
  static BrokerStates of(BrokerSpans broker, NavigableSet<Long> heard) {
    List<Report> reports = broker.reports;
    List<Claim> claims = new ArrayList<>(broker.changes);
    for (int i = 0; i < reports.size(); i++) {
      Report report = reports.get(i);
      claims.add(new Claim(report.at(), report.state(), "", report.trace()));
      boolean isLast = i == reports.size() - 1;
      long next = isLast ? heard.last() : reports.get(i + 1).at();
      if (next - report.at() > (isLast ? CURRENT : SILENCE)) {
        // If no broker was heard, it is more likely that the backend was away.
        boolean isAlone = !heard.subSet(report.at() + INTERVAL, next - INTERVAL).isEmpty();
        claims.add(
            new Claim(
                report.at() + INTERVAL, isLast || isAlone ? SILENT : UNKNOWN, "", report.trace()));
      }
    }
    claims.sort(Comparator.comparingLong(Claim::at));
    BrokerStates states = new BrokerStates(broker.isRunning);
    claims.forEach(states::add);
    return states;
  }

  private void add(Claim claim) {
    if (!claim.reporter().isEmpty()) {
      // A node that is cut off repeats what it knew last.
      boolean isRepeat = claim.state().equals(byReporter.put(claim.reporter(), claim.state()));
      if (!isRepeat || shown(claim).equals(state)) {
        overruledUntil = claim.at() + OVERRULING;
        change(claim);
      }
    } else if (isGap(claim.state())
        ? state.equals(ACTIVE)
        : isGap(state) || claim.at() > overruledUntil) {
      change(claim);
    }
  }

  private static boolean isGap(String state) {
    return state.equals(SILENT) || state.equals(UNKNOWN);
  }

  private void change(Claim claim) {
    if (!shown(claim).equals(state)) {
      state = shown(claim);
      changes.put(claim.at(), new Claim(claim.at(), state, claim.reporter(), claim.trace()));
    }
  }

  /** A broker that leads nothing is fenced at once when it stops, without shutting down first. */
  private String shown(Claim claim) {
    Map.Entry<Long, Boolean> process = isRunning.floorEntry(claim.at() + INTERVAL);
    boolean hasStopped = process != null && !process.getValue();
    return hasStopped && MISSED.contains(claim.state()) ? "stopped" : claim.state();
  }

  /** The claim with which the last state began. */
  Optional<Claim> last() {
    return Optional.ofNullable(changes.lastEntry()).map(Map.Entry::getValue);
  }

  /** Whether no state before the last one is known. */
  boolean hasOneState() {
    return changes.size() == 1;
  }

  /** Whether it may lead partitions at a time. */
  boolean isInServiceAt(long time) {
    Map.Entry<Long, Claim> change = changes.floorEntry(time);
    return change != null && IN_SERVICE.contains(change.getValue().state());
  }

  /** Whether its state has not changed shortly before a time. */
  boolean isSettledAt(long time) {
    Long since = changes.floorKey(time);
    return since == null || since.equals(changes.firstKey()) || time - since > CURRENT;
  }

  /** Adds the known states. The last one lasts until the given time. */
  void addTo(Periods periods, long end) {
    changes.forEach(
        (from, claim) -> {
          Long next = changes.higherKey(from);
          if (!claim.state().equals(UNKNOWN)) {
            periods.add(
                claim.state(), from, next == null ? Math.max(from, end) : next, claim.trace());
          }
        });
  }
}
