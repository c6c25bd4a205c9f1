package io.meshspan.diagnosis.detect.raft;

import static io.meshspan.diagnosis.support.Times.MINUTE;
import static io.meshspan.diagnosis.support.Times.NEVER;
import static io.meshspan.diagnosis.support.Times.SECOND;

import io.meshspan.diagnosis.detect.Rule;
import io.meshspan.diagnosis.finding.Confidence;
import io.meshspan.diagnosis.finding.FindingLog;
import io.meshspan.diagnosis.finding.FindingReport;
import io.meshspan.diagnosis.finding.Health;
import io.meshspan.diagnosis.report.Detection;
import io.meshspan.diagnosis.report.Reporter;
import io.meshspan.diagnosis.report.Sentence;
import io.meshspan.diagnosis.report.Statement;
import io.meshspan.diagnosis.topology.RaftGroups;
import io.meshspan.diagnosis.topology.node.ContactFailure;
import io.meshspan.diagnosis.topology.node.Node;
import io.meshspan.diagnosis.topology.node.NodeState;
import io.meshspan.diagnosis.topology.node.Nodes;
import io.meshspan.model.group.GroupState.Member;
import io.meshspan.model.names.KindNames;
import io.meshspan.model.names.SpanNames;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Finds a Raft group without a leader or a majority: {@code split-vote} if elections fail in rising
 * terms, else {@code no-leader}. A single server that is cut off also keeps starting elections. So
 * the candidates and the missing servers together must break the majority, unless a pre-vote has
 * passed.
 */
public final class LeaderlessRule implements Rule {
  private static final String SPLIT_VOTE = KindNames.SPLIT_VOTE;
  private static final String NO_LEADER = KindNames.NO_LEADER;

  /** With randomized timeouts, a healthy group rarely splits its vote so often in a row. */
  private static final int MIN_FAILURES = 3;

  /** In an idle group, servers without spans for this long may be gone. */
  private static final long MIN_SILENCE = 30 * SECOND;

  private final Nodes nodes;
  private final ElectionTracker groups;
  private final Reporter reporter;

  public LeaderlessRule(Nodes nodes, ElectionTracker groups, Reporter reporter) {
    this.nodes = nodes;
    this.groups = groups;
    this.reporter = reporter;
  }

  @Override
  public boolean comparesNodes() {
    return true;
  }

  @Override
  public void evaluate(long now) {
    groups.failing().forEach(group -> onCandidaciesFail(group, now));
    if (nodes.downMembers() > 0) {
      for (GroupElections group : groups.all()) {
        if (group.holdsElections && group.failing == null) {
          findLostMajority(group, now);
        }
      }
    }
    groups.verify(SPLIT_VOTE, this::healthOf, now);
    groups.verify(NO_LEADER, this::healthOf, now);
  }

  /** A leader that gets its followers back holds no election, and may have nothing to commit. */
  private Health healthOf(GroupElections group, FindingReport open) {
    String id = RaftGroups.idOf(open);
    if (group.failing != null
        || open.evidence().stream().anyMatch(it -> it.name().equals(SpanNames.RAFT_STATUS))
        || (!group.id.equals(id)
            && reporter.topology().raftGroups().isReportedByElections(group.mesh, id))) {
      return Health.UNKNOWN;
    } else if (!group.isReported && group.recoveredEnd != NEVER) {
      return Health.recovered(
          group.progressAt, group.recoveredEnd > open.since() ? group.recoveredEnd : NEVER);
    }
    return breaksMajority(group, node -> !node.isUp())
        ? Health.UNKNOWN
        : Health.healthy(group.replicatedAt);
  }

  private void onCandidaciesFail(GroupElections group, long now) {
    GroupElections.Candidacies failed = group.failing;
    if (!group.isReported) {
      groups.name(group);
    }
    boolean isForming =
        group.isForming(now)
            && !reporter.isOpen(group.findingKey(SPLIT_VOTE))
            && !reporter.isOpen(group.findingKey(NO_LEADER));
    if (isForming || failed.count < 2 || now - failed.lastAt > FindingLog.HOLD / 2) {
      return;
    }
    Optional<Confidence> confidence = confidence(group, now);
    if (confidence.isEmpty()) {
      return;
    }
    if (failed.count >= MIN_FAILURES && failed.highestTerm > failed.lowestTerm) {
      Statement statement =
          Sentence.SPLIT_VOTE.with(
              group.name(),
              failed.count,
              "" + (long) failed.lowestTerm,
              "" + (long) failed.highestTerm);
      report(group, SPLIT_VOTE, confidence.get(), statement, now);
    }
    boolean isSplitVote =
        failed.highestTerm > failed.lowestTerm && reporter.isOpen(group.findingKey(SPLIT_VOTE));
    if (failed.lastAt - failed.beganAt >= noLeaderFor() && !isSplitVote) {
      List<Node> silent =
          group.servers.stream()
              .filter(node -> !node.isRetired() && !failed.candidates.contains(node))
              .filter(node -> !node.isUp() || hasBeenSilent(node, failed, now))
              .toList();
      Statement statement =
          (silent.isEmpty() ? Sentence.NO_LEADER : Sentence.NO_LEADER_AND_MISSING)
              .with(
                  group.name(),
                  Duration.ofNanos(failed.lastEnd - failed.since),
                  failed.candidates,
                  failed.count,
                  silent);
      report(group, NO_LEADER, confidence.get(), statement, now);
    }
  }

