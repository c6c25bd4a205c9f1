package io.meshspan.diagnosis.detect.raft;

import static io.meshspan.diagnosis.support.Times.MINUTE;
import static io.meshspan.diagnosis.support.Times.NEVER;
import static io.meshspan.diagnosis.support.Times.SECOND;

import io.meshspan.diagnosis.detect.Rule;
import io.meshspan.diagnosis.finding.FindingReport;
import io.meshspan.diagnosis.finding.Health;
import io.meshspan.diagnosis.finding.SpanRef;
import io.meshspan.diagnosis.report.Reporter;
import io.meshspan.diagnosis.report.Sentence;
import io.meshspan.diagnosis.report.Statement;
import io.meshspan.diagnosis.support.Attributes;
import io.meshspan.diagnosis.support.BoundedMap;
import io.meshspan.diagnosis.topology.RaftGroups;
import io.meshspan.diagnosis.topology.RaftStatuses;
import io.meshspan.diagnosis.topology.node.Node;
import io.meshspan.diagnosis.topology.node.Nodes;
import io.meshspan.diagnosis.vitals.ClusterReading;
import io.meshspan.model.group.GroupReport;
import io.meshspan.model.names.AttributeNames;
import io.meshspan.model.names.EnumValues;
import io.meshspan.model.names.SpanNames;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanKind;
import io.meshspan.store.node.MeshId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Tracks the elections and commits of each Raft group, for the rules about its leader. */
public final class ElectionTracker implements Rule {
  /** Older failed candidacies are ignored. */
  private static final long STALE = MINUTE;

  /** The rule on elections reports in each of its rounds, unless it waits for delayed spans. */
  private static final long REPORT_VALIDITY = 5 * SECOND;

  /** Spans of the old term may still be on their way for this long. */
  private static final long OVERLAP = 2 * SECOND;

  private final Nodes nodes;
  private final Reporter reporter;
  private final BoundedMap<Key, GroupElections> groups;
  private final Set<GroupElections> failing = new LinkedHashSet<>();
  private final List<Listener> listeners = new ArrayList<>();

  private GroupElections last;
  private long evaluatedAt;

  private record Key(MeshId mesh, String id) {}

  public interface Listener {
    /** Called for each won election, unless the previous leader is unknown. */
    default void onElected(GroupElections group, Node deposed, Node leader, Span span, long now) {}
  }

  public ElectionTracker(Nodes nodes, Reporter reporter, Runnable onActiveDropped) {
    this.nodes = nodes;
    this.reporter = reporter;
    this.groups =
        new BoundedMap<Key, GroupElections>(
                RaftGroups.MAX_GROUPS, group -> group.usedAt, onActiveDropped, this::onEvicted)
            .sparing(group -> group.isReported || group.failing != null);
    reporter.topology().raftGroups().setReportedByElections(this::isReported);
  }

  private boolean isReported(MeshId mesh, String id) {
    GroupElections group = groups.get(new Key(mesh, id));
    return group != null && group.isReported && evaluatedAt - group.reportedAt < REPORT_VALIDITY;
  }

  private void onEvicted(GroupElections group) {
    failing.remove(group);
    last = null;
  }

  public void addListener(Listener listener) {
    listeners.add(listener);
  }

  @Override
  public void subscribe(Subscriptions spans) {
    spans.add(SpanNames.RAFT_COMMIT, this::onCommit);
    spans.add(SpanNames.RAFT_LOG_REPLICATE, this::onReplication);
    spans.add(SpanNames.RAFT_LEADER_ELECTION, this::onElection);
    spans.add(SpanNames.RAFT_PRE_VOTE, this::onPreVote);
    spans.add(SpanNames.RAFT_STATUS, this::onStatus);
  }

  private GroupElections groupOf(Span span, Node node, long now) {
    String id = RaftStatuses.groupOf(span);
    if (last == null || !last.id.equals(id) || !last.mesh.equals(node.mesh())) {
      last = groups.getOrAdd(new Key(node.mesh(), id), key -> create(key, now), now);
    }
    last.usedAt = now;
    last.addServer(node);
    return last;
  }

