package io.meshspan.query.consumers;

import static io.meshspan.model.names.AttributeNames.MESSAGING_CONSUMER_GROUP_NAME;
import static io.meshspan.model.names.SpanNames.CONSUMER_GROUP_LOG_STATUS;
import static io.meshspan.model.names.SpanNames.CONSUMER_GROUP_MEMBER_CHANGE;
import static io.meshspan.model.names.SpanNames.CONSUMER_GROUP_STATUS;
import static io.meshspan.model.names.SpanNames.MESH_WATCHER_STATUS;

import io.meshspan.model.consumers.GroupStatus;
import io.meshspan.model.consumers.LogStatus;
import io.meshspan.model.consumers.MemberChange;
import io.meshspan.model.consumers.SpanFields;
import io.meshspan.query.QueryService;
import io.meshspan.query.consumers.Consumers.ClusterGroups;
import io.meshspan.query.protocols.ReportScan;
import io.meshspan.query.protocols.ReportScan.Report;
import io.meshspan.query.protocols.ReportScan.Selection;
import io.meshspan.query.protocols.ReportScan.Update;
import io.meshspan.query.protocols.ScanBudget;
import io.meshspan.query.replication.TimeSteps;
import io.meshspan.store.SpanPredicate;
import io.meshspan.store.TimeRange;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Set;

/** Replays the reports of logs and consumer groups. */
final class ConsumerScan {
  private static final long MAX_GROUP_REPORTS = 60_000;
  private static final long MAX_LOG_REPORTS = 20_000;

  /** The store skips the reports of other groups, which costs less than reading them. */
  private static final long MAX_REPORTS_FOR_ONE_GROUP = 600_000;

  /** Earlier reports of logs tell the age of the records that are unread when the range begins. */
  private static final long LOOKBACK = Duration.ofHours(1).toNanos();

  private static final long MAX_LOOKBACK_REPORTS = 2_500;
  private static final long SPANS_OF_A_WINDOW = 1_500;

  private static final Selection LOGS = Selection.of(CONSUMER_GROUP_LOG_STATUS);

  /** At equal times, logs come before the groups that read them. */
  private static final Comparator<Report> TIES =
      Comparator.comparing(Report::name).thenComparing(Report::node);

  private ConsumerScan() {}

  static Consumers run(
      QueryService queries, TimeRange wanted, String group, NameFilter filter, int limit) {
    long budget = group.isEmpty() ? MAX_GROUP_REPORTS : MAX_REPORTS_FOR_ONE_GROUP;
    TimeRange ofLogs = LOGS.newest(queries, wanted, MAX_LOG_REPORTS);
    TimeRange range = Selection.of(CONSUMER_GROUP_STATUS).newest(queries, ofLogs, budget);
    TimeSteps steps = TimeSteps.of(range);
    ReportScan<ClusterReplay> scan =
        new ReportScan<>(
            queries, onDropped -> new ClusterReplay(steps, !group.isEmpty(), onDropped));
    long start = range.startEpochNanos();
    if (start > LOOKBACK) {
      TimeRange before =
          LOGS.newest(queries, new TimeRange(start - LOOKBACK, start - 1), MAX_LOOKBACK_REPORTS);
      scan.replay(before, List.of(LOGS), SPANS_OF_A_WINDOW, TIES, ConsumerScan::parse);
    }
    scan.replay(range, reportsOf(group), SPANS_OF_A_WINDOW, TIES, ConsumerScan::parse);
    List<ClusterGroups> found =
        scan.clusters().entrySet().stream()
            .map(each -> each.getValue().result(each.getKey(), filter, limit))
            .filter(each -> each.lastReport() >= start)
            .toList();
    return new Consumers(ScanBudget.cutAt(start, wanted), found, scan.isPartial());
  }

  private static List<Selection> reportsOf(String group) {
    if (group.isEmpty()) {
      return List.of(
          Selection.of(CONSUMER_GROUP_LOG_STATUS, CONSUMER_GROUP_STATUS, MESH_WATCHER_STATUS));
    }
    SpanPredicate ofGroup =
        SpanPredicate.OnAttribute.ofText(
            Set.of(SpanPredicate.Place.SPAN), MESSAGING_CONSUMER_GROUP_NAME, group);
    return List.of(
        Selection.of(CONSUMER_GROUP_LOG_STATUS, MESH_WATCHER_STATUS),
        Selection.of(CONSUMER_GROUP_STATUS, CONSUMER_GROUP_MEMBER_CHANGE).and(ofGroup));
  }

  private static Update<ClusterReplay> parse(Report span, SpanFields fields) {
    return switch (span.name()) {
      case CONSUMER_GROUP_LOG_STATUS -> {
        List<LogStatus> logs = LogStatus.read(span.at(), span.node(), fields);
        yield new Update<>(span, logs.size(), cluster -> logs.forEach(cluster::add));
      }
      case CONSUMER_GROUP_STATUS -> {
        GroupStatus status = GroupStatus.read(span.at(), span.node(), fields);
        int items = status.positions().size() + status.members().size();
        yield new Update<>(span, items, cluster -> cluster.add(status, span.trace()));
      }
      default -> {
        MemberChange change = MemberChange.read(span.at(), fields);
        yield new Update<>(span, 0, cluster -> cluster.add(change, span.trace()));
      }
    };
  }
}
