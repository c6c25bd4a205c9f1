package io.meshspan.query.protocols;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.meshspan.model.Freshness;
import io.meshspan.model.Json;
import io.meshspan.model.group.GroupReport;
import io.meshspan.model.group.GroupReport.Role;
import io.meshspan.model.group.GroupState;
import io.meshspan.query.names.ConventionRegistry;
import io.meshspan.query.nodes.NodeDirectory;
import io.meshspan.query.protocols.Activity.Details;
import io.meshspan.store.TimeRange;
import io.meshspan.store.model.TraceId;
import io.meshspan.store.node.NodeIds;
import io.meshspan.store.node.NodeKey;
import io.meshspan.store.node.ProcessIdentity;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Records the role and the commit lag of a group's members, while its spans are replayed. */
public final class GroupTimeline {
  /** A follower learns of a commit, and reports it, within this time. */
  private static final long IN_FLIGHT = 2 * GroupState.CONCURRENT;

  /** The protocols whose indexes cannot be compared between terms. */
  private static final Set<String> RESTARTING =
      ConventionRegistry.BUILT_IN.read().path("systems").findValues("raft").stream()
          .filter(it -> it.path("indexRestartsEachTerm").asBoolean())
          .map(it -> it.path("protocol").asText())
          .collect(Collectors.toUnmodifiableSet());

  private static final Comparator<Activity> BY_POSITION =
      Comparator.comparingLong(GroupTimeline::epochOf)
          .thenComparingLong(it -> it.number().orElseThrow());

  /** What a member does. It has lost its leader if the group has one. */
  public enum State {
    LEADER,
    STALLED,
    FOLLOWER,
    OBSERVER,
    LOST_LEADER,
    NO_LEADER,
    SILENT
  }

  /** What holds throughout a period. The size is the number of voters or members. */
  public record Status(
      State state, @Json.OmitUnknown String leader, @Json.OmitUnknown long term, int size) {}

  /** The trace is that of its first span that the filter selects. */
  public record Period(
      @Json.UnixNano long from,
      @Json.UnixNano long to,
      @JsonUnwrapped Status status,
      Optional<TraceId> trace) {}

  /** A commit index and its lag in entries. That of an earlier term may be a lower bound. */
  public record Position(
      @Json.UnixNano long at,
      long index,
      long lag,
      boolean isLowerBound,
      Optional<TraceId> trace) {}

  /** A member at the end of the range, with its history. */
  public record Member(
      String node, boolean isSilent, long lag, List<Period> periods, List<Position> positions) {}

  private final GroupActivity group;
  private final TimeRange range;
  private final long stepNanos;
  private final boolean selectsAll;
  private final Map<NodeKey, Lane> lanes = new HashMap<>();

  /** The furthest commit that was known at each time. */
  private final TreeMap<Long, Activity> furthest = new TreeMap<>();

  private long now;

  private final class Lane {
    final List<Period> periods = new ArrayList<>();
    final List<Position> positions = new ArrayList<>();
    Status status;
    long from;
    long at;
    boolean isPeriodic;
    ProcessIdentity process;
    Optional<TraceId> trace = Optional.empty();
    Activity commit;
    Optional<TraceId> traceOfCommit = Optional.empty();
    long lag;

    /** Ends the period at a time if it lasts, or else at its last span. */
    void close(long to, boolean lasts) {
      boolean isSilent = isPeriodic && Freshness.MEMBER.isStale(at, to);
      addPeriod(from, lasts && !isSilent ? to : at, status);
      if (isSilent) {
        addPeriod(at, to, new Status(State.SILENT, "", GroupReport.NO_TERM, 0));
      }
      trace = Optional.empty();
    }

    private void addPeriod(long since, long to, Status during) {
      if (during != null && to >= range.startEpochNanos() && (selectsAll || trace.isPresent())) {
        periods.add(
            new Period(
                Math.max(since, range.startEpochNanos()), Math.max(since, to), during, trace));
      }
    }

    /** Compares its last commit with the furthest of that time, or of now if it is overdue. */
    void addPosition(Optional<String> leader) {
      // A leader whose spans have stopped lacks nothing.
      boolean isOverdue =
          Freshness.BATCH.isStale(commit.last(), now)
              && !leader.equals(Optional.of(group.nameOf(commit.node())));
      long time = isOverdue ? now : commit.last();
      Map.Entry<Long, Activity> settled = furthest.floorEntry(time - IN_FLIGHT);
      Activity ahead = furthest.floorEntry(time).getValue();
      boolean isBehind =
          settled != null
              && BY_POSITION.compare(commit, settled.getValue()) < 0
              && BY_POSITION.compare(commit, ahead) < 0;
      boolean isLowerBound = isBehind && epochOf(commit) < epochOf(ahead);
      long index = commit.number().orElseThrow();
      lag = isBehind ? ahead.number().orElseThrow() - (isLowerBound ? 0 : index) : 0;
      boolean isNew = positions.isEmpty() || positions.get(positions.size() - 1).at() < time;
      if (isNew && time >= range.startEpochNanos() && (selectsAll || traceOfCommit.isPresent())) {
        positions.add(new Position(time, index, lag, isLowerBound, traceOfCommit));
      }
    }
  }

