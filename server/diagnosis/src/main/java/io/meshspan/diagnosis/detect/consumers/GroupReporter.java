package io.meshspan.diagnosis.detect.consumers;

import static io.meshspan.diagnosis.support.Times.MINUTE;
import static io.meshspan.diagnosis.support.Times.SECOND;

import io.meshspan.diagnosis.finding.FindingKey;
import io.meshspan.diagnosis.finding.FindingReport;
import io.meshspan.diagnosis.finding.Health;
import io.meshspan.diagnosis.finding.Limit;
import io.meshspan.diagnosis.finding.Note;
import io.meshspan.diagnosis.finding.SpanRef;
import io.meshspan.diagnosis.finding.Subject;
import io.meshspan.diagnosis.report.Detection;
import io.meshspan.diagnosis.report.Reporter;
import io.meshspan.diagnosis.report.Sentence;
import io.meshspan.diagnosis.report.Statement;
import io.meshspan.diagnosis.topology.GroupScopes;
import io.meshspan.diagnosis.topology.Place;
import io.meshspan.model.consumers.GroupLag;
import io.meshspan.model.consumers.GroupMember;
import io.meshspan.model.consumers.PartitionLag;
import io.meshspan.model.names.KindNames;
import io.meshspan.store.node.MeshId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reports the findings about one group, with the consumers' own spans. */
record GroupReporter(
    MeshId mesh,
    String group,
    Reporter reporter,
    ConsumerSpans spans,
    BiConsumer<FindingKey, Statement> onFailure) {
  FindingKey keyOf(String kind) {
    return FindingKey.of(mesh, kind, new Subject.OfConsumerGroup(group));
  }

  /** Returns a limit of this group, in nanoseconds. */
  long limit(String kind, Limit limit) {
    return reporter.limits(keyOf(kind)).nanos(limit);
  }

  boolean isOpen(String kind) {
    return reporter.isOpen(keyOf(kind));
  }

  /** Answers for a finding that this status has not confirmed. A hint needs a report to go on. */
  void verify(String kind, Function<FindingReport, Health> check, long now) {
    reporter
        .find(keyOf(kind))
        .ifPresent(
            open -> {
              Health health = check.apply(open);
              if (!open.isHint() || !health.equals(Health.FAULTY)) {
                reporter.answer(open.findingKey(), health, now);
              }
            });
  }

  /**
   * Opens or confirms a finding.
   *
   * @param partitions those whose traced consumers may show the reason
   */
  void report(
      Detection found,
      Optional<Statement> members,
      List<PartitionLag> partitions,
      long keepFor,
      long now) {
    FindingKey key = found.findingKey();
    long minSlow = key.kind().equals(KindNames.LAGGING_GROUP) ? 0 : SECOND;
    List<ConsumerSpans.Example> examples =
        spans.find(group, partitions, found.since() - PartitionProgress.BEHIND, minSlow);
    // One span of each name is enough, and leaves room for a consumer's span that comes later.
    List<SpanRef> known = reporter.find(key).map(FindingReport::evidence).orElse(List.of());
    List<SpanRef> evidence =
        Stream.concat(examples.stream().map(ConsumerSpans.Example::ref), found.evidence().stream())
            .filter(each -> known.stream().noneMatch(old -> old.name().equals(each.name())))
            .toList();
    reporter.report(
        new Detection(
            key,
            found.confidence(),
            found.since(),
            found.lastSeen(),
            found.statement(),
            evidence,
            found.criteria()),
        keepFor,
        now);
    reporter.annotate(
        key,
        Stream.concat(members.stream(), examples.stream().map(ConsumerSpans.Example::statement))
            .map(each -> new Note(Note.Type.MEMBER, each.text()))
            .toList());
    if (key.kind().equals(KindNames.STUCK_CONSUMER)) {
      spans
          .repeatedFailure(group, partitions, found.since())
          .ifPresent(each -> onFailure.accept(key, each));
    }
    if (!key.kind().equals(KindNames.LOST_RECORDS) && reporter.isAlerting(key)) {
      Set<String> topics = partitions.stream().map(PartitionLag::topic).collect(Collectors.toSet());
      Set<String> names =
          partitions.stream().map(PartitionLag::partition).collect(Collectors.toSet());
      boolean isOfPartitions = key.kind().equals(KindNames.STUCK_CONSUMER);
      reporter
          .topology()
          .groupScopes()
          .put(group, new GroupScopes.Scope(key, topics, isOfPartitions ? names : Set.of()), now);
    }
  }

  /** Words the longest lag of some partitions. */
  static Object timeBehind(List<PartitionLag> partitions) {
    PartitionLag furthest =
        Collections.max(partitions, Comparator.comparingLong(PartitionLag::nanos));
    Duration time = Duration.ofNanos(furthest.nanos());
    if (furthest.isLowerBound()) {
      return Sentence.AT_LEAST.with(time);
    }
    return furthest.isEstimate() ? Sentence.ABOUT.with(time) : time;
  }

  boolean alerts(String kind) {
    return reporter.isAlerting(keyOf(kind));
  }

  /** Names the members that hold some partitions. */
  static Optional<Statement> ownersOf(List<PartitionLag> partitions, Object what) {
    List<String> owners =
        partitions.stream()
            .flatMap(each -> each.owner().stream())
            .distinct()
            .map(GroupMember::text)
            .toList();
    return owners.isEmpty()
        ? Optional.empty()
        : Optional.of(
            (owners.size() == 1 ? Sentence.MEMBER_HOLDS : Sentence.MEMBERS_HOLD)
                .with(owners, what));
  }

  /** Declares what the group needs to read these partitions: its clients, and some brokers. */
  void dependsOn(String kind, GroupLag lag, List<PartitionLag> partitions) {
    List<Place> places = new ArrayList<>(List.of(Place.ofMember(mesh, lag.coordinator())));
    for (PartitionLag each : partitions) {
      each.owner()
          .ifPresent(owner -> places.add(new Place(mesh, new Subject.OfClient(owner.name()))));
      each.log().ifPresent(log -> places.add(Place.ofMember(mesh, log.leader())));
    }
    FindingKey key = keyOf(kind);
    reporter
        .find(key)
        .ifPresent(
            open -> reporter.topology().dependsOn(key, places, beganBy(open.since(), partitions)));
  }

  /**
   * Brokers see only commits, so they date a fault roughly. A failing consumer dates it exactly.
   */
  private long beganBy(long since, List<PartitionLag> partitions) {
    return spans
        .failingSince(group, partitions, since)
        .filter(start -> Math.abs(start - since) < MINUTE)
        .map(start -> Math.max(start, since))
        .orElse(since + MINUTE);
  }
}