  private GroupElections create(Key key, long now) {
    if (!key.id().isEmpty()) { // some spans of a named group may lack its ID
      reporter.topology().raftGroups().add(key.mesh(), key.id());
    }
    return new GroupElections(key.mesh(), key.id(), now);
  }

  /** Chooses the subjects of a group's findings. They must not change while one is open. */
  public void name(GroupElections group) {
    group.subjects = reporter.topology().raftGroups().subjectsOf(group.mesh, group.id);
  }

  /** A group's name in a sentence. */
  public Statement nameOf(GroupElections group) {
    if (group.subjects == null) {
      name(group);
    }
    return group.name();
  }

  private GroupElections add(Span span, Node node, long now) {
    GroupElections group = groupOf(span, node, now);
    group.state.add(node, GroupReport.of(span), span.startEpochNanos());
    return group;
  }

  private void onCommit(Span span, Node node, long now) {
    GroupElections group = add(span, node, now);
    onCommit(group, span, now);
    if (!failing.isEmpty() && !group.id.isEmpty()) {
      GroupElections unnamed =
          groups.get(new Key(node.mesh(), "")); // its elections may lack the id
      if (unnamed != null) {
        onCommit(unnamed, span, now);
      }
    }
  }

  private void onCommit(GroupElections group, Span span, long now) {
    group.hasCommitted = true;
    group.hasHadLeader = true;
    if ((group.failing == null || now - span.durationNanos() > group.failing.beganAt + OVERLAP)
        && !(Attributes.number(span, AttributeNames.RAFT_ENTRIES_REPLAYED) > 0)) {
      onProgress(group, span, now);
    }
  }

  private void onProgress(GroupElections group, Span span, long now) {
    group.progressAt = now;
    if (group.isReported || group.recoveredEnd == NEVER) {
      group.isReported = false;
      group.recoveredEnd = span.endEpochNanos();
    }
    if (group.failing != null) {
      group.failing = null;
      failing.remove(group);
    }
  }

  /** Adds followers to the group. They count for the majority even if they send no commit spans. */
  private void onReplication(Span span, Node node, long now) {
    if (span.kind() == SpanKind.SERVER) {
      GroupElections group = add(span, node, now);
      group.replicatedAt = span.failed() ? group.replicatedAt : now;
    } else if (span.kind() == SpanKind.CLIENT) {
      GroupElections group = add(span, node, now);
      if (group.servers.size() < 3 || span.failed()) {
        nodes
            .find(node, Attributes.text(span, AttributeNames.RAFT_FOLLOWER_ID))
            .ifPresent(group::addServer);
      }
    }
  }

  private void onPreVote(Span span, Node node, long now) {
    GroupElections group = add(span, node, now);
    String outcome = Attributes.text(span, AttributeNames.RAFT_PRE_VOTE_OUTCOME);
    if (outcome.isEmpty()
        || span.startEpochNanos() <= group.electedEnd
        || RaftStatuses.reportsStatus(span)) {
      return;
    }
    if (outcome.equals(EnumValues.RAFT_PRE_VOTE_OUTCOME_PASSED)) {
      Optional.ofNullable(group.failing).ifPresent(failed -> failed.isConfirmed = true);
    } else {
      onFailed(group, span, node, Double.NaN, now);
    }
  }

  private void onElection(Span span, Node node, long now) {
    GroupElections group = groupOf(span, node, now);
    GroupReport report = GroupReport.of(span);
    if (report.leads() && group.termOfStatus != report.term()) {
      onNewLeader(group, span, node, report.term(), now);
    }
    group.state.add(node, report, span.startEpochNanos());
    double term = Attributes.number(span, AttributeNames.RAFT_TERM);
    String outcome = Attributes.text(span, AttributeNames.RAFT_ELECTION_OUTCOME);
    boolean hasLostToLeader =
        term <= group.state.term() && span.startEpochNanos() < group.electedEnd + OVERLAP;
    if (report.leads()) {
      onElected(group, span, node, term, now);
    } else if (!outcome.isEmpty() && !hasLostToLeader && !RaftStatuses.reportsStatus(span)) {
      onFailed(group, span, node, term, now);
    }
  }

