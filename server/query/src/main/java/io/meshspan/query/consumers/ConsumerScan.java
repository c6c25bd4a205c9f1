package io.meshspan.query.consumers;

import static io.meshspan.model.names.AttributeNames.MESSAGING_CONSUMER_GROUP_NAME;
import static io.meshspan.model.names.SpanNames.CONSUMER_GROUP_LOG_STATUS;
import static io.meshspan.model.names.SpanNames.CONSUMER_GROUP_MEMBER_CHANGE;
import static io.meshspan.model.names.SpanNames.CONSUMER_GROUP_STATUS;

import io.meshspan.model.consumers.GroupStatus;
import io.meshspan.model.consumers.LogStatus;
import io.meshspan.model.consumers.MemberChange;
import io.meshspan.model.consumers.SpanFields;
import io.meshspan.query.QueryService;
import io.meshspan.query.consumers.Consumers.ClusterGroups;
import io.meshspan.query.protocols.ScanBudget;
import io.meshspan.query.protocols.SpanSenders;
import io.meshspan.query.replication.TimeSteps;
import io.meshspan.store.SpanCursor;
import io.meshspan.store.SpanPredicate;
import io.meshspan.store.SpanProjection;
import io.meshspan.store.TimeRange;
import io.meshspan.store.TraceVisitor.Next;
import io.meshspan.store.model.TraceId;
import io.meshspan.store.node.MeshId;
import io.meshspan.store.node.ProcessIdentity;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Reads the family's spans from columns. A store returns them in any order, and a range has too
 * many to sort in memory, so they are read and sorted in consecutive windows. Used once.
 */
final class ConsumerScan {
  private static final long MAX_GROUP_REPORTS = 60_000;
  private static final long MAX_LOG_REPORTS = 20_000;
  private static final long MAX_PASSED = 15_000_000;
  private static final int MAX_CLUSTERS = 20;

  /** The store skips the reports of other groups, which costs less than reading them. */
  private static final long MAX_REPORTS_FOR_ONE_GROUP = 600_000;

  /** Earlier reports of logs tell the age of the records that are unread when the range begins. */
  private static final long LOOKBACK = Duration.ofHours(1).toNanos();

  private static final long MAX_LOOKBACK_REPORTS = 2_500;
  private static final long SPANS_OF_A_WINDOW = 1_500;

  /** Of partitions and members in the spans of a window, which is at least a minute long. */
  private static final long MAX_ENTRIES = 600_000;

  private static final List<String> KEYS =
      Stream.of(
              List.of(ProcessIdentity.NODE_ID), LogStatus.KEYS, GroupStatus.KEYS, MemberChange.KEYS)
          .flatMap(List::stream)
          .distinct()
          .toList();

  /**
   * At equal times, logs come before the groups that read them. The node makes all stores agree.
   */
  private static final Comparator<PendingSpan> ORDER =
      Comparator.comparingLong(PendingSpan::at)
          .thenComparing(PendingSpan::name)
          .thenComparing(PendingSpan::node);

  private record PendingSpan(long at, String name, String node, Runnable replay) {}

  private final QueryService queries;
  private final TimeRange wanted;
  private final TimeRange range;
  private final String group;
  private final SpanSenders senders;
  private final Map<MeshId, ClusterReplay> clusters = new TreeMap<>();
  private final List<PendingSpan> window = new ArrayList<>();
  private long entries;
  private boolean isPartial;

  ConsumerScan(QueryService queries, TimeRange wanted, String group) {
    this.queries = queries;
    this.wanted = wanted;
    this.group = group;
    this.senders = new SpanSenders(queries);
    this.range =
        affordable(
            affordable(wanted, CONSUMER_GROUP_LOG_STATUS, MAX_LOG_REPORTS),
            CONSUMER_GROUP_STATUS,
            group.isEmpty() ? MAX_GROUP_REPORTS : MAX_REPORTS_FOR_ONE_GROUP);
  }

  private TimeRange affordable(TimeRange wanted, String name, long spans) {
    return new TimeRange(
        ScanBudget.readFrom(queries, wanted, name::equals, spans, MAX_PASSED),
        wanted.endEpochNanos());
  }

  Consumers run(NameFilter filter, int limit) {
    long start = range.startEpochNanos();
    Predicate<String> isLog = CONSUMER_GROUP_LOG_STATUS::equals;
    SpanPredicate logs = new SpanPredicate.OnName(isLog);
    if (start > LOOKBACK) {
      read(
          affordable(
              new TimeRange(start - LOOKBACK, start - 1),
              CONSUMER_GROUP_LOG_STATUS,
              MAX_LOOKBACK_REPORTS),
          isLog,
          List.of(logs));
    }
    if (group.isEmpty()) {
      Predicate<String> isReport = isLog.or(CONSUMER_GROUP_STATUS::equals);
      read(range, isReport, List.of(new SpanPredicate.OnName(isReport)));
    } else {
      SpanPredicate ofGroup =
          new SpanPredicate.OnName(
                  Set.of(CONSUMER_GROUP_STATUS, CONSUMER_GROUP_MEMBER_CHANGE)::contains)
              .and(
                  SpanPredicate.OnAttribute.ofText(
                      Set.of(SpanPredicate.Place.SPAN), MESSAGING_CONSUMER_GROUP_NAME, group));
      read(range, isLog, List.of(logs, ofGroup));
    }
    List<ClusterGroups> found =
        clusters.entrySet().stream()
            .map(each -> each.getValue().result(each.getKey(), filter, limit))
            .filter(each -> each.lastReport() >= start)
            .toList();
    return new Consumers(ScanBudget.cutAt(start, wanted), found, isPartial);
  }

  private void read(TimeRange time, Predicate<String> frequent, List<SpanPredicate> predicates) {
    for (TimeRange each : ScanBudget.windowsOf(queries, time, frequent, SPANS_OF_A_WINDOW)) {
      predicates.forEach(
          predicate -> queries.observe(new SpanProjection(each, predicate, KEYS), this::add));
      window.sort(ORDER);
      window.forEach(span -> span.replay().run());
      window.clear();
      entries = 0;
    }
  }

  private Next add(SpanCursor span) {
    MeshId mesh = senders.meshOf(span);
    if (++entries > MAX_ENTRIES
        || (clusters.size() >= MAX_CLUSTERS && !clusters.containsKey(mesh))) {
      isPartial = true;
      return Next.CONTINUE;
    }
    ClusterReplay cluster =
        clusters.computeIfAbsent(
            mesh,
            any ->
                new ClusterReplay(TimeSteps.of(range), !group.isEmpty(), () -> isPartial = true));
    SpanFields fields = key -> span.attribute(KEYS.indexOf(key)).orElse(null);
    String node = senders.nodeOf(span, fields.text(ProcessIdentity.NODE_ID));
    String name = span.series().name();
    long at = span.startEpochNanos();
    TraceId trace = span.traceId();
    Runnable replay =
        switch (name) {
          case CONSUMER_GROUP_LOG_STATUS -> {
            List<LogStatus> logs = LogStatus.read(at, node, fields);
            entries += logs.size();
            yield () -> logs.forEach(cluster::add);
          }
          case CONSUMER_GROUP_STATUS -> {
            GroupStatus status = GroupStatus.read(at, node, fields);
            entries += status.positions().size() + status.members().size();
            yield () -> cluster.add(status, trace);
          }
          default -> {
            MemberChange change = MemberChange.read(at, fields);
            yield () -> cluster.add(change, trace);
          }
        };
    window.add(new PendingSpan(at, name, node, replay));
    return Next.CONTINUE;
  }
}
