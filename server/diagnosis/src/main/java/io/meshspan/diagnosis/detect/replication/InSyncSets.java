package io.meshspan.diagnosis.detect.replication;

import static io.meshspan.diagnosis.support.Times.MINUTE;
import static io.meshspan.diagnosis.support.Times.SECOND;
import static io.meshspan.model.names.AttributeNames.REPLICATION_BROKER_STATE;
import static io.meshspan.model.names.AttributeNames.REPLICATION_FOLLOWER_ID;
import static io.meshspan.model.names.AttributeNames.REPLICATION_IN_SYNC_CHANGE;
import static io.meshspan.model.names.EnumValues.REPLICATION_BROKER_STATE_SHUTTING_DOWN;
import static io.meshspan.model.names.EnumValues.REPLICATION_BROKER_STATE_STARTING;
import static io.meshspan.model.names.EnumValues.REPLICATION_BROKER_STATE_STOPPED;
import static io.meshspan.model.names.EnumValues.REPLICATION_BROKER_STATE_UNREGISTERED;
import static io.meshspan.model.names.EnumValues.REPLICATION_IN_SYNC_CHANGE_ADDED;
import static io.meshspan.model.names.EnumValues.REPLICATION_IN_SYNC_CHANGE_REMOVED;
import static io.meshspan.model.replication.PartitionFault.UNDER_REPLICATED;

import io.meshspan.diagnosis.finding.Confidence;
import io.meshspan.diagnosis.finding.Criterion;
import io.meshspan.diagnosis.finding.FindingKey;
import io.meshspan.diagnosis.finding.FindingReport;
import io.meshspan.diagnosis.finding.Health;
import io.meshspan.diagnosis.finding.SpanRef;
import io.meshspan.diagnosis.report.Detection;
import io.meshspan.diagnosis.report.Reporter;
import io.meshspan.diagnosis.report.Sentence;
import io.meshspan.diagnosis.report.Statement;
import io.meshspan.diagnosis.report.SustainedFindings;
import io.meshspan.diagnosis.support.Attributes;
import io.meshspan.diagnosis.support.Times;
import io.meshspan.diagnosis.topology.node.Node;
import io.meshspan.diagnosis.topology.node.ReceivedSpan;
import io.meshspan.model.names.KindNames;
import io.meshspan.model.replication.ClusterSnapshot;
import io.meshspan.model.replication.ClusterSnapshot.Blame;
import io.meshspan.model.replication.ReplicaLag;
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
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the broker that makes in-sync sets shrink, {@code out-of-sync}, or shrink again and again,
 * {@code flapping-in-sync}. A broker that restarts leaves the sets and needs time to catch up,
 * which is no fault.
 */
final class InSyncSets {
  /** The states of a broker that leaves the in-sync sets on purpose. */
  private static final Set<String> PLANNED_STATES =
      Set.of(
          REPLICATION_BROKER_STATE_SHUTTING_DOWN,
          REPLICATION_BROKER_STATE_STOPPED,
          REPLICATION_BROKER_STATE_STARTING,
          REPLICATION_BROKER_STATE_UNREGISTERED);

  /** Removals are collected this long, until the other leaders' spans and a planned stop arrive. */
  private static final long REMOVAL_DELAY = 3 * SECOND;

  /** After a restart, a broker may be out of sync this long without a finding. */
  private static final long MAX_CATCH_UP = 30 * MINUTE;

  /** Filling a new disk takes hours. A broker that rejoins some set this often makes progress. */
  private static final long PROGRESS_INTERVAL = 10 * MINUTE;

  /** A removal that has not arrived within this time happened before anybody watched. */
  private static final long UNSEEN_DELAY = 10 * SECOND;

  private static final long FLAPS_WITHIN = 10 * MINUTE;

