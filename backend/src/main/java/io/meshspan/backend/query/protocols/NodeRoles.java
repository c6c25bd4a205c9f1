package io.meshspan.backend.query.protocols;

import io.meshspan.backend.query.FamilyClassifier;
import io.meshspan.backend.query.QueryService;
import io.meshspan.store.SpanKind;
import io.meshspan.store.SpanPredicate;
import io.meshspan.store.TimeRange;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Who is who at the end of a time range, by its newest spans.
 *
 * @param lastHeard the start of the node's newest span
 * @param hasStopped whether it announced a stop, and no later start
 * @param roles such as {@code Raft leader, term 7}
 */
public record NodeRoles(
    String name,
    long lastHeard,
    boolean hasStopped,
    boolean isLeader,
    List<String> roles,
    Set<String> families) {
  /** Spans that end while a node shuts down. */
  private static final long STOPPING = Duration.ofSeconds(10).toNanos();

  private static final int SPANS = 20_000;
  private static final List<String> BY =
      List.of("raft.role", "raft.election.outcome", "raft.group.id");
  private static final int TERM = 0;
  private static final int HEIGHT = 1;
  private static final int ROUND = 2;
  private static final List<String> VALUES =
      List.of("raft.term", "ledger.block.height", "fl.round");

  private record Sum(SpanSums.Series series, Cell cell) {
    boolean is(String name) {
      return series.name().equals(name);
    }

    double value(int index) {
      return cell.value(index).map(Cell.Value::last).orElse(0.0);
    }

    boolean claimsToLead() {
      return series.by().get(0).equals("leader") || series.by().get(1).equals("won");
    }

    String group() {
      return series.by().get(2);
    }
  }

  /** Sorted by name. */
  public static List<NodeRoles> of(QueryService queries, TimeRange range) {
    List<Sum> sums =
        SpanSums.of(
                queries,
                new SumsQuery(range, Set.of(), SpanPredicate.anything(), BY, VALUES, 1, SPANS))
            .series()
            .stream()
            .map(series -> new Sum(series, series.cells().get(0)))
            .sorted(Comparator.comparingLong(sum -> sum.cell().last()))
            .toList();
    Collection<Sum> leaders = leaders(sums);
    Optional<Sum> aggregation = newest(sums, "fl.aggregation");
    Map<String, List<Sum>> byNode =
        sums.stream()
            .collect(
                Collectors.groupingBy(
                    sum -> sum.series().node(), TreeMap::new, Collectors.toList()));
    return byNode.entrySet().stream()
        .map(each -> of(each.getKey(), each.getValue(), leaders, aggregation))
        .toList();
  }

  /**
   * Of each group, the claim with the highest term: an old leader may not know that it was
   * replaced.
   */
  private static Collection<Sum> leaders(List<Sum> sums) {
    List<Sum> claims = sums.stream().filter(Sum::claimsToLead).toList();
    if (claims.isEmpty()) {
      claims =
          sums.stream()
              .filter(sum -> sum.is("raft.log_replicate") && sum.series().kind() == SpanKind.CLIENT)
              .toList();
    }
    boolean hasSeveralGroups =
        claims.stream().map(Sum::group).filter(group -> !group.isEmpty()).distinct().count() > 1;
    Map<String, Sum> byGroup = new TreeMap<>();
    for (Sum claim : claims) {
      if (!hasSeveralGroups || !claim.group().isEmpty()) {
        byGroup.merge(
            hasSeveralGroups ? claim.group() : "",
            claim,
            (older, newer) -> older.value(TERM) > newer.value(TERM) ? older : newer);
      }
    }
    return byGroup.values();
  }

  private static Optional<Sum> newest(List<Sum> oldestFirst, String name) {
    return oldestFirst.stream().filter(sum -> sum.is(name)).reduce((older, newer) -> newer);
  }

  private static NodeRoles of(
      String name, List<Sum> own, Collection<Sum> leaders, Optional<Sum> aggregation) {
    Set<String> families =
        own.stream()
            .flatMap(sum -> FamilyClassifier.ofName(sum.series().name()).stream())
            .collect(Collectors.toCollection(TreeSet::new));
    List<String> roles = new ArrayList<>();
    for (Sum leader : leaders) {
      if (own.contains(leader)) {
        roles.add(
            "Raft leader"
                + (leaders.size() > 1 ? " of " + leader.group() : "")
                + numbered(", term", leader, TERM));
      }
    }
    boolean isLeader = !roles.isEmpty();
    boolean isServer =
        own.stream()
            .anyMatch(sum -> sum.series().name().startsWith("raft.") && !sum.is("raft.write"));
    if (!isLeader && isServer) {
      roles.add("Raft follower");
    }
    aggregation
        .filter(own::contains)
        .ifPresent(sum -> roles.add("aggregator" + numbered(", round", sum, ROUND)));
    newest(own, "fl.local_training")
        .ifPresent(sum -> roles.add("learning client" + numbered(", round", sum, ROUND)));
    newest(own, "ledger.block_create")
        .ifPresent(sum -> roles.add("ledger" + numbered(" at block", sum, HEIGHT)));
    newest(own, "dao.vote_cast").ifPresent(sum -> roles.add("voter"));
    Cell last = own.get(own.size() - 1).cell();
    long startedAt = newest(own, "mesh.node_start").map(sum -> sum.cell().last()).orElse(0L);
    boolean hasStopped =
        newest(own, "mesh.node_stop")
            .filter(stop -> stop.cell().last() > Math.max(startedAt, last.last() - STOPPING))
            .isPresent();
    return new NodeRoles(name, last.last(), hasStopped, isLeader, roles, families);
  }

  private static String numbered(String label, Sum sum, int index) {
    return sum.cell().value(index).map(value -> label + " " + (long) value.last()).orElse("");
  }
}
