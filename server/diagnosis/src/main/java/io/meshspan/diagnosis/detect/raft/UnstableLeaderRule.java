package io.meshspan.diagnosis.detect.raft;

import static io.meshspan.diagnosis.support.Times.MINUTE;
import static io.meshspan.diagnosis.support.Times.SECOND;

import io.meshspan.diagnosis.detect.Rule;
import io.meshspan.diagnosis.finding.Confidence;
import io.meshspan.diagnosis.finding.Criterion;
import io.meshspan.diagnosis.finding.FindingKey;
import io.meshspan.diagnosis.finding.FindingLog;
import io.meshspan.diagnosis.finding.Health;
import io.meshspan.diagnosis.finding.SpanRef;
import io.meshspan.diagnosis.finding.Subject;
import io.meshspan.diagnosis.report.Detection;
import io.meshspan.diagnosis.report.Reporter;
import io.meshspan.diagnosis.report.Sentence;
import io.meshspan.diagnosis.topology.RaftGroups;
import io.meshspan.diagnosis.topology.node.Node;
import io.meshspan.diagnosis.topology.node.NodePair;
import io.meshspan.model.names.KindNames;
import io.meshspan.store.model.Span;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds a Raft group that keeps electing new leaders although the previous one was healthy. */
public final class UnstableLeaderRule implements Rule, ElectionTracker.Listener {
  private static final String KIND = KindNames.UNSTABLE_LEADER;

  private static final long WINDOW = 3 * MINUTE;

  /** How long to wait for evidence that the previous leader has stopped, crashed or is cut off. */
  private static final long WAIT = 5 * SECOND;

  private static final int MAX_ELECTIONS = 50_000;

  private final ElectionTracker groups;
  private final Reporter reporter;
  private final Deque<Election> undecided = new ArrayDeque<>();
  private final Map<GroupElections, Deque<Election>> unexplained = new HashMap<>();

  private record Election(
      GroupElections group, Node deposed, Node winner, long at, long end, SpanRef span) {}

  public UnstableLeaderRule(ElectionTracker groups, Reporter reporter) {
    this.groups = groups;
    this.reporter = reporter;
    groups.addListener(this);
  }

  @Override
  public void onElected(GroupElections group, Node deposed, Node leader, Span span, long now) {
    // While a finding is open, no election is excused.
    groups.verify(KIND, (own, open) -> own.equals(group) ? Health.FAULTY : Health.UNKNOWN, now);
    // An election that ends a leaderless period belongs to that period's finding.
    if (!group.isForming(now)
        && !group.isReported
        && reporter.admits(undecided.size(), MAX_ELECTIONS)) {
      undecided.addLast(
          new Election(
              group, deposed, leader, now, span.endEpochNanos(), SpanRef.of(span, leader.name())));
    }
  }

  @Override
  public boolean comparesNodes() {
    return true;
  }

  @Override
  public void evaluate(long now) {
    while (!undecided.isEmpty() && now - undecided.peekFirst().at() > WAIT) {
      Election election = undecided.removeFirst();
      Node deposed = election.deposed();
      // After a start, leadership is often handed back to the preferred server.
      if (deposed.isPastStartup(now)
          && deposed.missingAt() < election.at() - WAIT
          && election.winner().isPastStartup(now)
          && !reporter
              .topology()
              .connectivity()
              .separates(NodePair.of(deposed, election.winner()))) {
        add(election, now);
      }
    }
    unexplained.values().removeIf(recent -> now - recent.peekLast().at() > WINDOW);
    groups.verify(
        KIND, (group, open) -> Health.healthy(Math.max(group.progressAt, group.replicatedAt)), now);
  }

  private void add(Election election, long now) {
    GroupElections group = election.group();
    Deque<Election> recent = unexplained.computeIfAbsent(group, any -> new ArrayDeque<>());
    recent.addLast(election);
    while (recent.size() > 64 || election.at() - recent.peekFirst().at() > WINDOW) {
      recent.removeFirst();
    }
    FindingKey key =
        new FindingKey(
            group.mesh, KIND, List.of(Subject.Whole.MESH, new Subject.OfGroup(group.id)));
    if (!reporter.limits(key).isReachedBy(recent.size())) {
      return;
    }
    if (group.subjects == null) {
      groups.name(group);
    }

    long since = recent.peekFirst().end();
    Set<Node> winners = recent.stream().map(Election::winner).collect(Collectors.toSet());
    long hold =
        Math.max(
            FindingLog.HOLD,
            3 * (election.at() - recent.peekFirst().at()) / Math.max(1, recent.size() - 1));
    reporter.report(
        new Detection(
            group.findingKey(KIND),
            Confidence.CERTAIN,
            since,
            election.end(),
            Sentence.UNSTABLE_LEADER.with(
                group.name(), recent.size(), Duration.ofNanos(election.end() - since), winners),
            recent.stream().map(Election::span).toList(),
            List.of(RaftGroups.criterionOf(group.id), Criterion.hold(hold))),
        hold,
        now);
  }
}
