package io.meshspan.diagnosis.detect.replication;

import static io.meshspan.diagnosis.support.Times.MINUTE;
import static io.meshspan.diagnosis.support.Times.NEVER;
import static io.meshspan.diagnosis.support.Times.SECOND;
import static io.meshspan.model.names.AttributeNames.RAFT_COMMIT_WAIT_TIME;

import io.meshspan.diagnosis.finding.Confidence;
import io.meshspan.diagnosis.finding.FindingKey;
import io.meshspan.diagnosis.finding.Health;
import io.meshspan.diagnosis.finding.SpanRef;
import io.meshspan.diagnosis.finding.Subject;
import io.meshspan.diagnosis.report.Detection;
import io.meshspan.diagnosis.report.Reporter;
import io.meshspan.diagnosis.report.Sentence;
import io.meshspan.diagnosis.report.Statement;
import io.meshspan.diagnosis.topology.RaftGroups;
import io.meshspan.diagnosis.topology.node.Node;
import io.meshspan.diagnosis.topology.node.Nodes;
import io.meshspan.diagnosis.topology.node.ReceivedSpan;
import io.meshspan.diagnosis.vitals.ClusterReading;
import io.meshspan.diagnosis.vitals.Vitals;
import io.meshspan.model.Freshness;
import io.meshspan.model.group.GroupReport;
import io.meshspan.model.group.GroupReport.Role;
import io.meshspan.model.group.GroupState;
import io.meshspan.model.names.KindNames;
import io.meshspan.model.systems.TracedSystem.Consensus;
import io.meshspan.store.model.Span;
import io.meshspan.store.node.MeshId;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** One consensus group, as its servers describe it in {@code raft.status}. */
final class Quorum {
  /** A new group has this long to elect its first leader. */
  private static final long FORMING = MINUTE;

  /** A server that starts may need long to load a snapshot. */
  private static final long JOINING = 5 * MINUTE;

  /** An election takes a few seconds, and a server then finds the winner. */
  private static final long MIN_TIME_WITHOUT_LEADER = 10 * SECOND;

  /** A process that starts or wakes reports its groups within this time. */
  private static final long STARTING = 30 * SECOND;

  private final Nodes nodes;
  private final Reporter reporter;
  private final MeshId mesh;
  private final String id;
  private final Consensus protocol;
  private final long firstSeenAt;
  private final Map<Node, Member> members = new LinkedHashMap<>();
  private final GroupState<Node> state;
  private final QuorumLosses losses;
  private long leaderlessAt = NEVER;
  private boolean wasMajorityLost;

  /** Those of its findings; they must not change while one is open. */
  private List<Subject> subjects = List.of(Subject.Whole.MESH);

  private boolean hasFinding;
  long usedAt;

  private static final class Member {
    ReceivedSpan status;
    GroupReport report;
    long hadLeaderAt = NEVER;

    /** The first status without a leader; null while it has one. */
    ReceivedSpan firstWithoutLeader;

    /** The time before its latest status. A server with many groups reports each less often. */
    long interval;

    /** Whether its process runs, but reports this group no more, as after a fatal error. */
    boolean hasStopped(long now) {
      Node node = status.node();
      long due = Math.max(status.at() + 2 * interval, node.steadyAt() + STARTING);
      return node.isSending(now) && !node.isWatched() && Freshness.MEMBER.isStale(due, now);
    }

    Health health() {
      return firstWithoutLeader == null
          ? Health.recovered(status.at(), status.end())
          : Health.FAULTY;
    }

    boolean isIn(List<String> ids) {
      return report.isIn(ids, status.node().name());
    }

    boolean isVoter() {
      return report.members().isEmpty() ? report.role() != Role.OBSERVER : isIn(report.members());
    }
  }

  Quorum(Nodes nodes, Reporter reporter, MeshId mesh, String id, Consensus protocol, long now) {
    this.nodes = nodes;
    this.reporter = reporter;
    this.mesh = mesh;
    this.id = id;
    this.protocol = protocol;
    this.firstSeenAt = now;
    this.state = new GroupState<>(Node::name, nodes::find);
    this.losses = new QuorumLosses(reporter, this);
    reporter.topology().raftGroups().add(mesh, id);
  }

  FindingKey findingKey(String kind) {
    return new FindingKey(mesh, kind, subjects);
  }