  /** A leader's first status in a term stands for its election, which may have no span. */
  private void onStatus(Span span, Node node, long now) {
    GroupReport report = GroupReport.of(span);
    if (RaftStatuses.reportsStatus(span) || !report.leads()) {
      return;
    }
    GroupElections group = groupOf(span, node, now);
    long term = group.state.lastClaim().isPresent() ? group.state.term() : report.term();
    group.state.add(node, report, span.startEpochNanos());
    if (group.state.term() != term && report.term() != GroupReport.NO_TERM) {
      onNewLeader(group, span, node, report.term(), now);
      group.termOfStatus = report.term();
    }
  }

  private void onNewLeader(GroupElections group, Span span, Node node, long term, long now) {
    group
        .state
        .leaderBefore(term)
        .ifPresent(old -> listeners.forEach(each -> each.onElected(group, old, node, span, now)));
  }

  private void onElected(GroupElections group, Span span, Node node, double term, long now) {
    group.hasHadLeader = true;
    group.ownName =
        RaftStatuses.reportsStatus(span)
            ? Sentence.NAMED_GROUP.with(RaftStatuses.protocolOf(span).group())
            : null;
    group.holdsElections = group.ownName == null;
    group.electedEnd = span.endEpochNanos();
    onProgress(group, span, now);
    reporter.changed(
        node,
        term >= 0
            ? Sentence.ELECTED_FOR_TERM.with(node, "" + (long) term)
            : Sentence.ELECTED.with(node),
        span);
  }

  private void onFailed(GroupElections group, Span span, Node node, double term, long now) {
    if (group.failing == null) {
      long duration = Math.min(span.durationNanos(), STALE);
      group.failing =
          new GroupElections.Candidacies(now - duration, span.endEpochNanos() - duration);
      failing.add(group);
    }
    GroupElections.Candidacies failed = group.failing;
    failed.count++;
    failed.lastAt = now;
    failed.lastEnd = span.endEpochNanos();
    failed.candidates.add(node);
    if (term >= 0) {
      failed.lowestTerm = Math.min(failed.lowestTerm, term);
      failed.highestTerm = Math.max(failed.highestTerm, term);
    }
    if (failed.evidence.size() < 3) {
      failed.evidence.add(SpanRef.of(span, node.name()));
    }
  }

  @Override
  public void evaluate(long now) {
    evaluatedAt = now;
    // The candidates have given up or are gone, and the group may just be idle.
    failing.stream()
        .filter(group -> now - group.failing.lastAt > STALE)
        .forEach(group -> group.failing = null);
    failing.removeIf(group -> group.failing == null);
  }

  /** Answers for the open findings of a kind by their groups. Elections may lack a group's ID. */
  void verify(String kind, BiFunction<GroupElections, FindingReport, Health> check, long now) {
    for (FindingReport open : reporter.open(kind)) {
      String id = RaftGroups.idOf(open);
      Stream<GroupElections> own =
          id.isEmpty()
              ? all().stream().filter(it -> it.mesh.equals(open.mesh()))
              : Stream.ofNullable(groups.get(new Key(open.mesh(), id)));
      own.forEach(group -> reporter.answer(open.findingKey(), check.apply(group, open), now));
    }
  }

  /** The groups whose latest candidacies have failed. */
  Set<GroupElections> failing() {
    return failing;
  }

  Collection<GroupElections> all() {
    return groups.values();
  }

  /** Whether a group is holding its first elections. */
  public boolean isForming(long now) {
    return failing.stream().anyMatch(group -> group.isForming(now));
  }

  /** One reading for the groups of each mesh that report no status. */
  public Stream<ClusterReading> readings() {
    return all().stream()
        .filter(
            group -> !group.state.isPeriodic() && !group.servers.stream().allMatch(Node::isRetired))
        .collect(Collectors.groupingBy(group -> group.mesh))
        .values()
        .stream()
        .map(own -> new GroupFigures(own, reporter).read());
  }
}
