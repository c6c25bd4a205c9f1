package io.meshspan.query.changes;

import io.meshspan.query.nodes.NodeDirectory;
import io.meshspan.store.TimeRange;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds the times in which a node sent no spans, and that no exit or pause explains.
 *
 * @param isQuiet whether it sends only the spans of its requests, and so announces no stop
 * @param end the time until which its spans have arrived, by its clock
 */
record Silences(ChangeScan scan, Window window, Node node, boolean isQuiet, long end, int settled) {
  private static final int MISSED_BEATS = 3;

  /** A node without a heartbeat is silent after this many of its longest gaps in the baseline. */
  private static final int FACTOR = 2;

  /** Fewer spans of a service halve by chance. */
  private static final int MIN_SPANS = 50;

  static void report(ChangeScan scan, Node node, boolean hasReports) {
    Window window = scan.window;
    NodeDirectory nodes = scan.queries.nodes();
    long lag = nodes.lagAt(window.end, nodes.keyOf(nodes.processOf(node.resource), node.nodeId));
    int settled = Math.max(0, window.settled - (int) Math.min(window.steps, lag / window.step));
    boolean isQuiet = !node.isMember && !node.hasHeartbeat && !hasReports;
    Silences silences = new Silences(scan, window, node, isQuiet, window.end - lag, settled);
    (node.hasHeartbeat ? silences.missedBeats() : Stretch.gaps(window, node.spans, FACTOR, settled))
        .forEach(silences::report);
  }

  /** The longest gap in a heartbeat was a slow start or a fault, and is no excuse for others. */
  private Stream<Stretch> missedBeats() {
    int[] beats = IntStream.range(0, settled).filter(i -> node.spans[i] > 0).toArray();
    int[] gaps =
        IntStream.range(1, beats.length).map(i -> beats[i] - beats[i - 1]).sorted().toArray();
    if (beats.length < Stretch.MIN_EVENTS) {
      return Stream.of();
    }
    double period = Arrays.stream(gaps, 0, gaps.length - 1).average().orElseThrow();
    return new Stretch(beats[0], settled).gaps(window, node.spans, MISSED_BEATS * period);
  }

  private void report(Stretch gap) {

    Optional<Long> until = gap.until(window).filter(any -> gap.to() < settled);
    long to = until.orElse(end);
    List<Node> replicas = scan.replicasOf(node);
    double ofOthers = spansOf(replicas.stream(), gap);
    // Other replicas have taken over, unless the service has lost half of its spans.
    Stretch before = new Stretch(Math.max(0, gap.from() - gap.length()), gap.from());
    double expected = spansOf(replicas.stream(), before) * gap.length() / before.length();
    boolean isReplaced =
        !node.isMember && ofOthers > 0 && (expected < MIN_SPANS || 2 * ofOthers >= expected);
    long from = scan.lastSpanBefore(node, gap.from());
    boolean isExplained =
        node.isAbsentAt(from + (to - from) / 2, 0) && node.isAbsentAt(from, 2 * window.step);
    // A start is slow, and its first spans may lack the node's ID.
    boolean isStarting =
        from - node.firstAt < Stories.WARM_UP
            && (until.isPresent()
                ? window.isNew(node)
                : !node.isMember && replicas.stream().anyMatch(it -> it.isMember));
    if (isExplained
        || isStarting
        || !window.isShortlyBefore((isQuiet || isReplaced) && until.isEmpty() ? from : to)) {
      return;
    }
    boolean isOfAll =
        scan.nodes().size() > 1
            && spansOf(
                    scan.nodes().stream(),
                    gap.length() > 2 ? new Stretch(gap.from() + 1, gap.to() - 1) : gap)
                == 0;
    String text =
        "sent no spans for "
            + Words.duration(to - from)
            + (isOfAll
                ? ", nor did any other node"
                : !isQuiet
                    ? ", and reported no exit"
                    : ofOthers > 0 ? ", while other instances did" : "");
    Object same =
        List.of(
            node.isMember || isOfAll ? "" : node.service(),
            isQuiet && isReplaced,
            until.isPresent(),
            to < window.eventsFrom);
    scan.add(ChangeType.SILENT, same, node, from, text)
        .until(until)
        .rank(!isQuiet ? Rank.ORIGIN : isReplaced ? Rank.MINOR : Rank.CAUSE)
        .weight(1);
    node.absences.add(new TimeRange(from, Math.max(from, to)));
  }

  private static double spansOf(Stream<Node> nodes, Stretch steps) {
    return nodes.mapToDouble(it -> steps.sum(it.spans)).sum();
  }
}