  private final Brokers brokers;
  private final Reporter reporter;
  private final SustainedFindings outOfSync;
  private final Map<ReplicaLag, ReceivedSpan> removals = new LinkedHashMap<>();
  private final Map<String, ReceivedSpan> dropped = new HashMap<>();
  private final Map<String, Long> outOfSyncSince = new HashMap<>();
  private final Map<String, Long> rejoinedAt = new HashMap<>();
  private final Map<String, Deque<ReceivedSpan>> flaps = new HashMap<>();
  private final Set<String> returned = new HashSet<>();

  InSyncSets(Brokers brokers, Reporter reporter) {
    this.brokers = brokers;
    this.reporter = reporter;
    this.outOfSync = new SustainedFindings(reporter);
  }

  void onChange(Span span, Node node, long now) {
    String follower = Brokers.nameIn(span, REPLICATION_FOLLOWER_ID);
    String change = Attributes.text(span, REPLICATION_IN_SYNC_CHANGE);
    if (change.equals(REPLICATION_IN_SYNC_CHANGE_ADDED) && returned.size() < Brokers.MAX_BROKERS) {
      rejoinedAt.put(follower, now);
      returned.add(follower);
      returned.add(node.name());
    } else if (change.equals(REPLICATION_IN_SYNC_CHANGE_REMOVED)
        && removals.size() < Brokers.MAX_BROKERS
        && !PLANNED_STATES.contains(Attributes.text(span, REPLICATION_BROKER_STATE))) {
      removals.putIfAbsent(
          new ReplicaLag(node.name(), follower), new ReceivedSpan(node, span, now));
    }
  }

  void evaluate(ClusterSnapshot<ReceivedStatus> cluster, long now) {
    if (removals.values().stream().anyMatch(each -> now - each.at() >= REMOVAL_DELAY)) {
      evaluateRemovals(now);
    }
    Set<String> missing =
        cluster.reporting(UNDER_REPLICATED).stream()
            .flatMap(each -> each.outOfSync().stream())
            .collect(Collectors.toSet());
    dropped.keySet().retainAll(missing);
    rejoinedAt.keySet().retainAll(missing);
    outOfSyncSince.keySet().retainAll(missing);
    for (String follower : missing) {
      outOfSyncSince.putIfAbsent(follower, now);
      if (brokers.isRestarting(follower, now)) {
        outOfSyncSince.put(follower, now);
      }
    }
    Set<String> faulty =
        missing.stream().filter(follower -> isFault(follower, now)).collect(Collectors.toSet());
    cluster
        .blame(UNDER_REPLICATED, faulty::contains, name -> isSuspect(name, now))
        .forEach(blame -> report(blame, now));
    outOfSync.forgetUnseen();
    flaps.values().forEach(recent -> recent.removeIf(each -> now - each.at() > FLAPS_WITHIN));
    flaps.values().removeIf(Deque::isEmpty);
  }

  private boolean isFault(String follower, long now) {
    if (dropped.containsKey(follower) || reporter.isOpen(findingKey(follower))) {
      return true;
    }
    return now - rejoinedAt.getOrDefault(follower, Times.NEVER) > PROGRESS_INTERVAL
        && (now - outOfSyncSince.get(follower) > MAX_CATCH_UP || wasDroppedUnseen(follower, now));
  }

  /** Whether a follower left the sets before an attach, or the backend's start, by a fault. */
  private boolean wasDroppedUnseen(String follower, long now) {
    return now - outOfSyncSince.get(follower) > UNSEEN_DELAY
        && (reporter.isOpen(brokers.findingKey(KindNames.FENCED_BROKER, follower))
            || brokers.hasRunFor(follower, MAX_CATCH_UP, now));
  }

  private FindingKey findingKey(String broker) {
    return brokers.findingKey(KindNames.OUT_OF_SYNC, broker);
  }

  /** Whether a broker has a fault of its own, or is still catching up after one. */
  boolean isSuspect(String broker, long now) {
    return brokers.hasOwnFault(broker, now) || outOfSync.isOpen(findingKey(broker));
  }

