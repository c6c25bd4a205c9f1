package io.meshspan.query.replication;

import io.meshspan.query.replication.BrokerStates.Claim;
import io.meshspan.query.replication.Problem.Kind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/** Goes through the reports of a cluster second by second, and finds what was and is wrong. */
final class ClusterHistory {
  private static final long SECOND = Duration.ofSeconds(1).toNanos();

  /** The states of a broker that causes a problem. */
  private static final Map<Kind, String> BLAME =
      Map.of(Kind.STALLED, "stalling", Kind.UNDER_REPLICATED, "out_of_sync");

  private final TimeSteps steps;
  private final NavigableSet<Long> heard = new TreeSet<>();
  private final Map<String, BrokerStates> states = new TreeMap<>(BrokerNames.ORDER);
  private final Map<String, Periods> periods = new HashMap<>();
  private final Map<Integer, Map<Kind, Long>> counts = new TreeMap<>();

  /** The newest report of each broker that is in service. */
  private final Map<String, Report> current = new HashMap<>();

  /** For each problem that lasts, the report with which it began. */
  private final Map<Kind, Report> beginnings = new EnumMap<>(Kind.class);

  private ClusterHistory(TimeSteps steps) {
    this.steps = steps;
  }

  static ClusterHistory of(Map<String, BrokerSpans> brokers, TimeSteps steps) {
    ClusterHistory history = new ClusterHistory(steps);
    NavigableMap<Long, List<Report>> bySecond = new TreeMap<>();
    for (BrokerSpans broker : brokers.values()) {
      broker.reports.sort(Comparator.comparingLong(Report::at));
      for (Report report : broker.reports) {
        bySecond.computeIfAbsent(report.at() / SECOND, any -> new ArrayList<>()).add(report);
      }
    }
    bySecond.values().forEach(reports -> history.heard.add(newest(reports)));
    brokers.forEach(history::addBroker);
    bySecond.values().forEach(history::addSecond);
    return history;
  }

  private static long newest(List<Report> reports) {
    return reports.stream().mapToLong(Report::at).max().orElseThrow();
  }

  private void addBroker(String name, BrokerSpans spans) {
    states.put(name, BrokerStates.of(spans, heard));
    periods.put(name, new Periods(steps));
    states.get(name).addTo(periods.get(name), lastReport().orElse(Long.MIN_VALUE));
  }

  private void addSecond(List<Report> reports) {
    long now = newest(reports);
    reports.forEach(report -> current.put(report.broker(), report));
    current
        .values()
        .removeIf(
            report ->
                now - report.at() > BrokerStates.CURRENT
                    || !states.get(report.broker()).isInServiceAt(now));
    for (Kind kind : Kind.OF_PARTITIONS) {
      long partitions = partitions(kind);
      counts
          .computeIfAbsent(steps.indexOf(now), any -> new EnumMap<>(Kind.class))
          .merge(kind, partitions, Math::max);
      if (partitions == 0) {
        beginnings.remove(kind);
        continue;
      }
      Report evidence = evidence(kind);
      beginnings.putIfAbsent(kind, evidence);
      if (BLAME.containsKey(kind)) {
        for (String suspect : complaints(kind, now).suspects()) {
          if (periods.containsKey(suspect)) {
            periods.get(suspect).add(BLAME.get(kind), now, now + SECOND, evidence.trace());
          }
        }
      }
    }
  }

  /** Every broker counts the offline partitions of the whole cluster. */
  private long partitions(Kind kind) {
    long total = 0;
    for (Report report : current.values()) {
      long partitions = kind.partitionsIn(report);
      total = kind == Kind.OFFLINE ? Math.max(total, partitions) : total + partitions;
    }
    return total;
  }

  private Complaints complaints(Kind kind, long time) {
    return Complaints.of(kind, current.values(), broker -> states.get(broker).isSettledAt(time));
  }

  private Report evidence(Kind kind) {
    return current.values().stream()
        .max(Comparator.comparingLong(kind::partitionsIn))
        .orElseThrow();
  }

