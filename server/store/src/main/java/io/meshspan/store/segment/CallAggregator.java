package io.meshspan.store.segment;

import io.meshspan.store.TimeRange;
import io.meshspan.store.model.Resource;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/** Counts the calls between resources in a range of blocks. Thread-safe once it has been read. */
public final class CallAggregator {
  private final Segment segment;
  private final SplitCalls split;
  private List<CallCount> withinParts = List.of();

  private CallAggregator(Segment segment) {
    this.segment = segment;
    this.split = new SplitCalls(segment);
  }

  /**
   * Returns tasks for the block ranges that overlap the time range. Any thread may run them.
   *
   * @param stored replaces the reading of block ranges that lie wholly in the time range
   */
  public static List<Supplier<List<CallCount>>> tasks(
      Segment segment, TimeRange range, CallerSources sources, CallSums stored) {
    List<Supplier<List<CallCount>>> tasks = new ArrayList<>();
    List<CallCount> known = new ArrayList<>();
    for (BlockRange run : BlockRange.of(segment.index(), range)) {
      stored
          .of(run)
          .filter(sums -> run.isWithin(segment.index(), range))
          .ifPresentOrElse(
              known::addAll,
              () ->
                  tasks.add(
                      () ->
                          segment
                              .corruptionDetector()
                              .get(() -> of(segment, run, range))
                              .all(sources)));
    }
    tasks.add(() -> known);
    return tasks;
  }

  /** Counts all calls of a block range, and caches nothing. */
  static List<CallCount> count(Segment segment, BlockRange run, CallerSources sources) {
    return segment
        .corruptionDetector()
        .get(() -> new CallAggregator(segment).read(run, TimeRange.ALWAYS))
        .all(sources);
  }

  private List<CallCount> all(CallerSources sources) {
    List<CallCount> all = new ArrayList<>(withinParts);
    all.addAll(split.sums(sources));
    return all;
  }

  /**
   * Caches block ranges that lie wholly in the time range. The service map is polled, and only the
   * ends of its time range change.
   */
  private static CallAggregator of(Segment segment, BlockRange run, TimeRange range) {
    boolean isCovered = run.isWithin(segment.index(), range);
    Supplier<CallAggregator> loader = () -> new CallAggregator(segment).read(run, range);
    return isCovered ? segment.callCache().get(run, loader) : loader.get();
  }

  private CallAggregator read(BlockRange run, TimeRange range) {
    SegmentTables tables = segment.tables();
    LongDictionary pairs = new LongDictionary();
    List<Counter> sums = new ArrayList<>();
    for (int number = run.from(); number < run.to(); number++) {
      if (segment.index().entries().get(number).bounds().overlaps(range)) {
        segment.block(number, tables).ifPresent(block -> add(block, range, pairs, sums));
      }
    }
    withinParts =
        sums.stream().map(sum -> new CallCount(Set.of(sum.caller), sum.callee, sum.calls)).toList();
    return this;
  }

  private void add(Block block, TimeRange range, LongDictionary pairs, List<Counter> sums) {
    int[] parentRows = block.parentRows();
    boolean isInRange = block.bounds().isWithin(range);
    BitSet hidden = segment.hiddenRows(block);
    int nextForeign = 0;
    for (int row = 0; row < parentRows.length; row++) {
      int parent = parentRows[row];
      int foreign = parent == Block.FOREIGN_PARENT ? nextForeign++ : -1;
      if (parent == Block.NO_PARENT
          || hidden.get(row)
          || !(isInRange || range.contains(block.starts()[row]))) {
        continue;
      }
      SpanShape callee = block.shape(row);
      if (foreign < 0 && !hidden.get(parent)) {
        SpanShape caller = block.shape(parent);
        int pair = pairs.of(caller.resourceNumber(), callee.resourceNumber());
        if (pair == sums.size()) {
          sums.add(new Counter(caller.resource(), callee.resource()));
        }
        sums.get(pair).calls++;
      } else {
        addSplit(
            block,
            row,
            foreign < 0
                ? block.numbers(Section.SPAN_IDS)[parent]
                : block.numbers(Section.FOREIGN_PARENTS)[foreign]);
      }
    }
  }

  private void addSplit(Block block, int row, long parentId) {
    int trace = new BlockTraceReader(segment, block).traceOf(row);
    long[] ids = block.numbers(Section.SPAN_IDS);
    int end = block.firstRows()[trace + 1];
    int at = block.firstRows()[trace];
    while (at < end && ids[at] != parentId) {
      at++;
    }
    split.add(block.firstTrace() + trace, parentId, at < end, block.shape(row).resource());
  }

  private static final class Counter {
    private final Resource caller;
    private final Resource callee;
    private long calls;

    Counter(Resource caller, Resource callee) {
      this.caller = caller;
      this.callee = callee;
    }
  }
}
