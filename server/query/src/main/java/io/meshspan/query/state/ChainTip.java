package io.meshspan.query.state;

import static io.meshspan.model.names.AttributeNames.LEDGER_BLOCK_HASH;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.meshspan.model.names.AttributeNames;
import io.meshspan.model.names.SpanNames;
import io.meshspan.query.QueryService;
import io.meshspan.store.TimeRange;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A node's newest block.
 *
 * @param behind its distance to the highest block; 0 while the missing blocks may be on their way
 * @param rivals the nodes with another block, at the newest height that can be compared
 * @param isOutvoted whether no majority has its block at that height
 */
public record ChainTip(
    @JsonUnwrapped Report report,
    long height,
    String hash,
    long behind,
    List<String> rivals,
    boolean isOutvoted,
    boolean isFinal) {
  /** Longer than a block takes to all nodes, and a span to the backend. */
  private static final long IN_FLIGHT = Duration.ofSeconds(10).toNanos();

  public static Reports.State<ChainTip> of(QueryService queries, TimeRange range) {
    return Reports.read(
            queries, range, Reports.RECENT, SpanNames.LEDGER_BLOCK_CREATE, SpanNames.LEDGER_STATUS)
        .replay(
            all ->
                Reports.groupsByOptional(
                        all.stream()
                            .dropWhile(it -> it.start() < Reports.leftBefore(all, range))
                            .filter(it -> heightOf(it) >= 0)
                            .toList(),
                        AttributeNames.LEDGER_CHAIN_ID)
                    .stream()
                    .flatMap(ChainTip::ofChain));
  }

  private static long heightOf(Report report) {
    return report.number(AttributeNames.LEDGER_BLOCK_HEIGHT);
  }

  private static Stream<ChainTip> ofChain(List<Report> all) {
    Map<Long, Map<String, Report>> hashes = new HashMap<>();
    all.stream()
        .filter(it -> it.get(LEDGER_BLOCK_HASH) != null)
        .forEach(
            it -> hashes.computeIfAbsent(heightOf(it), any -> new TreeMap<>()).put(it.node(), it));
    Collection<List<Report>> nodes = Reports.groups(all, Report::node);
    long head = nodes.stream().mapToLong(own -> heightOf(Reports.last(own))).max().orElseThrow();
    // If only its producer records a block, the other nodes' heights are unknown.
    boolean isShared =
        all.stream().anyMatch(it -> it.is(SpanNames.LEDGER_STATUS))
            || Reports.groups(all, ChainTip::heightOf).stream()
                .anyMatch(same -> Reports.groups(same, Report::node).size() > 1);
    long settled =
        all.stream()
            .filter(it -> isShared && Reports.last(all).start() - it.start() > IN_FLIGHT)
            .mapToLong(ChainTip::heightOf)
            .max()
            .orElse(0);
    boolean isFinal =
        Reports.latest(all, AttributeNames.LEDGER_BLOCK_FINAL).orElse("").equals("true");
    return nodes.stream()
        .map(
            own -> {
              Report tip = Reports.last(own);
              Map<String, Report> peers =
                  own.stream()
                      .map(it -> hashes.getOrDefault(heightOf(it), Map.of()))
                      .filter(same -> same.size() > 1 && same.containsKey(tip.node()))
                      .reduce(Map.of(tip.node(), tip), (older, newer) -> newer);
              Report block = peers.get(tip.node());
              return new ChainTip(
                  tip,
                  heightOf(tip),
                  tip.text(LEDGER_BLOCK_HASH),
                  heightOf(tip) < settled ? head - heightOf(tip) : 0,
                  peers.values().stream()
                      .filter(
                          it -> !it.text(LEDGER_BLOCK_HASH).equals(block.text(LEDGER_BLOCK_HASH)))
                      .map(Report::node)
                      .toList(),
                  Reports.outvoted(List.copyOf(peers.values()), LEDGER_BLOCK_HASH)
                      .anyMatch(block::equals),
                  isFinal);
            });
  }
}
