package io.meshspan.query.ring;

import static io.meshspan.model.names.SpanNames.REPLICATION_PEER_STATUS;
import static io.meshspan.model.names.SpanNames.REPLICATION_RING_STATUS;
import static io.meshspan.model.names.SpanNames.REPLICATION_TABLE_STATUS;

import io.meshspan.model.consumers.SpanFields;
import io.meshspan.model.ring.PeerStatus;
import io.meshspan.model.ring.RingStatus;
import io.meshspan.model.ring.TableStatus;
import io.meshspan.query.QueryService;
import io.meshspan.query.protocols.ReportScan;
import io.meshspan.query.protocols.ReportScan.Report;
import io.meshspan.query.protocols.ReportScan.Selection;
import io.meshspan.query.protocols.ReportScan.Update;
import io.meshspan.query.protocols.ScanBudget;
import io.meshspan.query.replication.TimeSteps;
import io.meshspan.store.SpanPredicate;
import io.meshspan.store.TimeRange;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Replays the reports of rings. */
final class RingScan {
  private static final Selection REPORTS =
      Selection.of(REPLICATION_RING_STATUS, REPLICATION_PEER_STATUS, REPLICATION_TABLE_STATUS);

  private static final long MAX_REPORTS = 20_000;
  private static final long SPANS_OF_A_WINDOW = 6_000;

  /** A node that has long been down is looked for at these distances, to find its rack. */
  private static final List<Duration> LOOKBACKS =
      Stream.of(0, 1, 4, 15, 60, 240, 1440).map(minutes -> Duration.ofMinutes(minutes)).toList();

  /** At equal times, a node's status comes before those of its peers and tables. */
  private static final Comparator<Report> TIES =
      Comparator.comparing(Report::node)
          .thenComparing(span -> !span.name().equals(REPLICATION_RING_STATUS));

  private RingScan() {}

  static Rings run(QueryService queries, TimeRange wanted, String selected) {
    TimeRange range = REPORTS.newest(queries, wanted, MAX_REPORTS);
    ReportScan<RingReplay> scan =
        new ReportScan<>(queries, onDropped -> new RingReplay(range, selected, onDropped));
    // Reports from just before the range still hold at its start.
    long from = Math.max(0, range.startEpochNanos() - NodeReports.MAX_AGE);
    TimeRange wider = new TimeRange(from, range.endEpochNanos());
    scan.replay(wider, List.of(REPORTS), SPANS_OF_A_WINDOW, TIES, RingScan::parse);
    List<RingSnapshot> found = new ArrayList<>();
    scan.clusters()
        .forEach(
            (mesh, ring) -> {
              if (ring.hasReports()) {
                Selection statuses =
                    Selection.of(REPLICATION_RING_STATUS)
                        .and(queries.inMesh(mesh).withinMesh(SpanPredicate.anything()));
                LOOKBACKS.forEach(age -> lookBack(scan, statuses, ring, from - 1 - age.toNanos()));
                found.add(ring.finish(mesh));
              }
            });
    Optional<Long> cut = ScanBudget.cutAt(range.startEpochNanos(), wanted);
    return new Rings(TimeSteps.of(range), cut, found, scan.isPartial());
  }

  private static Update<RingReplay> parse(Report span, SpanFields fields) {
    return switch (span.name()) {
      case REPLICATION_RING_STATUS -> {
        RingMember.Report report = statusOf(span, fields);
        int items =
            report.status().opinions().size() + report.status().unavailableKeyspaces().size();
        yield new Update<>(span, items, ring -> ring.add(span.node(), report));
      }
      case REPLICATION_PEER_STATUS -> {
        var report = new NodeReports.Detail<>(span.at(), span.trace(), PeerStatus.of(fields));
        yield new Update<>(span, 0, ring -> ring.addPeer(span.node(), report));
      }
      default -> {
        var report = new NodeReports.Detail<>(span.at(), span.trace(), TableStatus.of(fields));
        yield new Update<>(span, 0, ring -> ring.addTable(span.node(), report));
      }
    };
  }

  private static void lookBack(ReportScan<?> scan, Selection statuses, RingReplay ring, long end) {
    Set<String> wanted = ring.unplacedNodes();
    long start = end - 3 * RingReplay.INTERVAL;
    if (!wanted.isEmpty() && start >= 0) {
      scan.read(
          new TimeRange(start, end),
          statuses,
          (span, fields) -> {
            if (wanted.contains(span.node())) {
              ring.addEarlier(span.node(), statusOf(span, fields));
            }
          });
    }
  }

  private static RingMember.Report statusOf(Report span, SpanFields fields) {
    return new RingMember.Report(span.at(), span.trace(), RingStatus.of(fields));
  }
}
