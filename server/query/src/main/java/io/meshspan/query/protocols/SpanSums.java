package io.meshspan.query.protocols;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.meshspan.model.Json;
import io.meshspan.model.consumers.SpanFields;
import io.meshspan.query.QueryService;
import io.meshspan.store.SeriesKey;
import io.meshspan.store.SpanCursor;
import io.meshspan.store.SpanObserver;
import io.meshspan.store.SpanPredicate;
import io.meshspan.store.TimeRange;
import io.meshspan.store.TraceVisitor;
import io.meshspan.store.model.AttributeValue;
import io.meshspan.store.model.SpanKind;
import io.meshspan.store.node.MeshId;
import io.meshspan.store.node.ProcessIdentity;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Sums of spans by node, name, kind, attributes and time.
 *
 * @param start of the first step; a multiple of the step, so that a live view does not jitter
 * @param readFrom present if the range has more spans than the query reads
 * @param isPartial whether there were too many cells, so that arbitrary ones are missing
 */
public record SpanSums(
    @Json.UnixNano long start,
    long stepNanos,
    @Json.UnixNano Optional<Long> readFrom,
    List<Series> series,
    boolean isPartial) {
  private static final int MAX_CELLS = 20_000;
  private static final int MAX_TEXT = 200;

  /** A percentile is then within 5 % of the true one. */
  private static final int BUCKETS_PER_DOUBLING = 8;

  /**
   * The spans of a node that are alike. A node that has restarted has several equal series.
   *
   * @param by the values of {@link SumsQuery#by} that the spans have
   * @param cells by step
   */
  public record Series(
      String node,
      MeshId mesh,
      String service,
      String name,
      SpanKind kind,
      Map<String, String> by,
      @Json.Entries(key = "step") Map<Integer, Step> cells) {}

  /**
   * The spans of one step, with those of {@link SumsQuery#values} that they have.
   *
   * @param durations null unless "duration" is among the values. The number of spans by bucket;
   *     bucket n begins at 2^(n/8) ns
   */
  public record Step(
      @JsonUnwrapped Cell spans,
      Map<String, Value> values,
      @JsonInclude(JsonInclude.Include.NON_NULL) Map<Integer, Integer> durations) {}

  /** The values of a numeric attribute; {@code last} is that of the newest span. */
  public record Value(
      long count, double min, double max, double sum, double last, @JsonIgnore long lastAt) {
    private Value plus(Value other) {
      Value newer = other.lastAt >= lastAt ? other : this;
      return new Value(
          count + other.count,
          Math.min(min, other.min),
          Math.max(max, other.max),
          sum + other.sum,
          newer.last,
          newer.lastAt);
    }
  }

  private record Key(NodeNames.Sender sender, String name, SpanKind kind, List<String> by) {}

  public static SpanSums of(QueryService queries, SumsQuery query) {
    TimeRange range = query.range();
    long length = range.endEpochNanos() - range.startEpochNanos();
    long step = Math.min(length / query.steps(), Long.MAX_VALUE - 1) + 1;
    long start =
        range.startEpochNanos() - (query.steps() == 1 ? 0 : range.startEpochNanos() % step);
    TimeRange whole = range.startingEarlier(query.lookbackNanos());
    long readFrom = ScanBudget.readFrom(queries, whole, query::accepts, query.spans());
    Collector collector = new Collector(query, NodeNames.of(queries, List.of()), start, step);
    SpanPredicate wanted = new SpanPredicate.OnName(query::accepts).and(query.filter());
    long first = Math.max(readFrom, range.startEpochNanos());
    TimeRange newest = new TimeRange(first, range.endEpochNanos());
    queries.observe(collector.columns.projection(newest, wanted), collector);
    if (readFrom < first && !collector.isFull) { // last, so that it displaces no cell of the range
      TimeRange earlier = new TimeRange(readFrom, first - 1);
      queries.observe(collector.columns.projection(earlier, wanted), collector);
    }
    return new SpanSums(
        start, step, ScanBudget.cutAt(readFrom, range), collector.series(), collector.isFull);
  }

  /** Reads a text that spans are grouped by. It is short, since each group keeps its own. */
  static String label(SpanFields fields, String key) {
    String text = fields.text(key);
    return text.length() > MAX_TEXT ? text.substring(0, MAX_TEXT) : text;
  }

  /** Reads a number; NaN for none. A list counts as its length. */
  static double number(SpanFields fields, String key) {
    AttributeValue value = fields.get(key);
    return value instanceof AttributeValue.ArrayValue list
        ? list.values().size()
        : SpanFields.decimalOf(value);
  }

  private static final class Collector implements SpanObserver {
    private final SumsQuery query;
    private final SpanColumns columns;
    private final NodeNames names;
    private final long start;
    private final long step;

    private final Map<Key, Map<Integer, Step>> cells = new HashMap<>();
    private int size;
    private boolean isFull;

    Collector(SumsQuery query, NodeNames names, long start, long step) {
      this.query = query;
      this.columns = new SpanColumns(Stream.concat(query.by().stream(), query.values().stream()));
      this.names = names;
      this.start = start;
      this.step = step;
    }

    @Override
    public TraceVisitor.Next accept(SpanCursor span) {
      SpanFields fields = columns.fieldsOf(span);
      List<String> by = new ArrayList<>(query.by().size());
      query.by().forEach(key -> by.add(label(fields, key)));
      SeriesKey series = span.series();
      long at = span.startEpochNanos();
      String nodeId = label(fields, ProcessIdentity.NODE_ID);
      Key key = new Key(names.add(series.resource(), nodeId, at), series.name(), series.kind(), by);
      int index = query.range().contains(at) ? (int) ((at - start) / step) : -1;
      Step cell =
          cells
              .computeIfAbsent(key, any -> new TreeMap<>())
              .computeIfAbsent(index, any -> newStep());
      cell.spans().add(span);
      if (cell.durations() != null) {
        double doublings = Math.log((double) Math.max(1, span.durationNanos())) / Math.log(2);
        cell.durations().merge((int) (doublings * BUCKETS_PER_DOUBLING), 1, Integer::sum);
      }
      for (String name : query.values()) {
        double number = number(fields, name);
        if (Math.abs(number) < 1e300) { // sums stay finite
          cell.values().merge(name, new Value(1, number, number, number, number, at), Value::plus);
        }
      }
      isFull = size >= MAX_CELLS;
      return isFull ? TraceVisitor.Next.STOP : TraceVisitor.Next.CONTINUE;
    }

    private Step newStep() {
      size++;
      return new Step(
          new Cell(),
          new TreeMap<>(),
          query.values().contains("duration") ? new TreeMap<>() : null);
    }

    List<Series> series() {
      return cells.keySet().stream()
          .sorted(
              Comparator.comparing((Key key) -> names.name(key.sender()))
                  .thenComparing(Key::name)
                  .thenComparing(key -> key.by().toString()))
          .map(this::toSeries)
          .toList();
    }

    private Series toSeries(Key key) {
      Map<String, String> by = new LinkedHashMap<>();
      for (int i = 0; i < key.by().size(); i++) {
        by.put(query.by().get(i), key.by().get(i));
      }
      by.values().removeIf(String::isEmpty);
      ProcessIdentity process = key.sender().process();
      String node = names.name(key.sender());
      return new Series(
          node, process.mesh(), process.service(), key.name(), key.kind(), by, cells.get(key));
    }
  }
}
