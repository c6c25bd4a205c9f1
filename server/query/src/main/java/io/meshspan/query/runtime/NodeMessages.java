package io.meshspan.query.runtime;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.meshspan.model.Json;
import io.meshspan.model.consumers.SpanFields;
import io.meshspan.model.names.AttributeNames;
import io.meshspan.model.names.EnumValues;
import io.meshspan.model.names.SpanNames;
import io.meshspan.model.runtime.Launch;
import io.meshspan.model.runtime.MessageReport;
import io.meshspan.model.runtime.MessageText;
import io.meshspan.query.QueryService;
import io.meshspan.query.limits.Deadline;
import io.meshspan.store.SpanCursor;
import io.meshspan.store.SpanPredicate;
import io.meshspan.store.TimeRange;
import io.meshspan.store.TraceFilter;
import io.meshspan.store.TraceVisitor;
import io.meshspan.store.TraceVisitor.Next;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.TraceId;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Sums up a node's {@code runtime.message} spans by message. Not thread-safe. */
public final class NodeMessages {
  private static final int STEPS = 30;
  private static final int MAX_MESSAGES = 1_000;
  private static final int MAX_LINKED = 30;

  /** How a message relates to the node's past. */
  public enum Novelty {
    /** First logged in the time range, and not while starting. */
    NEW,
    /** Logged before, but it came back or became much more frequent in the time range. */
    RETURNED,
    /** First logged while starting. */
    STARTUP,
    /** First logged before the time range. */
    KNOWN
  }

  /**
   * The events of one call site.
   *
   * @param counts for equal steps of the time range
   * @param trace that of its newest report
   * @param linkedTraceId a trace within which it was logged
   */
  public record Message(
      String id,
      Novelty novelty,
      String level,
      @Json.OmitUnknown String origin,
      @JsonUnwrapped MessageText text,
      String function,
      Optional<Long> line,
      String thread,
      @Json.OmitUnknown String stack,
      long count,
      List<Long> counts,
      @Json.UnixNano long first,
      @Json.UnixNano long last,
      TraceId trace,
      Optional<TraceId> linkedTraceId) {}

  private record Latest(long at, MessageReport report, Optional<Long> line, TraceId trace) {}

  private static final class Sum {
    final long[] counts = new long[STEPS];
    Latest latest;
    long firstAt = Long.MAX_VALUE;
    boolean isOfStart;
    boolean hasReturned;
    String stack = "";
    long stackAt;
  }

  private final TimeRange range;
  private final Map<String, Sum> sums = new TreeMap<>();

  NodeMessages(TimeRange range) {
    this.range = range;
  }

  void add(SpanCursor span, SpanFields fields) {
    long at = span.startEpochNanos();
    MessageReport report = MessageReport.read(at, fields);
    if (report.lastAt() < range.startEpochNanos() // a report follows its events by seconds
        || (sums.size() >= MAX_MESSAGES && !sums.containsKey(report.id()))) {
      return;
    }
    Sum sum = sums.computeIfAbsent(report.id(), any -> new Sum());
    if (sum.latest == null || at > sum.latest.at()) {
      sum.latest =
          new Latest(
              at, report, fields.optionalNumber(AttributeNames.CODE_LINE_NUMBER), span.traceId());
    }
    String stack = RuntimeScan.stack(fields, AttributeNames.EXCEPTION_STACKTRACE);
    if (!stack.isEmpty() && at >= sum.stackAt) {
      sum.stack = stack;
      sum.stackAt = at;
    }
    long step = (range.endEpochNanos() - range.startEpochNanos()) / STEPS + 1;
    sum.counts[(int) ((report.lastAt() - range.startEpochNanos()) / step)] += report.count();
    long uptime = fields.nanos(AttributeNames.RUNTIME_UPTIME);
    long startedAt = uptime < 0 ? 0 : at - uptime + Launch.STARTING;
    sum.firstAt = Math.min(sum.firstAt, report.firstAt());
    sum.isOfStart |= report.firstAt() < startedAt || Launch.read(fields).isPending();
    sum.hasReturned |=
        !report.isFirstSeries()
            && report.series().since() >= Math.max(startedAt, range.startEpochNanos());
  }

  /** New and returned messages first, then by level, then the most recent. Rare INFO is last. */
  List<Message> sorted(QueryService queries) {
    List<String> levels =
        List.of(EnumValues.RUNTIME_MESSAGE_LEVEL_WARN, EnumValues.RUNTIME_MESSAGE_LEVEL_ERROR);
    List<Sum> sorted =
        sums.values().stream()
            .sorted(
                Comparator.comparing((Sum each) -> !each.latest.report().isRareInformation())
                    .thenComparing(each -> noveltyOf(each) == Novelty.NEW)
                    .thenComparing(each -> noveltyOf(each) == Novelty.RETURNED)
                    .thenComparingInt(each -> levels.indexOf(each.latest.report().level()))
                    .thenComparingLong(each -> each.latest.report().lastAt())
                    .reversed())
            .toList();
    Map<TraceId, TraceId> links =
        links(queries, sorted.stream().limit(MAX_LINKED).map(each -> each.latest.at()).toList());
    return sorted.stream().map(each -> messageOf(each, links)).toList();
  }

  private Novelty noveltyOf(Sum sum) {
    if (!sum.isOfStart && range.contains(sum.firstAt)) {
      return Novelty.NEW;
    }
    if (sum.hasReturned) {
      return Novelty.RETURNED;
    }
    return sum.isOfStart ? Novelty.STARTUP : Novelty.KNOWN;
  }

  /** Columns have no links, so the reports of these few moments are read whole. */
  private static Map<TraceId, TraceId> links(QueryService queries, List<Long> times) {
    Map<TraceId, TraceId> links = new HashMap<>();
    if (times.isEmpty()) {
      return links;
    }
    List<SpanPredicate> moments =
        times.stream()
            .<SpanPredicate>map(at -> new SpanPredicate.OnStart(new TimeRange(at, at)))
            .toList();
    SpanPredicate reports =
        new SpanPredicate.OnName(SpanNames.RUNTIME_MESSAGE::equals)
            .and(new SpanPredicate.Any(moments));
    Deadline deadline = queries.deadline(10);
    queries.scan(
        new TraceFilter(new TimeRange(Collections.min(times), Collections.max(times)), reports),
        TraceVisitor.asLongAs(
            () -> !deadline.isExpired(),
            trace -> {
              Span report = trace.spans().get(0);
              report.links().forEach(link -> links.put(report.traceId(), link.traceId()));
              return links.size() < MAX_MESSAGES ? Next.CONTINUE : Next.STOP;
            }));
    return links;
  }

  private Message messageOf(Sum sum, Map<TraceId, TraceId> links) {
    MessageReport report = sum.latest.report();
    return new Message(
        report.id(),
        noveltyOf(sum),
        report.level(),
        report.origin(),
        report.text(),
        report.function(),
        sum.latest.line(),
        report.thread(),
        sum.stack,
        Arrays.stream(sum.counts).sum(),
        Arrays.stream(sum.counts).boxed().toList(),
        sum.firstAt,
        report.lastAt(),
        sum.latest.trace(),
        Optional.ofNullable(links.get(sum.latest.trace())));
  }
}
