package io.meshspan.model.group;

import static io.meshspan.model.group.GroupReport.NO_TERM;
import static java.util.Objects.requireNonNullElse;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toList;

import io.meshspan.model.Freshness;
import io.meshspan.model.group.GroupReport.Role;
import io.meshspan.model.group.GroupReport.Source;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The leader, members and sides of one group, as of its newest report. Statuses and views decide.
 * Without them, the last server that acted as leader leads until another span contradicts it, since
 * heartbeats have no spans. The caller knows which nodes are up. Not thread-safe.
 *
 * @param <N> a node
 */
public final class GroupState<N> {
  /** Spans of different nodes that are fewer nanoseconds apart have no certain order. */
  public static final long CONCURRENT = Duration.ofSeconds(1).toNanos();

  /** A deposed leader may still apply what it had committed, but not for this long. */
  private static final long APPLYING = Duration.ofSeconds(10).toNanos();

  /** A leader of a higher term that is silent for this long belongs to an earlier cluster. */
  private static final long REPLACED = Duration.ofMinutes(1).toNanos();

  private final Function<N, String> names;
  private final BiFunction<N, String, Optional<N>> finder;
  private final Map<N, Member<N>> members = new LinkedHashMap<>();

  /** An address can pass to another node. */
  private final Map<String, N> owners = new HashMap<>();

  private Member<N> claim;
  private Member<N> previousClaim;
  private long committedAt;
  private long highestTerm = NO_TERM;
  private long termRoseAt;
  private long reportedAt;
  private long leaderChangedAt;
  private boolean isPeriodic;

  /** A node's latest report, and since when it has had that role. */
  public record Member<N>(N node, GroupReport report, long since, long at) {}

  /** A leader, and the report that names it. Its name is an ID if it sends no spans. */
  public record Leader(String name, GroupReport report) {}

  /** The finder returns the node that a reporter means by an ID. */
  public GroupState(Function<N, String> names, BiFunction<N, String, Optional<N>> finder) {
    this.names = names;
    this.finder = finder;
  }

  /** Adds a report. Those of different nodes may be out of order. */
  public void add(N node, GroupReport report, long at) {
    if (report.source() == Source.WRITE || report.source() == Source.REPLAY) {
      return;
    }
    Member<N> old = members.get(node);
    boolean isSameRole =
        old != null
            && old.report.role() == report.role()
            && (!report.leads()
                || report.term() == old.report.term()
                || Math.min(report.term(), old.report.term()) == NO_TERM);
    Member<N> member = new Member<>(node, report, isSameRole ? old.since : at, at);
    if (report.isPeriodic()) {
      isPeriodic = true;
      reportedAt = Math.max(reportedAt, at);
      members.put(node, member);
      if (old != null) {
        owners.remove(old.report.senderId(), node);
        leaderChangedAt = old.report.leader().equals(report.leader()) ? leaderChangedAt : at;
      }
      if (!report.senderId().isEmpty()) {
        owners.put(report.senderId(), node);
      }
    } else if (old == null
        || (!old.report.isPeriodic()
            && at >= old.at
            && (report.role() != Role.UNKNOWN
                || report.term() > Math.max(term(), old.report.term())))) {
      members.put(node, member);
    }
    if (report.term() > highestTerm) {
      termRoseAt = highestTerm == NO_TERM ? termRoseAt : at;
      highestTerm = report.term();
    }
    if (report.leads() && (claim == null || supersedesClaim(member))) {
      previousClaim = claim == null || report.term() == term() ? previousClaim : claim;
      claim = member;
      committedAt = report.source() == Source.COMMIT ? at : committedAt;
    }
  }

  private boolean supersedesClaim(Member<N> other) {
    long term = other.report.term();
    long delay = other.at - claim.at;
    if (term == NO_TERM || term() == NO_TERM || term == term()) {
      return delay >= 0;
    }
    // Terms start again when a cluster is set up anew.
    return term > term()
        || switch (other.report.source()) {
          case ELECTION -> delay > CONCURRENT;
          case COMMIT -> other.since > claim.at && other.at - other.since > APPLYING;
          case STATUS -> delay > REPLACED;
          default -> false;
        };
  }

  /** Whether a status is of this group. Another one with its name has no voter in common. */
  public boolean includes(N node, GroupReport status) {
    return members.containsKey(node)
        || status.members().isEmpty()
        || members().stream()
            .map(it -> it.report.members())
            .anyMatch(it -> it.isEmpty() || !Collections.disjoint(it, status.members()));
  }

  /** Separates Raft groups that have one name. A node without statuses is in the first. */
  public static <T, N> Collection<List<T>> byVoters(
      List<T> oldestFirst, Function<T, N> nodeOf, Function<T, GroupReport> reportOf) {
    Map<N, GroupState<N>> groups = new LinkedHashMap<>();
    for (T each : oldestFirst) {
      N node = nodeOf.apply(each);
      GroupReport report = reportOf.apply(each);
      if (report.source() == Source.STATUS) {
        if (!groups.containsKey(node)) {
          var known = groups.values().stream().filter(it -> it.includes(node, report)).findFirst();
          groups.put(node, known.orElse(new GroupState<>(any -> "", (by, id) -> Optional.empty())));
        }
        groups.get(node).add(node, report, 0);
      }
    }
    Object first = groups.isEmpty() ? "" : groups.values().iterator().next();
    Function<T, Object> groupOf = it -> requireNonNullElse(groups.get(nodeOf.apply(it)), first);
    return oldestFirst.stream().collect(groupingBy(groupOf, LinkedHashMap::new, toList())).values();
  }

