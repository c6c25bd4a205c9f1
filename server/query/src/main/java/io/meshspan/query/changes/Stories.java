package io.meshspan.query.changes;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Groups lines into stories. A story is a likely origin, and the lines that are related to it by a
 * process, a peer, a trace or a subject, and began with or after it.
 */
record Stories(Window window) {
  /** An effect may be seen this long before its origin, and go on for this long after it. */
  static final long SLACK = 20 * Window.SECOND;

  /** In one cluster, what begins this soon after a cause needs no other relation to it. */
  static final long AT_ONCE = 10 * Window.SECOND;

  /** A process is slow for this long after its start. */
  static final long WARM_UP = 120 * Window.SECOND;

  /** A release or a setting explains what begins this soon after it. */
  private static final long AFTER_SETTING = 900 * Window.SECOND;

  /** Only this many lines can explain others, which bounds the comparisons. */
  private static final int MAX_ORIGINS = 300;

  /** Sets the origin of each line. */
  void group(List<Line> lines) {
    List<Line> nearestFirst = new ArrayList<>(lines);
    nearestFirst.sort(
        Comparator.comparing(Stories::rankAsOrigin)
            .reversed()
            .thenComparing(it -> it.fact.type != ChangeType.SETTING)
            .thenComparing(it -> it.fact.type == ChangeType.STOPPED) // its onset is its last run
            .thenComparingLong(it -> it.at));
    for (int i = 0; i < lines.size(); i++) {
      Line line = nearestFirst.get(i);
      nearestFirst.subList(0, Math.min(i, MAX_ORIGINS)).stream()
          .filter(it -> explains(it, line) && isDuring(it.origin, line))
          .findFirst()
          .ifPresent(it -> line.origin = it.origin);
    }
  }

  /** A member's job often stops because its cluster has a problem. */
  private static Rank rankAsOrigin(Line line) {
    Fact fact = line.fact;
    return fact.type == ChangeType.STOPPED && fact.node.isMember && fact.rank == Rank.CAUSE
        ? Rank.HARM
        : fact.rank;
  }

  private boolean explains(Line first, Line next) {
    Rank rank = first.fact.rank;
    if (rank == Rank.PLANNED && next.fact.rank == Rank.PLANNED) {
      // The steps of one rollout.
      return isOfService(first, next) && first.fact.isNear(next.at, WARM_UP, WARM_UP);
    }
    boolean isSetting = first.fact.type == ChangeType.SETTING;
    if (next.fact.rank == Rank.ORIGIN && rank == Rank.PLANNED && !isSetting) {
      return false; // a restart that changes nothing is no reason for a crash
    }
    // The time of a planned change is exact, but others are noticed late.
    long lead = window.step + (rank == Rank.PLANNED ? 0 : SLACK);
    // Two restarts explain nothing between them.
    boolean hasSteps =
        isSetting || (first.fact.type == ChangeType.EXITED && first.end != Long.MAX_VALUE);
    boolean isInTime =
        first.at != Fact.STANDING
            && next.at >= first.at - lead
            && isDuring(first, next)
            && (!hasSteps
                || next.at == Fact.STANDING
                || first.fact.isNear(
                    next.at, lead, isSetting ? AFTER_SETTING : SLACK + window.step));
    // A rate that changes, or a weak sign, is rarely a cause. Nor is harm that was there before.
    boolean isOld = first.at < window.start - SLACK && next.at - first.at > SLACK + window.step;
    if (!isInTime || rank.compareTo(isOld ? Rank.ORIGIN : Rank.HARM) < 0) {
      return false;
    } else if (!first.fact.subject.isEmpty()) {
      return next.words.contains(first.fact.subject);
    } else if (!next.fact.subject.isEmpty() && rank.compareTo(Rank.ORIGIN) < 0) {
      return false;
    }
    boolean isAtOnce =
        rank == Rank.PLANNED
            ? first.end != Long.MAX_VALUE || first.fact.isNear(next.at, window.step, AT_ONCE)
            : Math.abs(next.at - first.at) <= AT_ONCE;
    return Stream.concat(first.nodes.stream(), first.peers.stream())
            .anyMatch(it -> next.nodes.contains(it) || next.peers.contains(it))
        || !Collections.disjoint(first.fact.callers, next.nodes)
        || (rank.compareTo(Rank.CAUSE) >= 0 && isAtOnce && isOfCluster(first, next));
  }

  private boolean isDuring(Line first, Line next) {
    return next.at == Fact.STANDING
        || next.at - (next.fact.rank == Rank.PLANNED ? WARM_UP : SLACK) - window.step <= first.end;
  }

  private static boolean isOfService(Line a, Line b) {
    return a.fact.node.mesh.equals(b.fact.node.mesh)
        && a.fact.node.service().equals(b.fact.node.service());
  }

  private static boolean isOfCluster(Line a, Line b) {
    return isOfService(a, b)
        || (a.fact.node.isMember
            && b.fact.node.isMember
            && a.fact.node.mesh.equals(b.fact.node.mesh));
  }
}