  private void report(
      GroupElections group, String kind, Confidence confidence, Statement statement, long now) {
    GroupElections.Candidacies failed = group.failing;
    group.isReported = true;
    group.reportedAt = now;
    reporter.report(
        new Detection(
            group.findingKey(kind),
            confidence,
            failed.since,
            failed.lastEnd,
            statement,
            failed.evidence,
            List.of(RaftGroups.criterionOf(group.id))),
        now);
  }

  /** Returns empty if the other servers may have a leader. */
  private static Optional<Confidence> confidence(GroupElections group, long now) {
    GroupElections.Candidacies failed = group.failing;
    Predicate<Node> saysSo =
        node ->
            failed.candidates.contains(node)
                || node.state() == NodeState.DOWN
                || node.state() == NodeState.LEFT;
    Predicate<Node> isMissing = saysSo.or(node -> !node.isUp());
    if (failed.isConfirmed || breaksMajority(group, saysSo)) {
      return Optional.of(Confidence.CERTAIN);
    }
    if (breaksMajority(group, isMissing)
        || group.state.lastClaim().map(Member::node).filter(isMissing).isPresent()) {
      return Optional.of(Confidence.VERY_LIKELY);
    }
    return breaksMajority(group, isMissing.or(node -> hasBeenSilent(node, failed, now)))
        ? Optional.of(Confidence.LIKELY)
        : Optional.empty();
  }

  private static boolean hasBeenSilent(Node node, GroupElections.Candidacies failed, long now) {
    return node.activity().lastSeenAt() < failed.beganAt
        && now - failed.beganAt > Math.max(MIN_SILENCE, 2 * node.activity().longestGap())
        && now - node.activity().lastSeenAt() > MINUTE;
  }

  private static boolean breaksMajority(GroupElections group, Predicate<Node> isOut) {
    List<Node> servers = group.servers.stream().filter(node -> !node.isRetired()).toList();
    return 2 * servers.stream().filter(isOut.negate()).count() <= servers.size();
  }

  /**
   * Finds a lost majority without failed elections. A leader that has lost its followers may start
   * none.
   */
  private void findLostMajority(GroupElections group, long now) {
    int size = 0;
    List<Node> down = new ArrayList<>();
    for (Node node : group.servers) {
      size += node.isRetired() || node.state() == NodeState.LEFT ? 0 : 1;
      if (!node.isRetired() && node.state() == NodeState.DOWN) {
        down.add(node);
      }
    }
    if (size < 3 || 2 * (size - down.size()) > size) {
      return;
    }
    Node last =
        Collections.max(down, Comparator.comparingLong(node -> node.activity().lastSeenAt()));
    long lostAt = last.activity().lastSeenAt();
    // A commit after that proves that the group has servers that send no spans.
    if (now - Math.max(lostAt, group.progressAt) >= noLeaderFor()
        && group.progressAt < lostAt + noLeaderFor()) {
      if (!group.isReported) {
        groups.name(group);
      }
      group.isReported = true;
      group.reportedAt = now;
      reporter.report(
          new Detection(
              group.findingKey(NO_LEADER),
              Confidence.VERY_LIKELY,
              last.activity().spanTime(lostAt),
              last.activity().spanTime(now),
              Sentence.NO_MAJORITY.with(group.name(), down.size(), size, down),
              down.stream()
                  .flatMap(node -> node.failures().byCaller().values().stream())
                  .map(ContactFailure::span)
                  .toList(),
              List.of(RaftGroups.criterionOf(group.id))),
          now);
    }
  }

  private long noLeaderFor() {
    return reporter.settings().noLeaderFor().toNanos();
  }
}
