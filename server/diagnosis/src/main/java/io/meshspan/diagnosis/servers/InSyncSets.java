package io.meshspan.diagnosis.servers;

import static io.meshspan.diagnosis.support.Times.MINUTE;
import static io.meshspan.diagnosis.support.Times.SECOND;

import io.meshspan.diagnosis.finding.Confidence;
import io.meshspan.diagnosis.finding.SpanRef;
import io.meshspan.diagnosis.finding.Topic;
import io.meshspan.diagnosis.node.Node;
import io.meshspan.diagnosis.support.Attributes;
import io.meshspan.diagnosis.support.Times;
import io.meshspan.diagnosis.verdict.Reporter;
import io.meshspan.diagnosis.verdict.Sentence;
import io.meshspan.diagnosis.verdict.Statement;
import io.meshspan.diagnosis.verdict.Verdict;
import io.meshspan.store.model.Span;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the broker that makes in-sync sets shrink, {@code out-of-sync}, or shrink again and again,
 * {@code flapping-in-sync}. A broker that restarts leaves the sets and needs time to catch up,
 * which is no fault.
 */
final class InSyncSets {
  static final String LACKING = "replication.out_of_sync.brokers";
  private static final String COUNT = "replication.partitions.under_replicated";
  private static final Set<String> ANNOUNCED =
      Set.of("shutting_down", "stopped", "starting", "unregistered");

  /** The time in which the other leaders report, and a broker's announced stop arrives. */
  private static final long SETTLING = 3 * SECOND;

  private static final long CATCHING_UP = 30 * MINUTE;
  private static final int MIN_FLAPS = 3;
  private static final long FLAPS_WITHIN = 10 * MINUTE;

  private final Brokers brokers;
  private final Reporter reporter;
  private final Episodes outOfSync;
  private final Map<Lag, Latest> removals = new LinkedHashMap<>();
  private final Map<String, Latest> dropped = new HashMap<>();
  private final Map<String, Long> lackingSince = new HashMap<>();
  private final Map<String, Deque<Latest>> flaps = new HashMap<>();
  private final Set<String> returned = new HashSet<>();

  InSyncSets(Brokers brokers, Reporter reporter) {
    this.brokers = brokers;
    this.reporter = reporter;
    this.outOfSync = new Episodes(reporter, 0);
  }

  void onChange(Span span, Node node, long now) {
    String follower = Brokers.nameIn(span, "replication.follower.id");
    String change = Attributes.text(span, "replication.in_sync.change");
    if (change.equals("added") && returned.size() < Brokers.MAX_BROKERS) {
      returned.add(follower);
      returned.add(node.name());
    } else if (change.equals("removed")
        && removals.size() < Brokers.MAX_BROKERS
        && !ANNOUNCED.contains(Attributes.text(span, "replication.broker.state"))) {
      removals.putIfAbsent(new Lag(node.name(), follower), new Latest(node, span, now));
    }
  }

  void evaluate(List<Latest> statuses, long now) {
    if (removals.values().stream().anyMatch(each -> now - each.at() >= SETTLING)) {
      judgeRemovals(now);
    }
    Set<String> lacking =
        statuses.stream().flatMap(each -> each.names(LACKING).stream()).collect(Collectors.toSet());
    dropped.keySet().retainAll(lacking);
    lackingSince.keySet().retainAll(lacking);
    for (String follower : lacking) {
      lackingSince.putIfAbsent(follower, now);
      if (brokers.isRestarting(follower, now)) {
        lackingSince.put(follower, now);
      }
    }
    Predicate<String> isFault =
        follower ->
            dropped.containsKey(follower)
                || now - lackingSince.get(follower) > CATCHING_UP
                || reporter.isOpen(topic(follower));
    for (Harm harm :
        Harm.byCause(
            statuses,
            each -> each.names(LACKING).stream().filter(isFault).toList(),
            name -> isSuspect(name, now))) {
      report(harm, now);
    }
    outOfSync.endUnseen(now);
    flaps.values().forEach(recent -> recent.removeIf(each -> now - each.at() > FLAPS_WITHIN));
    flaps.values().removeIf(Deque::isEmpty);
  }

  private Topic topic(String broker) {
    return brokers.topic("out-of-sync", broker);
  }

  /** A broker stays the cause while it catches up. */
  boolean isSuspect(String broker, long now) {
    return brokers.hasOwnFault(broker, now) || outOfSync.isOpen(topic(broker));
  }

  private void report(Harm harm, long now) {
    List<Latest> removed =
        harm.followers().stream().map(dropped::get).filter(Objects::nonNull).toList();
    long since =
        removed.stream()
            .mapToLong(each -> each.span().endEpochNanos())
            .min()
            .orElseGet(
                () ->
                    harm.lastSeen()
                        - (now
                            - harm.followers().stream()
                                .mapToLong(lackingSince::get)
                                .min()
                                .orElseThrow()));
    Statement partitions = harm.partitions(COUNT, "replication.under_replicated.names");
    Statement statement =
        harm.isOfLeader()
            ? Sentence.LEADER_DROPS.with(harm.cause(), harm.followers(), partitions)
            : Sentence.OUT_OF_SYNC.with(harm.cause(), partitions);
    List<SpanRef> evidence =
        Stream.concat(removed.stream().map(Latest::ref), harm.evidence().stream()).toList();
    outOfSync.see(
        new Verdict(
            topic(harm.cause()), Confidence.CERTAIN, since, harm.lastSeen(), statement, evidence),
        harm.count(COUNT),
        now);
  }

  private void judgeRemovals(long now) {
    removals.keySet().removeIf(lag -> brokers.isRestarting(lag.follower(), now));
    removals.forEach((lag, removal) -> dropped.putIfAbsent(lag.follower(), removal));
    Lag.byCause(removals.keySet(), name -> isSuspect(name, now))
        .forEach(
            (cause, lags) ->
                countFlap(
                    cause,
                    removals.get(lags.get(0)),
                    lags.stream().noneMatch(lag -> lag.follower().equals(cause)),
                    now));
    removals.clear();
  }

  private void countFlap(String cause, Latest removal, boolean isLeader, long now) {
    Deque<Latest> recent = flaps.computeIfAbsent(cause, any -> new ArrayDeque<>());
    long startedAt = brokers.node(cause).map(Node::startedAt).orElse(Times.NEVER);
    recent.removeIf(each -> each.at() < startedAt);
    // Leaders drop a follower one after the other. That is one flap, until it was back.
    if (!returned.remove(cause) && !recent.isEmpty()) {
      return;
    }
    recent.addLast(removal);
    if (recent.size() >= MIN_FLAPS) {
      long since = recent.peekFirst().span().endEpochNanos();
      long until = removal.span().endEpochNanos();
      Statement statement =
          (isLeader ? Sentence.LEADER_FLAPS : Sentence.FLAPS)
              .with(cause, recent.size(), Duration.ofNanos(until - since));
      // It becomes a fault with this flap, and belongs to the incident that has caused it.
      Verdict verdict =
          new Verdict(
              brokers.topic("flapping-in-sync", cause),
              Confidence.CERTAIN,
              until,
              until,
              statement,
              recent.stream().map(Latest::ref).toList());
      reporter.report(
          verdict,
          Math.max(MINUTE, 2 * (removal.at() - recent.peekFirst().at()) / (recent.size() - 1)),
          now);
    }
  }
}