  private void report(Blame<ReceivedStatus> blame, long now) {
    long end = ReceivedStatus.latestEnd(blame.leaders());
    List<ReceivedSpan> removed =
        blame.followers().stream().map(dropped::get).filter(Objects::nonNull).toList();
    long since =
        removed.stream()
            .mapToLong(each -> each.span().endEpochNanos())
            .min()
            .orElseGet(() -> sinceWithoutRemoval(blame, end, now));
    Statement partitions = ReceivedStatus.describe(blame.leaders(), UNDER_REPLICATED);
    String sets = brokers.words().inSyncSets();
    Statement statement =
        blame.isLeader()
            ? Sentence.LEADER_DROPS.with(blame.broker(), blame.followers(), partitions, sets)
            : Sentence.OUT_OF_SYNC.with(blame.broker(), partitions, sets);
    List<SpanRef> evidence =
        Stream.concat(
                removed.stream().map(ReceivedSpan::ref),
                ReceivedStatus.evidence(blame.leaders()).stream())
            .toList();
    outOfSync.accept(
        new Detection(
            findingKey(blame.broker()),
            Confidence.CERTAIN,
            since,
            end,
            statement,
            evidence,
            ReceivedStatus.criteria(blame)),
        ReceivedStatus.sum(blame.leaders(), UNDER_REPLICATED),
        now);
  }

  /** A fenced broker's finding has the same start, so that both are one incident. */
  private long sinceWithoutRemoval(Blame<ReceivedStatus> blame, long end, long now) {
    long firstSeen = blame.followers().stream().mapToLong(outOfSyncSince::get).min().orElseThrow();
    return reporter
        .find(brokers.findingKey(KindNames.FENCED_BROKER, blame.broker()))
        .map(FindingReport::since)
        .orElse(end - (now - firstSeen));
  }

  private void evaluateRemovals(long now) {
    removals.keySet().removeIf(lag -> brokers.isRestarting(lag.follower(), now));
    removals.forEach((lag, removal) -> dropped.putIfAbsent(lag.follower(), removal));
    ReplicaLag.byCause(removals.keySet(), name -> isSuspect(name, now))
        .forEach(
            (cause, lags) ->
                countFlap(
                    cause,
                    removals.get(lags.get(0)),
                    lags.stream().noneMatch(lag -> lag.follower().equals(cause)),
                    now));
    removals.clear();
  }

  private void countFlap(String cause, ReceivedSpan removal, boolean isLeader, long now) {
    Deque<ReceivedSpan> recent = flaps.computeIfAbsent(cause, any -> new ArrayDeque<>());
    long startedAt = brokers.node(cause).map(Node::startedAt).orElse(Times.NEVER);
    recent.removeIf(each -> each.at() < startedAt);
    // Leaders drop a follower one after the other. That is one flap until it rejoins.
    if (!returned.remove(cause) && !recent.isEmpty()) {
      return;
    }
    recent.addLast(removal);
    // Fewer flaps continue a finding than begin one.
    reporter.answer(brokers.findingKey(KindNames.FLAPPING_IN_SYNC, cause), Health.FAULTY, now);
    if (reporter
        .limits(brokers.findingKey(KindNames.FLAPPING_IN_SYNC, cause))
        .isReachedBy(recent.size())) {
      long since = recent.peekFirst().span().endEpochNanos();
      long until = removal.span().endEpochNanos();
      Statement statement =
          (isLeader ? Sentence.LEADER_FLAPS : Sentence.FLAPS)
              .with(
                  cause,
                  recent.size(),
                  Duration.ofNanos(until - since),
                  brokers.words().inSyncSets());
      long hold =
          Math.max(
              MINUTE,
              2 * (removal.at() - recent.peekFirst().at()) / Math.max(1, recent.size() - 1));
      // The finding starts at this flap, so that it joins the incident that caused the flap.
      Detection detection =
          new Detection(
              brokers.findingKey(KindNames.FLAPPING_IN_SYNC, cause),
              Confidence.CERTAIN,
              until,
              until,
              statement,
              recent.stream().map(ReceivedSpan::ref).toList(),
              List.of(Criterion.hold(hold)));
      reporter.report(detection, hold, now);
    }
  }
}
