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
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The matching rows of a run of blocks, summed up as {@link SpanStore#sum} allows. Values that
 * rarely repeat would take as much heap as the spans, so the sums may end early; the other rows are
 * then read one by one when they are passed on. Not thread-safe.
 */
public final class SummedRows {
  private static final int MAX_SUMS = 8_192;
  private static final int MAX_VALUE_CHARACTERS = 1 << 20;

  private final Scan scan;
  private final BlockRun run;
  private final List<Sum> sums = new ArrayList<>();
  private final LongNumbers groups = new LongNumbers();
  private final Map<Integer, SeriesKey> series = new HashMap<>();
  private final LongNumbers steps = new LongNumbers();

  /** Numbers a shape, or 0, with the first value, that number with the second value, and so on. */
  private final LongNumbers[] combinations;

  private final Map<Optional<AttributeValue>, Integer> values = new HashMap<>();
  private final List<Optional<AttributeValue>> valuesByNumber = new ArrayList<>();
  private final AttributeRows[] attributes;
  private long valueCharacters;
  private int nextBlock;

  // Most rows start in the step of the row before.
  private long stepStart;
  private int step;

  /**
   * What the runs of a segment share.
   *
   * @param projection also the lock for its predicate, which need not be thread-safe
   */
  private record Scan(
      Segment segment,
      SegmentTables tables,
      SpanProjection projection,
      SpanGrouping grouping,
      RowFilter filter) {}

  private SummedRows(Scan scan, BlockRun run) {
    this.scan = scan;
    this.run = run;
    this.nextBlock = run.from();
    List<String> keys = scan.projection.keys();
    this.attributes =
        keys.stream().map(key -> new AttributeRows(key, scan.tables)).toArray(AttributeRows[]::new);
    this.combinations = keys.stream().map(key -> new LongNumbers()).toArray(LongNumbers[]::new);
  }

  /** A task for each run of blocks with spans in the range. Any thread may run them. */
  public static List<Supplier<SummedRows>> tasks(
      Segment segment, SpanProjection projection, SpanGrouping grouping) {
    List<BlockRun> runs = BlockRun.of(segment.index(), projection.range());
    if (runs.isEmpty()) {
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
              CompiledPredicate.WholeTraces.NONE);
    }
    Scan scan = new Scan(segment, tables, projection, grouping, filter);
    return runs.stream()
        .<Supplier<SummedRows>>map(
            run -> () -> segment.guard().get(new SummedRows(scan, run)::sumUp))
        .toList();
  }

  private SummedRows sumUp() {
    while (nextBlock < run.to()
        && sums.size() < MAX_SUMS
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
    long[] starts = block.starts();
    long[] durations = block.numbers(Section.DURATIONS);
    // Each pass is a small loop, which the JIT compiler optimizes sooner than one large loop.
    int[] numbers =
        scan.grouping.bySeries() ? shapesOf(selected, shapes) : new int[selected.length];
    int[][] valuesOfRows = new int[attributes.length][];
    for (int key = 0; key < attributes.length; key++) {
      valuesOfRows[key] = attributes[key].numbers(block, rows, this::numberOf);
      combine(numbers, selected, valuesOfRows[key], combinations[key]);
    }
    group(numbers, selected, starts, durations);
    for (int i = nextNew(numbers, 0); i < numbers.length; i = nextNew(numbers, i + 1)) {
      sums.add(new Sum(valuesAt(valuesOfRows, selected[i])));
    }
    addRows(numbers, selected, new Columns(shapes, starts, durations, block.parts()));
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

  private static void combine(int[] numbers, int[] rows, int[] values, LongNumbers pairs) {
    for (int i = 0; i < rows.length; i++) {
      numbers[i] = pairs.of(numbers[i], values[rows[i]]);
    }
  }

  /** Replaces the number of each row's combination by that of its sum. */
  private void group(int[] numbers, int[] rows, long[] starts, long[] durations) {
    boolean byDuration = scan.grouping.byDuration();
    for (int i = 0; i < rows.length; i++) {
      int bucket = byDuration ? SpanRollup.bucket(durations[rows[i]]) : 0;
      numbers[i] = groups.of(numbers[i], stepOf(starts[rows[i]]) << 7 | bucket);
    }
  }

  /** The next index whose sum does not exist yet, or the length. */
  private int nextNew(int[] numbers, int from) {
    int wanted = sums.size();
    int at = wanted == groups.size() ? numbers.length : from;
    while (at < numbers.length && numbers[at] != wanted) {
      at++;
    }
    return at;
  }

  private void addRows(int[] numbers, int[] rows, Columns columns) {
    for (int i = 0; i < rows.length; i++) {
      sums.get(numbers[i]).add(columns, rows[i]);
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
      found.add(valuesByNumber.get(ofKey[row]));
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

  /** Passes the sums on, and then the rows that they lack. Only once. */
  public Next passTo(SpanObserver observer) {
    if (observer.onIdle() == Next.STOP) {
      return Next.STOP;
    }
    for (Sum sum : sums) {
      if (observer.accept(sum) == Next.STOP) {
        return Next.STOP;
      }
    }
    return nextBlock == run.to()
        ? Next.CONTINUE
        : scan.segment.guard().get(() -> passRestTo(observer));
  }

  private Next passRestTo(SpanObserver observer) {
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
  private final class Sum implements SpanCursor {
    private final List<Optional<AttributeValue>> ofKeys;
    private long count;
    private double totalNanos;
    private long minNanos = Long.MAX_VALUE;
    private long maxNanos = -1;
    private long start;
    private int shape;
    private int part;

    Sum(List<Optional<AttributeValue>> ofKeys) {
      this.ofKeys = ofKeys;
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
      return ofKeys.get(index);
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
