package io.meshspan.query.ring;

import static io.meshspan.model.names.SpanNames.REPLICATION_PEER_STATUS;
import static io.meshspan.model.names.SpanNames.REPLICATION_RING_STATUS;
import static io.meshspan.model.names.SpanNames.REPLICATION_TABLE_STATUS;

import io.meshspan.model.consumers.SpanFields;
import io.meshspan.model.ring.PeerStatus;
import io.meshspan.model.ring.RingStatus;
import io.meshspan.model.ring.TableStatus;
import io.meshspan.query.QueryService;
import io.meshspan.query.protocols.ScanBudget;
import io.meshspan.query.protocols.SpanSenders;
import io.meshspan.query.replication.TimeSteps;
import io.meshspan.store.SpanCursor;
import io.meshspan.store.SpanPredicate;
import io.meshspan.store.SpanProjection;
import io.meshspan.store.TimeRange;
import io.meshspan.store.TraceVisitor.Next;
import io.meshspan.store.node.MeshId;
import io.meshspan.store.node.ProcessIdentity;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads the reports of rings from columns, sorts them in consecutive windows, and replays them.
 * Used once.
 */
final class RingScan {
  private static final Set<String> NAMES =
      Set.of(REPLICATION_RING_STATUS, REPLICATION_PEER_STATUS, REPLICATION_TABLE_STATUS);
  private static final List<String> KEYS = keys();
  private static final Map<String, Integer> COLUMNS =
      KEYS.stream().collect(Collectors.toUnmodifiableMap(key -> key, KEYS::indexOf));

  private static final long MAX_REPORTS = 20_000;
  private static final long MAX_PASSED = 15_000_000;
  private static final long SPANS_OF_A_WINDOW = 6_000;
  private static final int MAX_RINGS = 20;

  /** Of spans and their opinions in a window, which is at least a minute long. */
  private static final long MAX_ENTRIES = 600_000;

  /** A node that has long been down is looked for at these distances, to find its rack. */
  private static final List<Duration> LOOKBACKS =
      Stream.of(0, 1, 4, 15, 60, 240, 1440).map(minutes -> Duration.ofMinutes(minutes)).toList();

  /** At equal times, a node's status comes before those of its peers and tables. */
  private static final Comparator<PendingReport> ORDER =
      Comparator.comparingLong(PendingReport::at)
          .thenComparing(PendingReport::node)
          .thenComparing(PendingReport::isDetail);

  private record PendingReport(long at, String node, boolean isDetail, Runnable replay) {}

  private final QueryService queries;
  private final TimeRange wanted;
  private final TimeRange range;
  private final String selected;
  private final SpanSenders senders;
  private final Map<MeshId, RingReplay> rings = new TreeMap<>();
  private final List<PendingReport> window = new ArrayList<>();
  private long entries;
  private boolean isPartial;

  RingScan(QueryService queries, TimeRange wanted, String selected) {
    this.queries = queries;
    this.wanted = wanted;
    this.selected = selected;
    this.senders = new SpanSenders(queries);
    this.range =
        new TimeRange(
            ScanBudget.readFrom(queries, wanted, NAMES::contains, MAX_REPORTS, MAX_PASSED),
            wanted.endEpochNanos());
  }

  /** Returns the attributes that the records read. */
  private static List<String> keys() {
    Set<String> keys = new TreeSet<>(Set.of(ProcessIdentity.NODE_ID));
    SpanFields recorder =
        key -> {
          keys.add(key);
          return null;
        };
    List.<Consumer<SpanFields>>of(RingStatus::of, PeerStatus::of, TableStatus::of)
        .forEach(reader -> reader.accept(recorder));
    return List.copyOf(keys);
  }

  Rings run() {
    // Reports from just before the range still hold at its start.
    long from = Math.max(0, range.startEpochNanos() - NodeReports.MAX_AGE);
    for (TimeRange time :
        ScanBudget.windowsOf(
            queries,
            new TimeRange(from, range.endEpochNanos()),
            NAMES::contains,
            SPANS_OF_A_WINDOW)) {
      queries.observe(
          new SpanProjection(time, new SpanPredicate.OnName(NAMES::contains), KEYS), this::add);
      window.sort(ORDER);
      window.forEach(report -> report.replay().run());
      window.clear();
      entries = 0;
    }
    List<RingSnapshot> found = new ArrayList<>();
    rings.forEach(
        (mesh, ring) -> {
          if (ring.hasReports()) {
            LOOKBACKS.forEach(distance -> lookBack(mesh, ring, from - 1 - distance.toNanos()));
            found.add(ring.finish(mesh));
            isPartial |= ring.isFull();
          }
        });
    return new Rings(
        TimeSteps.of(range), ScanBudget.cutAt(range.startEpochNanos(), wanted), found, isPartial);
  }

  private Next add(SpanCursor span) {
    MeshId mesh = senders.meshOf(span);
    if (++entries > MAX_ENTRIES || (rings.size() >= MAX_RINGS && !rings.containsKey(mesh))) {
      isPartial = true;
      return Next.CONTINUE;
    }
    RingReplay ring = rings.computeIfAbsent(mesh, any -> new RingReplay(range, selected));
    String node = nodeOf(span);
    long at = span.startEpochNanos();
    switch (span.series().name()) {
      case REPLICATION_RING_STATUS -> {
        RingMember.Report report = reportOf(span);
        entries +=
            report.status().opinions().size() + report.status().unavailableKeyspaces().size();
        window.add(new PendingReport(at, node, false, () -> ring.add(node, report)));
      }
      case REPLICATION_PEER_STATUS -> {
        var report = new NodeReports.Detail<>(at, span.traceId(), PeerStatus.of(fieldsOf(span)));
        window.add(new PendingReport(at, node, true, () -> ring.addPeer(node, report)));
      }
      default -> {
        var report = new NodeReports.Detail<>(at, span.traceId(), TableStatus.of(fieldsOf(span)));
        window.add(new PendingReport(at, node, true, () -> ring.addTable(node, report)));
      }
    }
    return Next.CONTINUE;
  }

  private void lookBack(MeshId mesh, RingReplay ring, long end) {
    Set<String> wanted = ring.unplacedNodes();
    long start = end - 3 * RingReplay.INTERVAL;
    if (wanted.isEmpty() || start < 0) {
      return;
    }
    queries
        .inMesh(mesh)
        .observe(
            new SpanProjection(
                new TimeRange(start, end),
                new SpanPredicate.OnName(REPLICATION_RING_STATUS::equals),
                KEYS),
            span -> {
              String node = nodeOf(span);
              if (wanted.contains(node)) {
                ring.addEarlier(node, reportOf(span));
              }
              return Next.CONTINUE;
            });
  }

  private String nodeOf(SpanCursor span) {
    return senders.nodeOf(span, fieldsOf(span).text(ProcessIdentity.NODE_ID));
  }

  private static RingMember.Report reportOf(SpanCursor span) {
    return new RingMember.Report(
        span.startEpochNanos(), span.traceId(), RingStatus.of(fieldsOf(span)));
  }

  private static SpanFields fieldsOf(SpanCursor span) {
    return key -> span.attribute(COLUMNS.get(key)).orElse(null);
  }
}
