package io.meshspan.diagnosis.detect.declared;

import static io.meshspan.diagnosis.support.Times.SECOND;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import io.meshspan.diagnosis.finding.Limit;
import io.meshspan.diagnosis.finding.Limits;
import io.meshspan.diagnosis.report.Reporter;
import io.meshspan.diagnosis.support.BoundedMap;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * Checks {@code converges}. It is violated if one process has kept its value for the rule's {@code
 * for}, while another has reported only different ones.
 */
final class ConvergingValues implements Comparison {
  /** A value counts for at least three batches of an exporter with OpenTelemetry's defaults. */
  private static final long MIN_VALIDITY = 15 * SECOND;

  /** Bounds the work for each span, if every node has another value. */
  private static final int MAX_VALUES = 16;

  /**
   * A node only seems to lag if its spans are late, or its clock is ahead. Each of these times is
   * immune to one of the two, and the last also to both, unless the delay is constant.
   */
  private static final List<ToLongFunction<ReportedValue>> CLOCKS =
      List.of(ReportedValue::end, ReportedValue::at, it -> it.end() + it.sender().clockOffset);

  /** Stands for all clusters together. */
  private static final int ALL = -1;

  private final String same;
  private final boolean hasMembers;
  private final Reporter reporter;
  private final BoundedMap<Key, Senders> byKey;
  private final Set<Senders> disagreeing = new LinkedHashSet<>();

  /** The processes that report one key. */
  private static final class Senders {
    final ComparedGroup group;
    final Map<ComparedProcess, History> histories = new LinkedHashMap<>();
    SpanReport latest;

    /** The start of the violation within each cluster, and of that between {@link #ALL}. */
    Map<Integer, Long> since = Map.of();

    Senders(ComparedGroup group) {
      this.group = group;
    }
  }

  /** What one process has reported without a gap. */
  private static final class History {
    final String epoch;

    /** For each value of the others, the first of this process's latest spans that all lack it. */
    final Map<String, ReportedValue> differsSince = new HashMap<>();

    /** The first of its latest spans that all have its value. */
    ReportedValue first;

    ReportedValue last;

    History(String epoch, ReportedValue first) {
      this.epoch = epoch;
      this.first = first;
      this.last = first;
    }
  }

  /** A change of the attribute {@code same}, such as a term, begins a new history. */
  ConvergingValues(
      String same, boolean hasMembers, Reporter reporter, int maxKeys, Runnable onDropped) {
    this.same = same;
    this.hasMembers = hasMembers;
    this.reporter = reporter;
    this.byKey =
        new BoundedMap<Key, Senders>(maxKeys, it -> it.latest.at(), onDropped, disagreeing::remove)
            .sparing(each -> !each.since.isEmpty());
  }

  @Override
  public void add(Key key, ReportedValue value, SpanReport report) {
    Senders senders = byKey.getOrAdd(key, any -> new Senders(key.group()), value.at());
    senders.latest = report;
    History history = senders.histories.get(value.sender());
    if (history != null && value.end() <= history.last.end()) {
      if (!value.value().equals(history.last.value())) {
        addNone(key, value.sender(), value.end());
      }
      return;
    }
    String epoch = same.isEmpty() ? "" : SpanReport.text(report.get(same));
    long gap = reporter.limits(key.group().findingKey).nanos(Limit.GAP);
    if (history == null || !history.epoch.equals(epoch) || value.end() - history.last.end() > gap) {
      history = new History(epoch, value);
      senders.histories.put(value.sender(), history);
    } else if (!history.last.value().equals(value.value())) {
      history.first = value;
    }
    history.last = value;
    senders
        .histories
        .values()
        .removeIf(each -> value.at() - each.last.at() > Math.max(gap, MIN_VALIDITY));
    compare(senders, history);
  }

  private void compare(Senders senders, History own) {
    Set<String> others = new LinkedHashSet<>();
    for (History each : senders.histories.values()) {
      if (each.last.value().equals(own.last.value())) {
        senders.group.onAgreement(each.last, own.last);
      } else if (others.size() < MAX_VALUES) {
        others.add(each.last.value());
      }
    }
    own.differsSince.keySet().retainAll(others);
    others.forEach(each -> own.differsSince.putIfAbsent(each, own.last));
    if (!others.isEmpty()) {
      disagreeing.add(senders);
    }
  }

  /** Also a span that arrives out of order shows that the value did not last. */
  @Override
  public void addNone(Key key, ComparedProcess sender, long end) {
    Senders senders = byKey.get(key);
    History history = senders == null ? null : senders.histories.get(sender);
    if (history != null && end >= history.first.end()) {
      senders.histories.remove(sender);
    }
  }

  @Override
  public List<Violation> violations(long now) {
    List<Violation> found = new ArrayList<>();
    disagreeing.removeIf(each -> !evaluate(each, now, found));
    return found;
  }

  /** How long a value counts after its arrival. */
  static long validity(Limits limits) {
    return Math.max(limits.nanos(Limit.GAP), MIN_VALIDITY);
  }

  /** Returns false once the processes agree. */
  private boolean evaluate(Senders senders, long now, List<Violation> found) {
    ComparedGroup group = senders.group;
    Limits limits = reporter.limits(group.findingKey);
    long validity = validity(limits);
    List<History> current =
        senders.histories.values().stream()
            .filter(each -> now - each.last.at() <= validity && each.last.sender().run.isRunning())
            .toList();
    Map<Integer, List<History>> clusters =
        current.stream()
            .collect(
                groupingBy(
                    it -> group.memberships.clusterOf(it.last), LinkedHashMap::new, toList()));
    if (clusters.size() > 1) {
      clusters.put(ALL, current);
    }
    clusters
        .values()
        .removeIf(all -> all.stream().map(it -> it.last.value()).distinct().count() < 2);
    Map<Integer, Long> before = senders.since;
    senders.since = new HashMap<>();
    clusters.forEach(
        (number, all) -> {
          // A split outlasts new views. Other values may change too fast to ever be equal.
          OptionalLong since =
              hasMembers && before.containsKey(number)
                  ? OptionalLong.of(before.get(number))
                  : earliestViolation(group, all, limits.nanos(Limit.FOR));
          if (since.isPresent()) {
            long start = before.getOrDefault(number, since.getAsLong());
            senders.since.put(number, start);
            List<ReportedValue> values = all.stream().map(each -> each.last).toList();
            long until = values.stream().mapToLong(ReportedValue::end).max().orElseThrow();
            found.add(
                new Violation(group.findingKey, group, values, senders.latest, start, until, true));
          }
        });
    return !clusters.isEmpty();
  }

  private static OptionalLong earliestViolation(ComparedGroup group, List<History> all, long time) {
    return all.stream()
        .flatMapToLong(
            steady ->
                all.stream()
                    .filter(other -> hasDiffered(steady, other, time))
                    .filter(other -> group.differ(steady.last, other.last))
                    .mapToLong(other -> startOf(steady, other, ReportedValue::end)))
        .min();
  }

  private static boolean hasDiffered(History steady, History other, long time) {
    return other.differsSince.containsKey(steady.last.value())
        && CLOCKS.stream()
            .allMatch(
                clock ->
                    Math.min(clock.applyAsLong(steady.last), clock.applyAsLong(other.last))
                            - startOf(steady, other, clock)
                        >= time);
  }

  private static long startOf(History steady, History other, ToLongFunction<ReportedValue> clock) {
    return Stream.of(steady.first, other.differsSince.get(steady.last.value()))
        .mapToLong(clock)
        .max()
        .orElseThrow();
  }
}
