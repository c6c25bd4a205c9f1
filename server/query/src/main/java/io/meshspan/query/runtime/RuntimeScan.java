package io.meshspan.query.runtime;

import io.meshspan.model.consumers.SpanFields;
import io.meshspan.model.names.SpanNames;
import io.meshspan.model.runtime.Launch;
import io.meshspan.query.QueryService;
import io.meshspan.query.nodes.ResourcePredicates;
import io.meshspan.query.protocols.PendingProcesses;
import io.meshspan.query.protocols.ReportScan;
import io.meshspan.query.protocols.ScanBudget;
import io.meshspan.query.protocols.SpanColumns;
import io.meshspan.store.SpanCursor;
import io.meshspan.store.SpanPredicate;
import io.meshspan.store.TimeRange;
import io.meshspan.store.model.AttributeValue;
import io.meshspan.store.model.Resource;
import io.meshspan.store.node.ProcessIdentity;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Reads the reports of some nodes from columns, including those of their pending processes. */
public final class RuntimeScan {
  private static final long MAX_SPANS = 500_000;
  private static final int MAX_STACK = 8_000;
  static final ReportScan.Selection EVENTS =
      ReportScan.Selection.of(
          SpanNames.RUNTIME_STATUS,
          SpanNames.RUNTIME_MESSAGE,
          SpanNames.RUNTIME_THREAD_STALL,
          SpanNames.RUNTIME_EXIT,
          SpanNames.MESH_NODE_START,
          SpanNames.MESH_NODE_STOP,
          SpanNames.MESH_NODE_PAUSE);

  /** These have their own budget, so that many counters do not displace older events. */
  static final ReportScan.Selection READINGS =
      ReportScan.Selection.of(
          SpanNames.RUNTIME_COUNTER, SpanNames.RUNTIME_RESOURCES, SpanNames.RUNTIME_SHORTAGE);

  static final ReportScan.Selection WATCHED =
      ReportScan.Selection.of(SpanNames.RUNTIME_COUNTER, SpanNames.MESH_DISK_STATUS);

  private RuntimeScan() {}

  /** Receives a report, with the resource of the node that it belongs to. */
  public interface Visitor {
    void accept(Resource owner, SpanCursor span, SpanFields fields);
  }

  /** Visits reports in any order. Returns the time from which it read, unless it read them all. */
  public static Optional<Long> read(
      QueryService queries,
      TimeRange range,
      ReportScan.Selection reports,
      Predicate<ProcessIdentity> processes,
      Visitor visitor) {
    TimeRange read = reports.newest(queries, range, MAX_SPANS);
    PendingProcesses pending = new PendingProcesses(queries, read);
    Predicate<Resource> isWanted = each -> processes.test(queries.nodes().processOf(each));
    SpanPredicate senders =
        new SpanPredicate.Any(List.of(ResourcePredicates.cached(isWanted), PendingProcesses.SPANS));
    SpanColumns columns = SpanColumns.declaredFor(reports.names());
    columns.read(
        queries.inAllMeshes(),
        read,
        reports.predicate().and(senders),
        (span, fields) -> {
          Resource owner = pending.ownerOf(span.series().resource(), Launch.read(fields));
          if (isWanted.test(owner)) {
            visitor.accept(owner, span, fields);
          }
        });
    return ScanBudget.cutAt(read.startEpochNanos(), range);
  }

  /** Returns "" if it is absent. {@link SpanFields#text} would keep only a few frames. */
  public static String stack(SpanFields fields, String key) {
    AttributeValue value = fields.get(key);
    String text = value == null ? "" : value.text();
    return text.length() <= MAX_STACK ? text : text.substring(0, MAX_STACK) + "…";
  }
}