  /** The group's name at the start of a sentence. */
  Statement name() {
    if (!protocol.protocol().isEmpty()) {
      return Sentence.NAMED_GROUP.with(protocol.group());
    }
    return subjects.size() > 1 ? Sentence.GROUP.with(id) : Sentence.THE_ONLY_GROUP.with();
  }

  /** Equal for groups that may share their servers. It must have a member. */
  List<Object> clusterKey() {
    return List.of(protocol, members.keySet().iterator().next().clusterKey());
  }

  boolean hasFinding() {
    return hasFinding;
  }

  private boolean isReportedByElections() {
    return reporter.topology().raftGroups().isReportedByElections(mesh, id);
  }

  private boolean isOpen(String... kinds) {
    return Stream.of(kinds).map(this::findingKey).anyMatch(reporter::isOpen);
  }

  /** The voters in a status. If it lists none, all servers that have reported are the voters. */
  private List<String> votersIn(ReceivedSpan status) {
    List<String> listed = GroupReport.of(status.span()).members();
    return !listed.isEmpty()
        ? listed
        : members.values().stream()
            .filter(Member::isVoter)
            .map(it -> it.status.node().name())
            .toList();
  }

  void onStatus(Span span, Node node, long now) {
    usedAt = now;
    Member member = members.computeIfAbsent(node, any -> new Member());
    if (member.status != null && member.status.isNewerThan(span, now)) {
      return;
    }
    boolean isContinuous = member.status != null && member.status.at() >= node.steadyAt() - SECOND;
    member.interval = isContinuous ? Math.min(now - member.status.at(), MINUTE) : 0;
    member.status = new ReceivedSpan(node, span, now);
    member.report = GroupReport.of(span);
    state.add(node, member.report, now);
    losses.onStatus(member.status);
    if (!member.report.leader().isEmpty()) {
      member.hadLeaderAt = now;
      member.firstWithoutLeader = null;
    } else if (member.firstWithoutLeader == null || !isContinuous) {
      member.firstWithoutLeader = member.status;
    }
  }

  Stream<Node> nodesWithoutLeader() {
    return members.values().stream()
        .filter(member -> member.firstWithoutLeader != null)
        .map(member -> member.status.node());
  }

  ClusterReading read(long now) {
    List<ReceivedSpan> recent =
        members.values().stream().map(each -> each.status).filter(it -> it.isRecent(now)).toList();
    boolean isLeaderless = isOpen(KindNames.NO_LEADER) || isReportedByElections();
    return new ClusterReading(
        mesh,
        Vitals.Type.RAFT,
        List.copyOf(members.keySet()),
        new QuorumFigures(nodes, recent, this::votersIn)
            .read(
                state.leader(node -> members.get(node).status.isRecent(now)),
                isLeaderless,
                node -> hasStopped(node, now)));
  }

  /** Whether a server was missing, or the group had no leader, since a time. */
  boolean hadFaultSince(long time) {
    return leaderlessAt > time
        || members.keySet().stream().anyMatch(node -> node.missingAt() > time);
  }

  /** Removes the servers that have left, and returns false once none remains. */
  boolean retainMembers(Predicate<ReceivedSpan> hasLeft) {
    members.keySet().removeIf(Node::isRetired);
    members.values().removeIf(each -> hasLeft.test(each.status) && !each.isVoter());
    state.removeIf(node -> !members.containsKey(node));
    return !members.values().stream().allMatch(each -> hasLeft.test(each.status));
  }

  /**
   * Reports the group's faults.
   *
   * @param reported the nodes whose lost leader another group has reported in this round
   */
  void evaluate(Set<Node> reported, long now) {
    hasFinding = hasFinding && isOpen(KindNames.NO_LEADER, KindNames.STALLED_LOG);
    if (!hasFinding) {
      subjects = reporter.topology().raftGroups().subjectsOf(mesh, id);
    }
    List<Member> current = current(now);
    releaseReplaced(current, now);
    boolean isForming =
        now - firstSeenAt < FORMING
            && members.values().stream().allMatch(each -> each.hadLeaderAt == NEVER);
    boolean isReported = isReportedByElections();
    leaderlessAt = isReported ? now : leaderlessAt;
    boolean isLeaderless = isReported || (!isForming && findNoLeader(current, now));
    for (Member member : members.values()) {
      Node node = member.status.node();
      if (member.firstWithoutLeader != null
          && !isLeaderless
          && !isForming
          && current.contains(member)
          && hasLostLeader(member)
          && !isRemoved(member, current)
          && reported.add(node)) {
        reportLostLeader(member, current, now);
      }
    }
    findStall(current, now);
    hasFinding = isOpen(KindNames.NO_LEADER, KindNames.STALLED_LOG);
  }

