package io.meshspan.query.protocols;

import io.meshspan.query.QueryService;
import io.meshspan.store.SeriesKey;
import io.meshspan.store.SpanCursor;
import io.meshspan.store.SpanObserver;
import io.meshspan.store.SpanPredicate;
import io.meshspan.store.SpanProjection;
import io.meshspan.store.TimeRange;
import io.meshspan.store.TraceVisitor;
import io.meshspan.store.model.AttributeValue;
import io.meshspan.store.model.SpanKind;
import io.meshspan.store.node.MeshId;
import io.meshspan.store.node.ProcessIdentity;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Sums of spans by node, name, kind, attributes and time.
 *
 * @param start of the first step; a multiple of the step, so that a live view does not jitter
 * @param readFrom later than the start of the range if it has more spans than the query reads
 * @param isPartial whether there were too many cells, so that arbitrary ones are missing
 */
public record SpanSums(
    long start, long stepNanos, long readFrom, List<Series> series, boolean isPartial) {
  private static final int MAX_CELLS = 20_000;
  private static final int MAX_TEXT = 200;

  /**
   * The spans of a node that are alike. A node that has restarted has several equal series.
   *
   * @param by the values of {@link SumsQuery#by}; "" for none
   * @param cells by step
   */
  public record Series(
      String node,
      MeshId mesh,
      String service,
      String name,
      SpanKind kind,
      List<String> by,
      Map<Integer, Cell> cells) {}

  private record Key(NodeNames.Sender sender, String name, SpanKind kind, List<String> by) {}

  public static SpanSums of(QueryService queries, SumsQuery query) {
    TimeRange range = query.range();
    long length = range.endEpochNanos() - range.startEpochNanos();
    long step = Math.min(length / query.steps(), Long.MAX_VALUE - 1) + 1;
    long start =
        range.startEpochNanos() - (query.steps() == 1 ? 0 : range.startEpochNanos() % step);
    long readFrom = ScanBudget.readFrom(queries, range, query::accepts, query.spans());
    Collector collector = new Collector(query, NodeNames.of(queries, List.of()), start, step);
    List<String> keys =
        Stream.of(List.of(ProcessIdentity.NODE_ID), query.by(), query.values())
            .flatMap(List::stream)
            .toList();
    queries.observe(
        new SpanProjection(
            new TimeRange(readFrom, range.endEpochNanos()),
            new SpanPredicate.OnName(query::accepts).and(query.filter()),
            keys),
        collector);
    return new SpanSums(start, step, readFrom, collector.series(), collector.isFull);
  }

  private static final class Collector implements SpanObserver {
    private final SumsQuery query;
    private final NodeNames names;
    private final long start;
    private final long step;

    private final Map<Key, Map<Integer, Cell>> cells = new HashMap<>();
    private int size;
    private boolean isFull;

    Collector(SumsQuery query, NodeNames names, long start, long step) {
      this.query = query;
      this.names = names;
      this.start = start;
      this.step = step;
    }

    @Override
    public TraceVisitor.Next accept(SpanCursor span) {
      String[] texts = new String[1 + query.by().size()];
      for (int i = 0; i < texts.length; i++) {
        String text = span.attribute(i).map(AttributeValue::text).orElse("");
        texts[i] = text.length() > MAX_TEXT ? text.substring(0, MAX_TEXT) : text;
      }
      SeriesKey series = span.series();
      Key key =
          new Key(
              names.add(series.resource(), texts[0], span.startEpochNanos()),
              series.name(),
              series.kind(),
              Arrays.asList(texts).subList(1, texts.length));
      Cell cell =
          cells
              .computeIfAbsent(key, any -> new TreeMap<>())
              .computeIfAbsent(
                  (int) ((span.startEpochNanos() - start) / step),
                  any -> new Cell(query.values().size()));
      size += cell.count() == 0 ? 1 : 0;
      cell.add(span, texts.length);
      isFull = size >= MAX_CELLS;
      return isFull ? TraceVisitor.Next.STOP : TraceVisitor.Next.CONTINUE;
    }

    List<Series> series() {
      List<Series> series = new ArrayList<>();
      cells.forEach(
          (key, steps) -> {
            ProcessIdentity process = key.sender().process();
            series.add(
                new Series(
                    names.name(key.sender()),
                    process.mesh(),
                    process.service(),
                    key.name(),
                    key.kind(),
                    key.by(),
                    steps));
          });
      series.sort(
          Comparator.comparing(Series::node)
              .thenComparing(Series::name)
              .thenComparing(each -> each.by().toString()));
      return series;
    }
  }
}