  /** Forgets members. */
  public void removeIf(Predicate<N> hasLeft) {
    members.keySet().removeIf(hasLeft);
    owners.values().removeIf(hasLeft);
  }

  public Collection<Member<N>> members() {
    return members.values();
  }

  /** Whether its members send statuses or views. */
  public boolean isPeriodic() {
    return isPeriodic;
  }

  /** Whether the status or view of a member is too old, while others still report. */
  public boolean isSilent(Member<N> member) {
    return member.report.isPeriodic() && Freshness.MEMBER.isStale(member.at, reportedAt);
  }

  /** Whether a leader no longer lists a member among the voters. */
  public boolean isRemoved(N node, Predicate<Member<N>> isCurrent) {
    GroupReport own = members.get(node).report;
    return own.role() != Role.OBSERVER
        && members().stream()
            .filter(it -> it.report.leads() && isCurrent.test(it))
            .filter(it -> it.report.isIn(it.report.members(), names.apply(it.node)))
            .anyMatch(it -> !own.isIn(it.report.members(), names.apply(node)));
  }

  /** The name of the leader that a report names; "" for none. */
  public String leaderOf(N node, GroupReport report) {
    if (report.leads()) {
      return names.apply(node);
    }
    String id = report.leader();
    return Optional.ofNullable(owners.get(id))
        .or(() -> finder.apply(node, id))
        .map(names)
        .orElse(id);
  }

  /**
   * The members that name each leader, by its name. Several sides are a split. Those beside the
   * leader's count once they report after the last change, which a leader that has died never does.
   */
  public Map<String, List<N>> sides(Predicate<N> isUp) {
    Map<String, List<N>> sides = byLeader(current(isUp));
    String leader = leader(isUp).map(Leader::name).orElse("");
    sides
        .entrySet()
        .removeIf(
            side ->
                !side.getKey().equals(leader)
                    && side.getValue().stream()
                        .allMatch(it -> members.get(it).at < leaderChangedAt));
    return sides;
  }

  private Map<String, List<N>> byLeader(List<Member<N>> current) {
    return current.stream()
        .filter(it -> !leaderOf(it).isEmpty())
        .collect(groupingBy(this::leaderOf, TreeMap::new, mapping(Member::node, toList())));
  }

  /** The leader of the highest term, or of the largest side. */
  public Optional<Leader> leader(Predicate<N> isUp) {
    if (!isPeriodic) {
      return lastClaim()
          .filter(it -> term() != NO_TERM || termRoseAt - it.at <= CONCURRENT)
          .filter(it -> isUp.test(it.node) && members().stream().noneMatch(this::endsClaim))
          .map(it -> new Leader(leaderOf(it), it.report));
    }
    List<Member<N>> current = current(isUp);
    Map<String, List<N>> sides = byLeader(current);
    return current.stream()
        .filter(it -> sides.containsKey(leaderOf(it)))
        .sorted(
            Comparator.<Member<N>>comparingLong(it -> it.report.term())
                .thenComparingInt(it -> sides.get(leaderOf(it)).size())
                .thenComparing(it -> it.at >= leaderChangedAt)
                .thenComparing(this::leaderOf, Comparator.reverseOrder())
                .reversed())
        .filter(it -> !isOutdated(it, current))
        .findFirst()
        .map(it -> new Leader(leaderOf(it), it.report));
  }

  private String leaderOf(Member<N> member) {
    return leaderOf(member.node, member.report);
  }

  private List<Member<N>> current(Predicate<N> isUp) {
    return members().stream()
        .filter(it -> it.report.isPeriodic() && !isSilent(it) && isUp.test(it.node))
        .toList();
  }

  /**
   * A server that is cut off raises its term alone, so one candidate among voters is not enough.
   */
  private boolean isOutdated(Member<N> witness, List<Member<N>> current) {
    String leader = leaderOf(witness);
    long term = witness.report.term();
    int voters = 0;
    int candidates = 0;
    for (Member<N> each : current) {
      boolean isLater = each.at > witness.at;
      if (names.apply(each.node).equals(leader)) {
        if (isLater && !each.report.isBefore(term) && !leaderOf(each).equals(leader)) {
          return true;
        }
      } else if (each.report.role() != Role.OBSERVER) {
        boolean isCandidate = each.report.role() == Role.CANDIDATE;
        if (!isCandidate && each.report.term() > term) {
          return true;
        }
        voters++;
        candidates += isCandidate && isLater ? 1 : 0;
      }
    }
    return voters > 0 && candidates == voters;
  }

  /** Whether the leader has stepped down, or a server has since reached a higher term. */
  private boolean endsClaim(Member<N> member) {
    GroupReport report = member.report;
    return (member.node.equals(claim.node)
            && !report.leads()
            && member.at > claim.at
            && !report.isBefore(term()))
        || (claim.report.isBefore(report.term())
            && claim.since - member.at <= CONCURRENT
            && !isCutOff(member.node));
  }

  /** Whether the leader has committed while this server stood for election. */
  public boolean isCutOff(N node) {
    Member<N> member = members.get(node);
    return member.report.role() == Role.CANDIDATE && committedAt - member.since > CONCURRENT;
  }

  /** The latest report in which a server acted as leader, even if it leads no more. */
  public Optional<Member<N>> lastClaim() {
    return Optional.ofNullable(claim);
  }

  /** The leader that an election for this term replaces, even if the winner is known. */
  public Optional<N> leaderBefore(long term) {
    return Optional.ofNullable(term != NO_TERM && term == term() ? previousClaim : claim)
        .map(Member::node);
  }

  /** The term of {@link #lastClaim}, or {@link GroupReport#NO_TERM}. */
  public long term() {
    return claim == null ? NO_TERM : claim.report.term();
  }
}