  private List<Member> current(long now) {
    return members.values().stream().filter(each -> each.status.isCurrent(now)).toList();
  }

  boolean isIn(MeshId other, String otherId) {
    return (otherId.isEmpty() || id.equals(otherId)) && mesh.equals(other);
  }

  /** Whether the group has a leader. */
  Health healthOfLeader(long now) {
    return isReportedByElections()
        ? Health.UNKNOWN
        : current(now).stream()
            .map(Member::health)
            .max(Comparator.comparing(Health::answer))
            .orElse(Health.UNKNOWN);
  }

  /** Whether one server knows its leader. Empty unless it is a member. */
  Stream<Health> healthOfServer(String name, long now) {
    List<Member> current = current(now);
    return members.values().stream()
        .filter(it -> it.status.node().name().equals(name))
        .map(
            it ->
                isRemoved(it, current)
                    ? Health.GONE
                    : current.contains(it) ? it.health() : Health.UNKNOWN);
  }

  /** Whether the log advances. Only the leader knows, unless it is a server without the agent. */
  Health healthOfLog(long now) {
    return Health.ofAll(
        current(now).stream()
            .filter(this::speaksForLeader)
            .map(it -> it.status)
            .map(
                it ->
                    it.nanos(RAFT_COMMIT_WAIT_TIME) >= noLeaderFor()
                        ? Health.FAULTY
                        : Health.healthy(it.at())));
  }

  private boolean speaksForLeader(Member member) {
    String leader = member.report.leader();
    return member.report.leads()
        || (!leader.isEmpty()
            && (member.isIn(List.of(leader))
                || (members.values().stream().noneMatch(it -> it.isIn(List.of(leader)))
                    && nodes.healthOf(mesh, leader, any -> Health.UNKNOWN).equals(Health.GONE))));
  }

  private void report(Detection detection, long now) {
    reporter.report(detection.with(List.of(RaftGroups.criterionOf(id))), now);
  }

  /**
   * A server without a stable node name comes back as another node, with its old ID or a new one.
   */
  private void releaseReplaced(List<Member> current, long now) {
    for (Member old : members.values()) {
      if (old.status.node().state().isMissing()
          && !old.report.id().isEmpty()
          && (isRemoved(old, current)
              || current.stream().anyMatch(it -> it.report.id().equals(old.report.id())))) {
        nodes.onLeft(old.status.node(), now);
      }
    }
  }

  private boolean isRemoved(Member member, List<Member> current) {
    return state.isRemoved(member.status.node(), it -> current.contains(members.get(it.node())));
  }

  /** Whether a status is of this group, and not of another one with its name. */
  boolean includes(Span status, Node node) {
    return state.includes(node, GroupReport.of(status));
  }

