package io.meshspan.diagnosis.detect.raft;

import static io.meshspan.diagnosis.support.Times.MINUTE;
import static io.meshspan.diagnosis.support.Times.NEVER;

import io.meshspan.diagnosis.finding.FindingKey;
import io.meshspan.diagnosis.finding.SpanRef;
import io.meshspan.diagnosis.finding.Subject;
import io.meshspan.diagnosis.report.Sentence;
import io.meshspan.diagnosis.report.Statement;
import io.meshspan.diagnosis.topology.node.Node;
import io.meshspan.model.group.GroupState;
import io.meshspan.store.node.MeshId;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The rules' state for one Raft group: its servers, its failed elections and its findings. */
public final class GroupElections {
  /** A new group may need this long to elect a stable leader. */
  static final long FORMING = MINUTE;

  /** More ids than this mean that servers were replaced. */
  private static final int MAX_SERVERS = 32;

  final MeshId mesh;

  /** "" if its spans have no group id. */
  final String id;

  final Set<Node> servers = new LinkedHashSet<>();
  private final long firstSeenAt;
  long usedAt;
  boolean hasHadLeader;
  boolean hasCommitted;
  boolean holdsElections;

  /** When it last committed or elected a leader. */
  long progressAt;

  /** The end of the span that showed its latest recovery, or its first progress. */
  long recoveredEnd = NEVER;

  /** When a follower last accepted a leader's message. */
  long replicatedAt = NEVER;

  /** The group's name if its servers report their status, else null. */
  Statement ownName;

  final GroupState<Node> state = new GroupState<>(Node::name, (node, any) -> Optional.empty());
  long electedEnd = NEVER;

  /** Null while no candidacy has failed since the last progress. */
  Candidacies failing;

  /** The subjects of its findings; null before the first. */
  List<Subject> subjects;

  /** Whether it has a finding that its next commit ends. */
  boolean isReported;

  long reportedAt = NEVER;

  /** The latest term whose election is known from a status. */
  long termOfStatus = NEVER;

  /** Consecutive failed candidacies. */
  static final class Candidacies {
    final long beganAt;
    final long since;
    final Set<Node> candidates = new LinkedHashSet<>();
    final List<SpanRef> evidence = new ArrayList<>();

    /** Whether a pre-vote has passed, which shows that a majority has no leader. */
    boolean isConfirmed;

    int count;
    long lastAt;
    long lastEnd;
    double lowestTerm = Double.POSITIVE_INFINITY;
    double highestTerm = Double.NEGATIVE_INFINITY;

    Candidacies(long beganAt, long since) {
      this.beganAt = beganAt;
      this.since = since;
    }
  }

  GroupElections(MeshId mesh, String id, long now) {
    this.firstSeenAt = now;
    this.mesh = mesh;
    this.id = id;
  }

  void addServer(Node node) {
    if (!servers.contains(node)) {
      servers.removeIf(Node::isRetired);
      state.removeIf(Node::isRetired);
      if (servers.size() < MAX_SERVERS) {
        servers.stream().findFirst().ifPresent(node::addPeer);
        servers.add(node);
      }
    }
  }

  /** Whether it is starting, so that failed and repeated elections are usual. */
  boolean isForming(long now) {
    return (!hasCommitted && now - firstSeenAt <= FORMING)
        || (!hasHadLeader && failing != null && now - failing.beganAt <= FORMING);
  }

  FindingKey findingKey(String kind) {
    return new FindingKey(mesh, kind, subjects);
  }

  /** Returns the group's name for sentences. */
  Statement name() {
    if (ownName != null) {
      return ownName;
    }
    return subjects.size() > 1 ? Sentence.GROUP.with(id) : Sentence.THE_ONLY_GROUP.with();
  }
}