  GroupTimeline(GroupActivity group, TimeRange range, long stepNanos, boolean selectsAll) {
    this.group = group;
    this.range = range;
    this.stepNanos = stepNanos;
    this.selectsAll = selectsAll;
  }

  private static long epochOf(Activity commit) {
    return RESTARTING.contains(commit.report().protocol()) ? commit.report().term() : 0;
  }

  /** Takes a span that the group's state has just seen. */
  void add(Activity span, long at) {
    Optional<Details> details = span.details();
    GroupReport report = span.report();
    if (!report.isPeriodic()
        && !span.is(Activity.REPLICATION)
        && !report.leads()
        && report.source() != GroupReport.Source.COMMIT) {
      return;
    }
    Lane lane = lanes.computeIfAbsent(span.node(), any -> new Lane());
    if ((lane.isPeriodic && !report.isPeriodic()) || (details.isEmpty() && at <= lane.at)) {
      return;
    }
    if (at / stepNanos > now / stepNanos && now >= range.startEpochNanos()) {
      addPositions();
    }
    now = at;
    Status status = statusOf(span, lane.status, details.filter(Details::isStalled).isPresent());
    boolean hasGap =
        !span.process().equals(lane.process)
            || (lane.isPeriodic && Freshness.MEMBER.isStale(lane.at, at));
    if (hasGap || !status.equals(lane.status)) {
      lane.close(at, lane.isPeriodic && !hasGap);
      lane.status = status;
      lane.from = at;
    }
    Optional<TraceId> trace = details.filter(Details::isSelected).map(Details::trace);
    lane.trace =
        lane.at < range.startEpochNanos() ? trace.or(() -> lane.trace) : lane.trace.or(() -> trace);
    lane.at = at;
    lane.process = span.process();
    lane.isPeriodic = report.isPeriodic();
    if (span.number().isPresent() && at == span.last() && !span.is(Activity.VIEW)) {
      lane.commit = span;
      lane.traceOfCommit = trace;
      // An index that nobody repeats belongs to an earlier cluster.
      Activity known = furthest.isEmpty() ? span : furthest.lastEntry().getValue();
      if (BY_POSITION.compare(span, known) >= 0 || Freshness.MEMBER.isStale(known.last(), at)) {
        furthest.put(at, span);
      }
    } else if (lane.commit != null
        && lane.commit.report().leads()
        && status.state() == State.FOLLOWER) {
      lane.commit = null; // in some systems only leaders report commits
    }
  }

  private Status statusOf(Activity span, Status before, boolean isStalled) {
    GroupReport report = span.report();
    String leader = group.state.leaderOf(span.node(), report);
    State state;
    if (leader.equals(group.nameOf(span.node()))) {
      state = isStalled ? State.STALLED : State.LEADER;
    } else if (leader.isEmpty() && report.isPeriodic()) {
      boolean isJustElected =
          group.state.lastClaim().filter(it -> now - it.since() < IN_FLIGHT).isPresent();
      boolean isWaiting = before != null && before.state() == State.NO_LEADER && isJustElected;
      boolean hasLeader = group.state.leader(any -> true).isPresent();
      state = hasLeader && !isWaiting ? State.LOST_LEADER : State.NO_LEADER;
    } else {
      state = report.role() == Role.OBSERVER ? State.OBSERVER : State.FOLLOWER;
    }
    boolean keepsTerm =
        report.term() == GroupReport.NO_TERM && before != null && before.state() == state;
    return new Status(
        state, leader, keepsTerm ? before.term() : report.term(), report.members().size());
  }

  private void addPositions() {
    Optional<String> leader = group.state.leader(any -> true).map(GroupState.Leader::name);
    lanes.values().stream().filter(it -> it.commit != null).forEach(it -> it.addPosition(leader));
  }

  /** Ends the last periods, and returns the members by name. */
  List<Member> finish(Optional<String> leader, Set<String> sides, NodeDirectory nodes) {
    addPositions();
    GroupState<NodeKey> state = group.state;
    List<Member> members = new ArrayList<>();
    for (GroupState.Member<NodeKey> each : state.members()) {
      Lane lane = lanes.getOrDefault(each.node(), new Lane());
      String name = group.nameOf(each.node());
      long end = Math.max(now, range.endEpochNanos());
      end -= nodes.lagAt(end, each.node()); // a late clock is no silence
      boolean isSilent = each.report().isPeriodic() && Freshness.MEMBER.isStale(each.at(), end);
      boolean hasLeft = isSilent && state.isRemoved(each.node(), it -> !state.isSilent(it));
      // A replica without a node ID does not come back under its name.
      if (!isSilent
          || each.at() >= range.startEpochNanos()
          || (each.node().isNamed() && !hasLeft)) {
        String named = state.leaderOf(each.node(), each.report());
        lane.close(
            end,
            lane.isPeriodic
                ? group.isUp(each.node()) && (!named.equals(name) || sides.contains(name))
                : leader.equals(Optional.of(name)));
        members.add(
            new Member(
                name,
                isSilent && !hasLeft,
                hasLeft || lane.commit == null ? 0 : lane.lag,
                lane.periods,
                lane.positions));
      }
    }
    members.sort(Comparator.comparing(Member::node, NodeIds.NATURAL_ORDER));
    return members;
  }
}