  /** Reports {@code no-leader}. Returns true if no majority of the voters can have a leader. */
  private boolean findNoLeader(List<Member> current, long now) {
    FindingKey findingKey = findingKey(KindNames.NO_LEADER);
    if (current.isEmpty() || current.stream().anyMatch(each -> each.firstWithoutLeader == null)) {
      return false;
    }
    Member last =
        Collections.max(current, Comparator.comparingLong(each -> each.firstWithoutLeader.at()));
    List<String> voters = votersIn(last.status);
    List<Node> gone =
        voters.stream()
            .flatMap(voter -> nodes.find(last.status.node(), voter).stream())
            .filter(node -> !node.isUp() || hasStopped(node, now))
            .toList();
    // A server whose address has changed is missing from the list, but lacks a leader all the same.
    List<Node> searching =
        current.stream()
            .filter(
                it ->
                    it.isVoter()
                        || !(it.report.id().isEmpty() || it.report.role() == Role.OBSERVER))
            .map(each -> each.status.node())
            .toList();

    // A server that has just started or woken up does not restart the timer.
    long hadLeaderAt =
        members.values().stream().mapToLong(each -> each.hadLeaderAt).max().orElse(NEVER);
    long nanos = now - Math.max(hadLeaderAt, firstSeenAt);
    long since = last.status.node().activity().spanTime(now - nanos);
    List<SpanRef> evidence = current.stream().map(each -> each.firstWithoutLeader.ref()).toList();
    if (2 * (voters.size() - gone.size() - searching.size()) > voters.size()) {
      // Most voters send no spans. Only a leader ends the finding, and only observers can open it.
      if (!reporter.isOpen(findingKey)
          && nanos >= MIN_TIME_WITHOUT_LEADER
          && current.stream().filter(each -> !each.isVoter() && hasLostLeader(each)).count() >= 2) {
        report(
            new Detection(
                findingKey,
                Confidence.VERY_LIKELY,
                since,
                since + nanos,
                Sentence.NO_LEADER_FOUND.with(name(), current.size()),
                evidence),
            now);
      }
      return false;
    }
    if (nanos >= noLeaderFor() + SECOND && last.status.at() - hadLeaderAt >= noLeaderFor()) {
      leaderlessAt = now;
      Duration length = Duration.ofNanos(nanos);
      boolean lacksMajority = 2 * (voters.size() - gone.size()) <= voters.size();
      // While servers that are back elect a leader, the sentence stays.
      if (lacksMajority || !wasMajorityLost || !reporter.isOpen(findingKey)) {
        report(
            new Detection(
                findingKey,
                Confidence.CERTAIN,
                since,
                since + nanos,
                lacksMajority
                    ? Sentence.NO_MAJORITY.with(name(), gone.size(), voters.size(), gone)
                    : Sentence.NO_LEADER_AMONG.with(name(), length, searching),
                evidence),
            now);
        wasMajorityLost = lacksMajority;
      }
    }
    return true;
  }

  private boolean hasStopped(Node node, long now) {
    return members.containsKey(node) && members.get(node).hasStopped(now);
  }

  private boolean hasLostLeader(Member member) {
    Node node = member.status.node();
    long limit =
        member.hadLeaderAt >= node.startedAt()
                || reporter.isOpen(
                    node.findingKey(KindNames.LOST_LEADER)) // before the backend started
            ? Math.max(MIN_TIME_WITHOUT_LEADER, noLeaderFor())
            : JOINING;
    return member.status.at() - Math.max(member.firstWithoutLeader.at(), leaderlessAt) >= limit;
  }

  private void reportLostLeader(Member member, List<Member> current, long now) {
    Node node = member.status.node();
    long since = member.firstWithoutLeader.end();
    long until = member.status.end();
    Statement lost = Sentence.LOST_LEADER.with(node, Duration.ofNanos(until - since));
    List<Node> others =
        current.stream()
            .filter(it -> it.firstWithoutLeader == null)
            .map(it -> it.status.node())
            .toList();
    report(
        new Detection(
            node.findingKey(KindNames.LOST_LEADER),
            Confidence.CERTAIN,
            since,
            until,
            state
                .leader(others::contains)
                .map(leader -> Sentence.OTHERS_HAVE_LEADER.with(lost, others, leader.name()))
                .orElse(lost),
            List.of(member.firstWithoutLeader.ref())),
        now);
  }

  private void findStall(List<Member> current, long now) {
    FindingKey findingKey = findingKey(KindNames.STALLED_LOG);
    Optional<ReceivedSpan> stalled =
        current.stream()
            .map(each -> each.status)
            .filter(status -> status.nanos(RAFT_COMMIT_WAIT_TIME) >= noLeaderFor())
            // After a pause, the wait time includes the leader's own pause.
            .filter(status -> status.at() - status.node().steadyAt() >= noLeaderFor())
            .findFirst();
    if (stalled.isEmpty()) {
      return;
    }
    ReceivedSpan leader = stalled.get();
    long waited = leader.nanos(RAFT_COMMIT_WAIT_TIME);
    long end = leader.span().endEpochNanos();
    Statement statement = Sentence.STALLED_LOG.with(leader.node(), Duration.ofNanos(waited));
    report(
        new Detection(
            findingKey, Confidence.CERTAIN, end - waited, end, statement, List.of(leader.ref())),
        now);
  }

  private long noLeaderFor() {
    return reporter.settings().noLeaderFor().toNanos();
  }
}