  OptionalLong lastReport() {
    return heard.isEmpty() ? OptionalLong.empty() : OptionalLong.of(heard.last());
  }

  Map<Integer, Map<Kind, Long>> counts() {
    return counts;
  }

  Optional<Report> report(String broker) {
    return Optional.ofNullable(current.get(broker));
  }

  String state(String broker) {
    return states.get(broker).last().map(Claim::state).orElse(BrokerStates.UNKNOWN);
  }

  List<Broker.Period> periods(String broker) {
    return periods.get(broker).toList();
  }

  /** Those at the time of the last report, the worst first. */
  List<Problem> problems() {
    List<Problem> problems = new ArrayList<>();
    beginnings.forEach((kind, first) -> problems.add(ofPartitions(kind, first)));
    ofBrokers(Kind.FENCED, "is fenced", "are fenced").ifPresent(problems::add);
    ofBrokers(Kind.SILENT, "has stopped reporting", "have stopped reporting")
        .ifPresent(problems::add);
    problems.sort(Comparator.comparing(Problem::kind));
    return problems;
  }

  private Problem ofPartitions(Kind kind, Report first) {
    long count = partitions(kind);
    Complaints complaints = complaints(kind, heard.last());
    // A stalled partition says how long it has waited.
    long waited = kind == Kind.STALLED ? first.trouble().stalledNanos() : 0;
    return new Problem(
        kind,
        count,
        sentence(kind, count, complaints),
        kind == Kind.OFFLINE ? away() : List.copyOf(complaints.suspects()),
        first.at() - waited,
        waited == 0 && first.at() - heard.first() < SECOND,
        evidence(kind).trace());
  }

  private static String sentence(Kind kind, long count, Complaints complaints) {
    String what =
        switch (kind) {
          case OFFLINE -> count == 1 ? "has no leader" : "have no leader";
          case BELOW_MINIMUM ->
              (count == 1 ? "has" : "have") + " too few in-sync replicas to commit";
          case STALLED -> count == 1 ? "is stalled" : "are stalled";
          default -> count == 1 ? "is under-replicated" : "are under-replicated";
        };
    String sentence = count + (count == 1 ? " partition " : " partitions ") + what;
    if (complaints.followers().isEmpty() || !BLAME.containsKey(kind)) {
      String where = kind == Kind.OFFLINE ? "" : ", on " + BrokerNames.list(complaints.leaders());
      return sentence + where + ".";
    }
    List<String> clauses = new ArrayList<>();
    complaints
        .grouped()
        .forEach(
            (followers, leaders) ->
                clauses.add(
                    kind == Kind.STALLED
                        ? subject(leaders, "waits", "wait") + " for " + BrokerNames.list(followers)
                        : "the in-sync sets of %s lack %s"
                            .formatted(BrokerNames.list(leaders), BrokerNames.list(followers))));
    return sentence + ": " + String.join("; ", clauses) + ".";
  }

  private static String subject(Collection<String> brokers, String singular, String plural) {
    return BrokerNames.list(brokers) + " " + (brokers.size() == 1 ? singular : plural);
  }

  private List<String> away() {
    return brokersIn(state -> !state.equals(BrokerStates.ACTIVE) && !state.isEmpty());
  }

  private List<String> brokersIn(Predicate<String> state) {
    return states.keySet().stream().filter(broker -> state.test(state(broker))).toList();
  }

  private Optional<Problem> ofBrokers(Kind kind, String singular, String plural) {
    List<String> brokers = brokersIn(kind.id()::equals);
    return brokers.stream()
        .map(states::get)
        .min(Comparator.comparingLong(each -> each.last().orElseThrow().at()))
        .map(
            longest ->
                new Problem(
                    kind,
                    brokers.size(),
                    subject(brokers, singular, plural) + ".",
                    brokers,
                    longest.last().orElseThrow().at(),
                    longest.hasOneState(),
                    longest.last().orElseThrow().trace()));
  }
}
