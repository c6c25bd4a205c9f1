package io.meshspan.store.segment;

import io.meshspan.store.SeriesKey;
import io.meshspan.store.SpanCursor;
import io.meshspan.store.SpanGrouping;
import io.meshspan.store.SpanObserver;
import io.meshspan.store.SpanProjection;
import io.meshspan.store.SpanRollup;
import io.meshspan.store.TraceVisitor.Next;
import io.meshspan.store.model.AttributeValue;
import io.meshspan.store.model.TraceId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Aggregates the matching rows of a block range for {@link SpanStore#sum}. High-cardinality values
 * would take as much heap as the spans, so aggregation stops at a limit. The remaining rows are
 * then reported one by one. Not thread-safe.
 */
public final class RowAggregator {
  private static final int MAX_GROUPS = 8_192;
  private static final int MAX_VALUE_CHARACTERS = 1 << 20;

  private final Scan scan;
  private final BlockRange run;
  private final List<Aggregate> aggregates = new ArrayList<>();
  private final LongDictionary groups = new LongDictionary();
  private final Map<Integer, SeriesKey> series = new HashMap<>();
  private final LongDictionary steps = new LongDictionary();

  /** Builds a group id key by key: each dictionary encodes the pair (id so far, next value). */
  private final LongDictionary[] combinations;

  private final Map<Optional<AttributeValue>, Integer> values = new HashMap<>();
  private final List<Optional<AttributeValue>> valuesByNumber = new ArrayList<>();
  private final AttributeReader[] attributes;
  private long valueCharacters;
  private int nextBlock;

  // Most rows start in the step of the row before.
  private long stepStart;
  private int step;

  /**
   * The state that all tasks of a segment share.
   *
   * @param projection also the lock for its predicate, which need not be thread-safe
   */
  private record Scan(
      Segment segment,
      SegmentTables tables,
      SpanProjection projection,
      SpanGrouping grouping,
      RowFilter filter) {}

  private RowAggregator(Scan scan, BlockRange run) {
    this.scan = scan;
    this.run = run;
    this.nextBlock = run.from();
    List<String> keys = scan.projection.keys();
    this.attributes =
        keys.stream()
            .map(key -> new AttributeReader(key, scan.tables))
            .toArray(AttributeReader[]::new);
    this.combinations =
        keys.stream().map(key -> new LongDictionary()).toArray(LongDictionary[]::new);
  }

  /** Returns a task for each block range that overlaps the time range. Any thread may run them. */
  public static List<Supplier<RowAggregator>> tasks(
      Segment segment, SpanProjection projection, SpanGrouping grouping) {
    List<BlockRange> ranges = BlockRange.of(segment.index(), projection.range());
    if (ranges.isEmpty()) {
      return List.of();
    }
    SegmentTables tables = segment.tables();
    RowFilter filter;
    synchronized (projection) {
      filter =
          new RowFilter(
              segment,
              tables,
              projection.range(),
              projection.predicate(),
              CompiledPredicate.CompleteTraces.NONE);
    }
    Scan scan = new Scan(segment, tables, projection, grouping, filter);
    return ranges.stream()
        .<Supplier<RowAggregator>>map(
            run ->
                () ->
                    segment.corruptionDetector().get(new RowAggregator(scan, run)::aggregateBlocks))
        .toList();
  }

  private RowAggregator aggregateBlocks() {
    while (nextBlock < run.to()
        && aggregates.size() < MAX_GROUPS
        && valueCharacters < MAX_VALUE_CHARACTERS) {
      nextBlock().ifPresent(block -> add(block, rows(block)));
    }
    return this;
  }

  private Optional<Block> nextBlock() {
    int number = nextBlock++;
    return scan.filter.mayMatch(number)
        ? scan.segment.block(number, scan.tables)
        : Optional.empty();
  }

  private BitSet rows(Block block) {
    var unused = block.numbers(Section.SHAPES); // decoded without the lock
    synchronized (scan.projection) {
      return scan.filter.rows(block);
    }
  }

  private void add(Block block, BitSet rows) {
    if (rows.isEmpty()) {
      return;
    }
    int[] selected = indexesOf(rows);
    long[] shapes = block.numbers(Section.SHAPES);
    long[] starts = startsOf(block);
    long[] durations = block.numbers(Section.DURATIONS);
    // Each pass is a small loop, which the JIT compiler optimizes sooner than one large loop.
    int[] numbers =
        scan.grouping.bySeries() ? shapesOf(selected, shapes) : new int[selected.length];
    int[][] valuesOfRows = new int[attributes.length][];
    for (int key = 0; key < attributes.length; key++) {
      if (attributes[key].hasColumn()) {
        valuesOfRows[key] = attributes[key].numbers(block, rows, this::numberOf);
        combine(numbers, selected, valuesOfRows[key], combinations[key]);
      }
    }
    group(numbers, selected, starts, durations);
    for (int i = nextNew(numbers, 0); i < numbers.length; i = nextNew(numbers, i + 1)) {
      aggregates.add(new Aggregate(valuesAt(valuesOfRows, selected[i])));
    }
    addRows(numbers, selected, new Columns(shapes, starts, durations, block.parts()));
  }

  private long[] startsOf(Block block) {
    BlockBounds bounds = block.bounds();
    if (scan.grouping.needsExactStart()
        || !bounds.isWithin(scan.projection.range())
        || stepOf(bounds.minStart()) != stepOf(bounds.maxStart())) {
      return block.starts();
    }
    long[] starts = new long[block.rows()];
    Arrays.fill(starts, bounds.minStart());
    return starts;
  }

  private static int[] indexesOf(BitSet rows) {
    int[] indexes = new int[rows.cardinality()];
    int row = -1;
    for (int i = 0; i < indexes.length; i++) {
      row = rows.nextSetBit(row + 1);
      indexes[i] = row;
    }
    return indexes;
  }

  private static int[] shapesOf(int[] rows, long[] shapes) {
    int[] numbers = new int[rows.length];
    for (int i = 0; i < rows.length; i++) {
      numbers[i] = (int) shapes[rows[i]];
    }
    return numbers;
  }

  private static void combine(int[] numbers, int[] rows, int[] values, LongDictionary pairs) {
    for (int i = 0; i < rows.length; i++) {
      numbers[i] = pairs.of(numbers[i], values[rows[i]]);
    }
  }

  /**
   * Replaces each row's combination id with its group id, which adds time step and duration bucket.
   */
  private void group(int[] numbers, int[] rows, long[] starts, long[] durations) {
    boolean byDuration = scan.grouping.byDuration();
    for (int i = 0; i < rows.length; i++) {
      int bucket = byDuration ? SpanRollup.bucket(durations[rows[i]]) : 0;
      numbers[i] = groups.of(numbers[i], stepOf(starts[rows[i]]) << 7 | bucket);
    }
  }

  /** Returns the next index whose group is new, or the length if there is none. */
  private int nextNew(int[] numbers, int from) {
    int wanted = aggregates.size();
    int at = wanted == groups.size() ? numbers.length : from;
    while (at < numbers.length && numbers[at] != wanted) {
      at++;
    }
    return at;
  }

  private void addRows(int[] numbers, int[] rows, Columns columns) {
    for (int i = 0; i < rows.length; i++) {
      aggregates.get(numbers[i]).add(columns, rows[i]);
    }
  }

  @SuppressWarnings("ArrayRecordComponent") // never compared
  private record Columns(long[] shapes, long[] starts, long[] durations, int[] parts) {}

  private int numberOf(Optional<AttributeValue> value) {
    return values.computeIfAbsent(
        value,
        added -> {
          valueCharacters += added.map(each -> each.text().length()).orElse(0);
          valuesByNumber.add(added);
          return valuesByNumber.size() - 1;
        });
  }

  private List<Optional<AttributeValue>> valuesAt(int[][] valuesOfRows, int row) {
    List<Optional<AttributeValue>> found = new ArrayList<>(valuesOfRows.length);
    for (int[] ofKey : valuesOfRows) {
      found.add(ofKey == null ? Optional.empty() : valuesByNumber.get(ofKey[row]));
    }
    return found;
  }

  private int stepOf(long start) {
    long length = scan.grouping.stepNanos();
    if (steps.size() == 0 || start < stepStart || start - stepStart >= length) {
      stepStart = start - Math.floorMod(start - scan.grouping.originEpochNanos(), length);
      step = steps.of(stepStart);
    }
    return step;
  }

  /** Reports the aggregates, then the rows that were not aggregated. Must be called only once. */
  public Next reportTo(SpanObserver observer) {
    if (observer.onIdle() == Next.STOP) {
      return Next.STOP;
    }
    for (Aggregate aggregate : aggregates) {
      if (observer.accept(aggregate) == Next.STOP) {
        return Next.STOP;
      }
    }
    return nextBlock == run.to()
        ? Next.CONTINUE
        : scan.segment.corruptionDetector().get(() -> reportRemainingRows(observer));
  }

  private Next reportRemainingRows(SpanObserver observer) {
    RowCursor cursor = new RowCursor(scan.segment, scan.tables, scan.projection.keys());
    while (nextBlock < run.to()) {
      Block block = nextBlock().orElse(null);
      if (block != null && SpanScan.run(block, rows(block), cursor, observer) == Next.STOP) {
        return Next.STOP;
      }
    }
    return Next.CONTINUE;
  }

  /** The rows of a group, represented by the slowest. */
  private final class Aggregate implements SpanCursor {
    private final List<Optional<AttributeValue>> attributeValues;
    private long count;
    private double totalNanos;
    private long minNanos = Long.MAX_VALUE;
    private long maxNanos = -1;
    private long start;
    private int shape;
    private int part;

    Aggregate(List<Optional<AttributeValue>> attributeValues) {
      this.attributeValues = attributeValues;
    }

    void add(Columns columns, int row) {
      long nanos = Math.max(0, columns.durations[row]);
      count++;
      totalNanos += (double) nanos;
      minNanos = Math.min(minNanos, nanos);
      if (nanos > maxNanos) {
        maxNanos = nanos;
        start = columns.starts[row];
        shape = Objects.checkIndex((int) columns.shapes[row], scan.tables.shapes().size());
        part = columns.parts[row];
      }
    }

    @Override
    public SeriesKey series() {
      return series.computeIfAbsent(shape, any -> scan.tables.shapes().get(any).seriesKey());
    }

    @Override
    public long startEpochNanos() {
      return start;
    }

    @Override
    public long durationNanos() {
      return maxNanos;
    }

    @Override
    public TraceId traceId() {
      return scan.segment.traceId(part);
    }

    @Override
    public Optional<AttributeValue> attribute(int index) {
      return attributeValues.get(index);
    }

    @Override
    public long count() {
      return count;
    }

    @Override
    public double totalNanos() {
      return totalNanos;
    }

    @Override
    public long minNanos() {
      return minNanos;
    }
  }
}
